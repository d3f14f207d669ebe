"""init's self-signed certificate, and what doctor says about it."""

from __future__ import annotations

import ssl
from datetime import timedelta
from ipaddress import ip_address

from harness.core import Env, eventually
from harness.forms import Browser
from monitoring.test_night import doctor

from files.test_first_alert import Installation, record_call
from files.test_init import init, responses, sample


def self_signed(env: Env, *flags: str) -> Installation:
    site = Installation(env)
    site.url = f"https://127.0.0.1:{site.port}"
    done = init(site.etc, *site.flags, "--smtp", site.smtp, "--url", site.url, "--listen", f"127.0.0.1:{site.port}", *flags)
    assert done.returncode == 0 and "self-signed" in done.stdout, done
    return site


def test_only_an_ip_address_that_the_service_serves_gets_a_certificate(env: Env) -> None:
    from cryptography import x509

    records = sample(env, *responses())
    for i, (url, listen, address) in enumerate((
            ("https://10.0.0.5:8443", "0.0.0.0:8443", "10.0.0.5"), ("https://[fd00::5]:9000/", "[::]:9000", "fd00::5"),
            ("https://10.0.0.5:8443", None, None), ("https://10.0.0.5:8443", "127.0.0.1:8443", None), ("https://10.0.0.5", "0.0.0.0:8080", None),
            ("https://loop.example.com:8443", "0.0.0.0:8443", None), ("http://10.0.0.5:8080", "0.0.0.0:8080", None))):
        etc = env.folder / str(i)
        done = init(etc, "--sample", records, "--url", url, *(("--listen", listen) if listen else ()))
        assert done.returncode == 0 and (etc / "tls-certificate.pem").exists() == bool(address), done
        if not address:
            continue
        certificate = x509.load_pem_x509_certificate((etc / "tls-certificate.pem").read_bytes())
        names = certificate.extensions.get_extension_for_class(x509.SubjectAlternativeName).value
        assert names.get_values_for_type(x509.IPAddress) == [ip_address(address)]
        assert not certificate.extensions.get_extension_for_class(x509.BasicConstraints).value.ca
        pem = (etc / "tls-certificate.pem").read_text()
        context = ssl.create_default_context(cadata=pem)
        assert context.cert_store_stats()["x509"] == 1 and "PRIVATE" not in pem
        start, end = (getattr(certificate, f"{name}_utc", None) or getattr(certificate, name) for name in ("not_valid_before", "not_valid_after"))
        assert end - start == timedelta(days=3654)
        assert [(path.name, path.stat().st_mode & 0o777) for path in etc.rglob("*") if path.is_file() and "PRIVATE KEY" in path.read_text()] == [
            ("tls-key", 0o440)]


def test_doctor_trusts_the_certificate_and_a_call_is_recorded(env: Env) -> None:
    site = self_signed(env)
    daemon = site.start()
    found = doctor(env)[1]
    assert found["pages"][0]["level"] == "ok" and "certificate" not in found, found
    site.complain("Marta Reis")
    alert = eventually(lambda: site.mails("ana", "(#1)"), "the alert arrives")[0]
    daemon.ctl("reload")
    assert not daemon.ctl("status").get("restart_needed")
    record_call(daemon, alert, Browser(site.port, ssl.create_default_context(cafile=site.etc / "tls-certificate.pem")))


def test_doctor_objects_if_outsiders_depend_on_the_certificate(env: Env) -> None:
    def objections(settings: str = "", main: str = "") -> str:
        site.main.write_text((main or written) + settings)
        found = doctor(env)[1]
        assert found["configuration"][0]["level"] != "fault", found
        assert all(finding["level"] == "fault" for finding in found.get("certificate", []))
        return " ".join(finding["words"] for finding in found.get("certificate", []))

    site = self_signed(env, "--webhook", "token")
    written = site.main.read_text()
    assert objections() == "", "init gives the webhook its own listener"
    assert "webhooks" in objections(main=written.replace("intake = ", "# "))
    customers = 'company = { name = "Shop"; }; customer_messages = { channel = "mail"; %s };'
    assert "customers get a browser warning" in objections(customers % "")
    assert objections(customers % 'url = "https://care.example.com";') == ""

    (site.etc / "channels.d").mkdir()
    (site.etc / "channels.d/chat.conf").write_text(
        f'channel = {{ type = "mattermost"; url = "{site.receivers.url("/hook")}"; direct = true; buttons = true;'
        " private_network = true; plain_http = true; };")
    assert "button presses" in objections()
    assert objections(main=written.replace(site.url, "https://loop.example.com")) == "", "a reverse proxy has its own certificate"
