"""Which SMTP channels accept a self-signed certificate."""

import pytest
from harness.core import CtlError, Env, eventually
from mocks.receivers import certificate_make


def test_only_opportunistic_tls_to_a_loopback_address_skips_verification(env: Env) -> None:
    receivers = env.receivers(http=0, smtp=0, smtp_tls="required")
    port = receivers.ports["smtp"]
    variants = {
        "address": {},
        "localhost": {"smtp": f"smtp://localhost:{port}"},
        "required": {"tls": "required"},
        "other-ca": {"ca_file": str(certificate_make(env.folder / "other")[0])},
        "other-name": {"smtp": f"smtp://relay.localhost:{port}"},  # libcurl resolves it to loopback, without DNS
    }
    relay = {"type": "email", "smtp": f"smtp://127.0.0.1:{port}", "from": "loop@example.com", "tls": "opportunistic"}
    channels = tuple(relay | {"name": name} | changes for name, changes in variants.items())
    daemon = env.daemon(env.config("127.0.0.1:1", "answers", receivers, {"channels.d/mail.conf": {"channels": channels}}))
    daemon.start(is_ready=False)
    eventually(lambda: "the service is ready" in env.logs(), "the daemon has started")
    for name in ("address", "localhost"):
        assert daemon.ctl("notify", "test", name, "ana")["accepted"]
    for name in ("required", "other-ca", "other-name"):
        with pytest.raises(CtlError, match="certificate"):
            daemon.ctl("notify", "test", name, "ana")
    assert len(list(receivers.mails())) == 2
