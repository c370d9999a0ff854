import os
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from urllib.parse import parse_qsl, urlsplit

from orders import open_chat
from parley_chat import Backend

parley = Backend("http://127.0.0.1:7710", os.environ["SHOP_KEY"])
user = "ada"  # Your app takes the user's id from its session.
page = Path("index.html").read_text().replace("{room}", open_chat(parley, 17, user))


class Shop(BaseHTTPRequestHandler):
    def do_GET(self) -> None:
        self.answer("text/html", page)

    def do_POST(self) -> None:  # /chat-token
        device = dict(parse_qsl(urlsplit(self.path).query)).get("device")
        token = parley.issue_token(f"id:{user}", device=device)
        self.answer("application/json", token.model_dump_json())

    def answer(self, kind: str, body: str) -> None:
        self.send_response(200)
        self.send_header("Content-Type", kind)
        self.end_headers()
        self.wfile.write(body.encode())


server = ThreadingHTTPServer(("127.0.0.1", 3000), Shop)
print("Open http://localhost:3000", flush=True)
server.serve_forever()
