"""The examples of docs/start/proxies.md, and those of release 0.4.0, with the real nginx and Caddy. oauth2-proxy is a mock."""

from __future__ import annotations

import os
import re
import ssl
import subprocess
import threading
from collections.abc import Iterator
from contextlib import contextmanager
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

import pytest
from delivery.test_customer_messages import Shop, link
from harness.company import complaint
from harness.core import ROOT, Env
from harness.forms import Browser
from harness.outbound import doctor
from harness.patience import eventually, free_port
from mocks.receivers import certificate_make, is_listening

from web.test_login import HEADER, TOKEN
from web.test_page import token

STAFF, CARE = "https://loop.example.com", "https://care.example.com"
FORGED = {HEADER: "joe@example.com"}

# What the manual of 0.4.0 gave for any host, and for single sign-on.
NGINX_0_4 = "location / { proxy_pass http://127.0.0.1:8080; proxy_set_header X-Forwarded-For $remote_addr; access_log off; }"
CADDY_0_4 = "reverse_proxy 127.0.0.1:8080"
NGINX_SSO_0_4 = """
access_log off;
location /oauth2/ {
    proxy_pass http://127.0.0.1:4180;
    proxy_set_header Host $http_host;
    proxy_pass_request_body off;
    proxy_set_header Content-Length "";
}
location = / {
    auth_request /oauth2/auth;
    auth_request_set $email $upstream_http_x_auth_request_email;
    error_page 401 =302 /oauth2/start;
    proxy_pass http://127.0.0.1:8080;
    proxy_set_header X-Forwarded-For $remote_addr;
    proxy_set_header X-Auth-Request-Email $email;
}
location / {
    proxy_pass http://127.0.0.1:8080;
    proxy_set_header X-Forwarded-For $remote_addr;
    proxy_set_header X-Auth-Request-Email "";
}
"""


class Oauth2Proxy(BaseHTTPRequestHandler):
    """Its identity provider signs in whom the browser's cookie "provider" names. As in the real one, the session
    cookie holds the provider's tokens unless session_cookie_minimal is set."""

    def do_GET(self) -> None:
        cookies = dict(re.findall(r"(\w+)=([^;]*)", self.headers.get("Cookie", "")))
        if self.path.startswith("/oauth2/auth"):
            status, headers = (202, {HEADER: f"{cookies['session']}@example.com"}) if "session" in cookies else (401, {})
        elif "provider" in cookies:
            tokens = "" if "\nsession_cookie_minimal = true\n" in examples("toml") else "; tokens=" + "x" * 4600
            status, headers = 302, {"Set-Cookie": f"session={cookies['provider']}{tokens}", "Location": self.path.partition("?rd=")[2] or "/"}
        else:
            status, headers = (200, {}) if self.path == "/oauth2/provider" else (302, {"Location": "/oauth2/provider"})
        self.send_response(status)
        for name, value in (headers | {"Content-Length": "0"}).items():
            self.send_header(name, value)
        self.end_headers()

    def log_message(self, *_: object) -> None:
        pass


def examples(language: str, *headings: str) -> str:
    """The first block in this language, and those under these headings."""
    manual = (ROOT / "docs/start/proxies.md").read_text()
    return "".join(re.search(rf"{heading}\n\n```{language}\n(.*?)```", manual, re.DOTALL)[1] for heading in ("", *headings))


def nginx_command(config: str, folder: Path) -> list[str | Path]:
    """Around the example is what Debian's nginx.conf has: logs of everything."""
    temporary = "".join(f"{kind}_temp_path {folder}/{kind};" for kind in ("client_body", "proxy", "fastcgi", "uwsgi", "scgi"))
    (folder / "nginx.conf").write_text(f"daemon off; master_process off; pid {folder}/pid; error_log {folder}/error.log; events {{}}\n"
                                       f"http {{ {temporary} access_log {folder}/access.log;\n{config.replace('/var/log/nginx', str(folder))}}}")
    return ["nginx", "-e", folder / "error.log", "-c", folder / "nginx.conf"]


def caddy_command(config: str, folder: Path) -> list[str | Path]:
    """config begins with its global options."""
    options = "{\nadmin off\nauto_https off\nocsp_stapling off\ndefault_bind 127.0.0.1\nservers {\nprotocols h1 h2\n}\n"
    (folder / "Caddyfile").write_text(config.replace("{\n", options, 1))
    return ["caddy", "run", "--config", folder / "Caddyfile"]


@contextmanager
def running(program: str, config: str, shop: Shop, port: int) -> Iterator[Path]:
    """Yields the folder of its logs."""
    folder = shop.env.folder / program
    folder.mkdir()
    with ThreadingHTTPServer(("127.0.0.1", 0), Oauth2Proxy) as login, (folder / "output.log").open("wb") as log:
        threading.Thread(target=login.serve_forever, args=(0.05,), daemon=True).start()
        config = config.replace("127.0.0.1:8080", shop.listen).replace("127.0.0.1:4180", f"127.0.0.1:{login.server_port}")
        process = subprocess.Popen((nginx_command if program == "nginx" else caddy_command)(config, folder), stdin=subprocess.DEVNULL, stdout=log,
                                   stderr=log, env=os.environ | dict.fromkeys(("HOME", "XDG_DATA_HOME", "XDG_CONFIG_HOME"), str(folder)))
        try:
            eventually(lambda: process.poll() is not None or is_listening(port), f"{program} listens")
            assert process.poll() is None, logs(folder)
            yield folder
        finally:
            process.kill()
            process.wait()
            login.shutdown()


def logs(folder: Path) -> str:
    return "".join(file.read_text() for file in folder.glob("*.log"))


def with_tls(program: str, config: str, folder: Path, port: int) -> str:
    certificate, key = certificate_make(folder / "proxy")
    if program == "caddy":
        return re.sub(r"^(\w+\.example\.com) \{", rf"https://\1:{port} {{\ntls {certificate} {key}", config, flags=re.MULTILINE)
    return (config.replace("listen 443", f"listen 127.0.0.1:{port}").replace("/etc/ssl/closedloop/fullchain.pem", str(certificate))
            .replace("/etc/ssl/closedloop/privkey.pem", str(key)))


@pytest.mark.parametrize("has_login", [False, True], ids=["links", "sso"])
@pytest.mark.parametrize("program", ["nginx", "caddy"])
def test_the_manuals_examples_serve_each_host_its_pages_and_log_no_link(env: Env, program: str, has_login: bool) -> None:
    shop, port = Shop(env, url=CARE), free_port()
    shop.main["web"] |= {"url": STAFF, "user_header": HEADER, "check_host": True, "require_login": has_login}
    shop.start(complaint("Marta", "ana", mail="marta@example.org"))
    alert, receipt = re.search(rf"{STAFF}/c/\S+", shop.mail("ana@example.com", "Marta").get_body(("plain",)).get_content())[0], link(shop.mail("marta@example.org", ""))
    config = examples("nginx" if program == "nginx" else "caddyfile", f"Staff, {'with' if has_login else 'without'} SSO", "Customers")
    tls = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    tls.check_hostname, tls.verify_mode = False, ssl.CERT_NONE
    with running(program, with_tls(program, config, env.folder, port), shop, port) as folder:
        ana = Browser(port, tls, cookies={"provider": "ana"})
        page = ana.open(alert)
        assert page.url == (f"{STAFF}/c/1" if has_login else alert) and bool(TOKEN.search(page.body)) != has_login
        assert "Saved." in page.submit(result="note", note="Through the proxy").text
        assert "We've passed this on" in Browser(port, tls).open(receipt).submit(comment="After five").text
        assert ana.open(f"{STAFF}/v1/cases").status == 401 and ana.open(f"{CARE}/page.css").status == 200

        forger = Browser(port, tls, FORGED | {"X-Forwarded-Host": "loop.example.com", "Referer": alert})
        for address in ("/", "/c/1", "/board/"):
            assert forger.open(STAFF + address).url.endswith("/oauth2/provider") == has_login and "Marta" not in forger.open(STAFF + address).text
        for address in ("/", f"/me/{token('joe')}", "/v1/openapi.json", "/customer/../", "/v1/../customer/x"):
            assert forger.open(CARE + address).status == 404, address
        if has_login:
            assert Browser(port, tls, FORGED, cookies={"provider": "dan"}).open(alert).status == 404

        shop.daemon.stop()
        assert [forger.open(address).status for address in (alert, receipt)] == [502, 502]
        eventually(lambda: len(re.findall(r'GET 502|"status":502', logs(folder))) >= 2, "the failures are logged")
    assert not [url for url in (alert, receipt, token("joe")) if url.rpartition("/")[2] in logs(folder)] and not TOKEN.search(logs(folder))


def test_the_examples_of_0_4_keep_working_and_an_open_customers_host_is_closed_or_found(env: Env) -> None:
    staff, by_nginx, by_caddy = free_port(), free_port(), free_port()
    shop = Shop(env, url=f"http://localhost:{by_caddy}")
    shop.main["web"] |= {"url": (url := f"http://127.0.0.1:{staff}"), "user_header": HEADER, "require_login": False}
    shop.start(complaint("Marta", "ana", mail="marta@example.org"))
    nginx = "".join(f"server {{ listen 127.0.0.1:{port}; {lines} }}\n" for port, lines in ((staff, NGINX_SSO_0_4), (by_nginx, NGINX_0_4)))
    with running("nginx", nginx, shop, staff), running("caddy", f"{{\n}}\nhttp://localhost:{by_caddy} {{\n{CADDY_0_4}\n}}\n", shop, by_caddy):
        ana = Browser(staff, cookies={"provider": "ana"})
        assert "Saved." in ana.open(f"{url}/c/1").submit(result="note", note="Shared").text
        assert ana.open(f"{url}/me/{token('joe')}").url == f"{url}/me/" and "Joe Marsh" in Browser(staff).open(f"{url}/me/{token('joe')}").text

        forger = Browser(by_caddy, headers=FORGED | {"X-Forwarded-Host": "127.0.0.1"})
        assert forger.open(link(shop.mail("marta@example.org", ""))).status == 200
        for address in ("/", f"/me/{token('joe')}", "/v1/openapi.json", "/chat/slack"):
            assert forger.open(f"http://LOCALHOST:{by_caddy}{address}").status == 404
        findings = doctor(shop.daemon)
        assert findings["web.url"].startswith("ok") and findings["customer_messages.url"].startswith("ok")
        assert "set web.check_host = true" in shop.daemon.log.read_text()

        shop.main["customer_messages"]["url"] = care = f"http://localhost:{by_nginx}"
        shop.configure()
        shop.ctl("reload")
        assert re.match("fault.*anyone can sign in", doctor(shop.daemon)["customer_messages.url"])
        shop.main["web"]["check_host"] = True
        shop.configure()
        shop.ctl("reload")
        assert doctor(shop.daemon)["customer_messages.url"].startswith("ok")
        assert Browser(by_nginx, headers=FORGED | {"X-Forwarded-Host": f"127.0.0.1:{staff}"}).open(f"{care}/").status == 404
