"""A mock OAuth 2.0 identity provider (RFC 6749, 7523 and 7662) that issues RS256 JWTs."""

from __future__ import annotations

import base64
import json
import threading
import time
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from typing import Any
from urllib.parse import parse_qsl, unquote_plus

from cryptography.exceptions import InvalidSignature
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import padding, rsa

SERVICE_ACCOUNT = "loop@project.iam.example.com"


def encode(data: bytes) -> str:
    return base64.urlsafe_b64encode(data).decode().rstrip("=")


def decode(text: str) -> bytes:
    return base64.urlsafe_b64decode(text + "==")


class Refusal(Exception):
    """Arguments: HTTP status, error code, description."""


class Handler(BaseHTTPRequestHandler):
    server: IdentityProvider

    def log_message(self, *_: Any) -> None:
        pass

    def respond(self, status: int, document: dict) -> None:
        body = json.dumps(document).encode()
        self.send_response(status)
        self.send_header("Content-Type", "application/json")
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def do_GET(self) -> None:
        modulus = self.server.key.public_key().public_numbers().n.to_bytes(256, "big")
        key = {"kty": "RSA", "use": "sig", "alg": "RS256", "kid": "1", "n": encode(modulus), "e": "AQAB"}
        self.respond(*((200, {"keys": [key]}) if self.path == "/jwks" else (404, {})))

    def do_POST(self) -> None:
        form = dict(parse_qsl(self.rfile.read(int(self.headers["Content-Length"])).decode()))
        if self.path == "/introspect":
            claims = self.server.claims(form.get("token", ""))
            self.respond(200, {"active": "true", **claims} if claims else {"active": "false"})
        elif self.path != "/token" or self.headers.get_content_type() != "application/x-www-form-urlencoded":
            self.respond(404, {})
        else:
            try:
                with self.server.lock:
                    document = self.server.grant(form, self.headers["Authorization"])
                self.respond(200, document)
            except Refusal as refusal:
                self.respond(refusal.args[0], {"error": refusal.args[1], "error_description": refusal.args[2]})


class IdentityProvider(ThreadingHTTPServer):
    def __init__(self, clients: dict[str, str] | None = None, lifetime: int = 3600, audience: str = "closedloop",
                 mailbox: str = "loop@example.com"):
        super().__init__(("127.0.0.1", 0), Handler)
        self.clients = clients or {}
        self.lifetime = lifetime
        self.audience = audience
        self.mailbox = mailbox
        self.scopes: set[str] | None = None     # None: any
        self.client_auth = {"basic", "post"}
        self.refresh_tokens: set[str] = set()   # each works once, and is replaced
        self.is_down = False
        self.is_opaque = False                  # as Salesforce: no JWT, no expires_in, and a "!"
        self.issued: list[str] = []
        self.valid: dict[str, dict] = {}
        self.lock = threading.Lock()
        self.key = rsa.generate_private_key(65537, 2048)
        self.issuer = f"http://127.0.0.1:{self.server_port}"
        self.token_url = f"{self.issuer}/token"
        self.jwks_url = f"{self.issuer}/jwks"
        self.introspection_url = f"{self.issuer}/introspect"
        threading.Thread(target=self.serve_forever, args=(0.05,), daemon=True).start()

    def close(self) -> None:
        self.shutdown()
        self.server_close()

    def __exit__(self, *_: object) -> None:
        self.close()

    def claims(self, token: str) -> dict | None:
        """None if the token is unknown, expired or revoked."""
        claims = self.valid.get(token)
        return claims if claims and time.time() < claims["exp"] else None

    def revoke_all(self) -> None:
        self.valid.clear()

    def service_account(self, path: Path) -> Path:
        """Writes a key file in Google's format."""
        pem = self.key.private_bytes(serialization.Encoding.PEM, serialization.PrivateFormat.PKCS8, serialization.NoEncryption())
        path.touch(0o600)
        path.write_text(json.dumps({"type": "service_account", "private_key_id": "1", "private_key": pem.decode(),
                                    "client_email": SERVICE_ACCOUNT, "token_uri": self.token_url}, indent=2))
        return path

    def issue(self, subject: str, scope: str = "") -> str:
        now = int(time.time())
        claims = {"iss": self.issuer, "aud": self.audience, "sub": subject, "iat": now, "exp": now + 1 + self.lifetime,
                  "jti": str(len(self.issued)), "email": subject if "@" in subject else self.mailbox}
        if scope:
            claims["scope"] = scope
        signed = ".".join(encode(json.dumps(part).encode()) for part in ({"alg": "RS256", "typ": "JWT", "kid": "1"}, claims))
        signature = encode(self.key.sign(signed.encode(), padding.PKCS1v15(), hashes.SHA256()))
        token = f"00D5e!{signature[:80]}" if self.is_opaque else f"{signed}.{signature}"
        self.valid[token] = claims
        self.issued.append(token)
        return token

    def authenticate(self, form: dict, authorization: str | None) -> str:
        client, secret = form.get("client_id", ""), form.get("client_secret", "")
        if authorization and secret:
            raise Refusal(400, "invalid_request", "More than one client authentication method.")
        if authorization:
            client, secret = map(unquote_plus, base64.b64decode(authorization.removeprefix("Basic ")).decode().split(":"))
        if self.clients.get(client) != secret or ("basic" if authorization else "post") not in self.client_auth:
            raise Refusal(401, "invalid_client", f"The secret {secret} is not valid.\r\nTrace ID: 1")
        return client

    def verify(self, assertion: str) -> dict:
        header, payload, signature = assertion.split(".")
        try:
            self.key.public_key().verify(decode(signature), f"{header}.{payload}".encode(), padding.PKCS1v15(), hashes.SHA256())
        except InvalidSignature:
            raise Refusal(400, "invalid_grant", "Invalid JWT signature.") from None
        claims = json.loads(decode(payload))
        is_current = claims["iat"] <= time.time() < claims["exp"] <= claims["iat"] + 3600
        names = (json.loads(decode(header))["alg"], claims["iss"], claims["aud"])
        if not is_current or names != ("RS256", SERVICE_ACCOUNT, self.token_url) or set("+/=") & set(assertion):
            raise Refusal(400, "invalid_grant", "Invalid JWT.")
        return claims

    def grant(self, form: dict, authorization: str | None) -> dict:
        if self.is_down:
            raise Refusal(503, "temporarily_unavailable", "Down for maintenance.")
        response: dict[str, Any] = {"token_type": "Bearer"} | ({} if self.is_opaque else {"expires_in": self.lifetime})
        kind = form.get("grant_type")
        if kind == "urn:ietf:params:oauth:grant-type:jwt-bearer":
            claims = self.verify(form["assertion"])
            subject, scope = claims.get("sub", claims["iss"]), claims.get("scope", "")
        elif kind in ("client_credentials", "refresh_token"):
            subject, scope = self.authenticate(form, authorization), form.get("scope", "")
        else:
            raise Refusal(400, "unsupported_grant_type", "Unknown grant.")
        if self.scopes is not None and scope not in self.scopes:
            raise Refusal(400, "invalid_scope", f"The scope {scope} is not valid.")
        if kind == "refresh_token":
            if form.get("refresh_token") not in self.refresh_tokens:
                raise Refusal(400, "invalid_grant", "The refresh token has expired.")
            response["refresh_token"] = f"refresh/{len(self.issued)}"
            self.refresh_tokens ^= {form["refresh_token"], response["refresh_token"]}
        return response | {"access_token": self.issue(subject, scope)}
