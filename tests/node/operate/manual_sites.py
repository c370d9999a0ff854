"""Mocks of the sites that the feature pages name: an identity provider, a web page and APNs.

They listen on loopback in a page's private network, and use its chat.pem and chat.key.
The APNs mock accepts everything; tests/node/push checks the requests themselves.
"""
import base64
import http.server
import json
import pathlib
import ssl
import threading
import time

from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey
from cryptography.hazmat.primitives.serialization import Encoding, PublicFormat

SIGNING_KEY = Ed25519PrivateKey.generate()


def base64url(data):
    return base64.urlsafe_b64encode(data).decode().rstrip("=")


def jwks():
    public = SIGNING_KEY.public_key().public_bytes(Encoding.Raw, PublicFormat.Raw)
    key = {"kty": "OKP", "crv": "Ed25519", "kid": "1", "x": base64url(public)}
    return json.dumps({"keys": [key]})


def jwt_of(user):
    header = {"alg": "EdDSA", "kid": "1"}
    claims = {"sub": user, "iss": "https://id.example.org", "aud": "my-chat",
              "exp": int(time.time()) + 86400}
    signed = ".".join(base64url(json.dumps(x).encode()) for x in (header, claims))
    return f"{signed}.{base64url(SIGNING_KEY.sign(signed.encode()))}"


class Sites(http.server.BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"

    def do_GET(self):
        if self.path == "/keys":
            self.respond("application/json", jwks().encode())
        elif self.path == "/bike":
            self.respond("text/html", b"<html><head><title>Blue bike</title></head></html>")
        else:
            self.send_error(404)

    def do_POST(self):
        self.rfile.read(int(self.headers["Content-Length"]))
        self.respond("application/json", b"")

    def respond(self, content_type, body):
        self.send_response(200)
        self.send_header("Content-Type", content_type)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)


def start_sites():
    """Serves the sites until the process ends, and writes a token of the provider to cyd.jwt."""
    tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    tls.load_cert_chain("chat.pem", "chat.key")
    server = http.server.ThreadingHTTPServer(("127.0.0.9", 443), Sites)
    server.socket = tls.wrap_socket(server.socket, server_side=True, do_handshake_on_connect=False)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    pathlib.Path("cyd.jwt").write_text(jwt_of("cyd"))
