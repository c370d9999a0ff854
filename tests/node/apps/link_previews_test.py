#!/usr/bin/env python3
"""A node fetches link previews. Every link leads to a server of this test on loopback."""
import contextlib
import gzip
import http.server
import os
import re
import ssl
import tempfile
import threading
import unittest
import unittest.mock
from collections.abc import Callable
from typing import Any

from app_backend import BACKEND, App, ClusterApp, add_key, unique
from http_node import PATIENCE, Node
from webhook_receiver import self_signed, wait_for

Handler = http.server.BaseHTTPRequestHandler
TITLE = b"<title>Blue bike</title>"
LARGEST_PICTURE = b"\x89PNG".ljust(256 << 10, b"p")


class Site(http.server.ThreadingHTTPServer):
    """Serves what add() has got, and notes each request."""

    def __init__(self, host: str = "127.0.0.1", tls: ssl.SSLContext | None = None) -> None:
        self.pages: dict[str, Callable[[Handler], None]] = {}
        self.asked: list[Handler] = []
        site = self

        class Serving(Handler):
            def do_GET(self) -> None:
                site.asked.append(self)
                with contextlib.suppress(OSError):
                    site.pages[self.path.partition("?")[0]](self)

            def log_message(self, *_: Any) -> None:
                pass
        super().__init__((host, 0), Serving)
        self.url = f"http://{host}:{self.server_port}"
        if tls:
            self.socket = tls.wrap_socket(self.socket, server_side=True)
            self.url = f"https://localhost:{self.server_port}"
        threading.Thread(target=self.serve_forever, args=(0.01,), daemon=True).start()

    def __exit__(self, *_: object) -> None:
        self.shutdown()
        self.server_close()

    def add(self, body: bytes = TITLE, status: int = 200, hangs: bool = False,
            gate: threading.Event | None = None, **fields: str) -> str:
        """Returns the URL. An answer that `hangs` has no end until the node hangs up."""
        def serve(x: Handler) -> None:
            if gate:
                gate.wait(PATIENCE)
            x.send_response(status)
            for name, value in {"content_type": "text/html", **fields}.items():
                x.send_header(name.replace("_", "-"), value)
            x.end_headers()
            x.wfile.write(body)
            if hangs:
                x.rfile.read()
        path = unique("/page")
        self.pages[path] = serve
        return self.url + path


def with_picture(url: str) -> bytes:
    return TITLE + f'<meta property="og:image" content="{url}">'.encode()


class Previews(App):
    options = ("--link-previews", "--link-preview-allow", "127.0.0.1")

    def setUp(self) -> None:
        self.site = self.enterContext(Site())
        self.meet()

    def meet(self) -> None:
        self.ada, self.bob = self.user(), self.user()
        self.room = self.managed_room(self.ada, self.bob)

    def own_node(self, *options: str) -> None:
        self.node = self.enterContext(Node(*options))
        self.key = add_key(self.node, *BACKEND)
        self.meet()

    def counts(self) -> set[tuple[str, str]]:
        return set(re.findall(r'link_previews_total\{result="(\w+)"\} (\d+)', self.node.metrics()))

    def post(self, link: str) -> None:
        self.before = self.counts()
        self.seq = self.send(self.ada.token, self.room, f"Look at {link}.")
        self.path = f"conversations/{self.room}/messages/{self.seq}"

    def result(self) -> str:
        """Returns what has become of the last link, once the room has stored that."""
        (name, _), = wait_for(lambda: self.counts() - self.before)
        self.send(self.bob.token, self.room, "behind it")
        return name

    def result_of(self, link: str) -> str:
        self.post(link)
        return self.result()

    def annotations(self) -> list[Any]:
        message, = (x for x in self.history(self.bob.token, self.room) if x["seq"] == self.seq)
        return message.get("annotations", [])

    def preview_of(self, link: str) -> Any:
        self.assertEqual(self.result_of(link), "fetched")
        preview, = self.annotations()
        self.assertEqual(preview["name"], "preview")
        return preview

    def test_https_needs_a_trusted_certificate_for_the_name_in_the_link(self) -> None:
        place = self.enterContext(tempfile.TemporaryDirectory())
        site = self.enterContext(Site(tls=self_signed(place)))
        options = (*self.options, "--link-preview-allow", "::1")
        self.own_node(*options)
        self.assertEqual(self.result_of(site.add()), "failed")
        self.own_node(*options, "--link-preview-ca", f"{place}/cert")
        self.assertEqual(self.result_of(site.add().replace("localhost", "127.0.0.1")), "failed")
        self.assertEqual(site.asked, [])
        self.assertEqual(self.preview_of(site.add())["data"]["title"], "Blue bike")

    def test_a_picture_counts_as_stored_bytes_of_the_tenant_while_it_is_stored(self) -> None:
        key, tenant = add_key(self.node, *BACKEND, "configure"), unique("school")
        self.room = self.does(key, "PUT rooms/key:shop", {"title": "shop"},
                              Parley_Tenant=tenant)["room"]

        def stored_bytes() -> int:
            return self.does(key, f"GET tenants/{tenant}/usage")["stored_bytes"]
        link = self.site.add(with_picture(self.site.add(LARGEST_PICTURE)))
        made = self.does(key, "POST users/id:ada/sessions", {}, Parley_Tenant=tenant)
        ada = f"{made['name']}~{made['token']}"
        self.does(key, f"POST rooms/{self.room}/members", {"members": [made["name"]]},
                  Parley_Tenant=tenant)
        before = self.counts()
        seq = self.send(ada, self.room, link)
        wait_for(lambda: self.counts() - before)
        wait_for(lambda: stored_bytes() >= len(LARGEST_PICTURE))
        self.assertLess(stored_bytes(), 2 * len(LARGEST_PICTURE))
        self.does(ada, f"DELETE conversations/{self.room}/messages/{seq}")
        wait_for(lambda: stored_bytes() < len(LARGEST_PICTURE) / 10)

    def test_readers_get_the_first_link_with_its_picture_from_the_node(self) -> None:
        picture = self.site.add(LARGEST_PICTURE).removeprefix(self.site.url)
        page = with_picture(picture + "?a%20b&amp;c") + (
            b"<meta name=description content='V\xe9lo'><meta property=og:site_name content=Shop>")
        link = self.site.add(page, content_type="text/html; charset=latin1") + "?x=%20&y#top"
        preview = self.preview_of(f"{link} and {self.site.add()}")
        self.assertEqual(preview["data"],
                         {"url": link, "title": "Blue bike", "description": "Vélo", "site": "Shop"})
        self.assertEqual(self.node.ask("GET", preview["picture_url"], None, self.bob.token).bytes,
                         LARGEST_PICTURE)
        self.assertEqual([x.path.partition("?")[2] for x in self.site.asked],
                         ["x=%20&y", "a%20b&c"])

    def test_a_room_of_a_tenant_gets_previews(self) -> None:
        scopes = [x for scope in BACKEND for x in ("--scope", scope)]
        self.key = self.node.ctl("key", "add", "desk", "bound", "--tenant", "acme", *scopes)["key"]
        self.meet()
        self.preview_of(self.site.add())

    def test_five_redirects_are_followed_without_cookies(self) -> None:
        link = self.site.add()
        for status in (301, 302, 303, 307, 308):
            link = self.site.add(status=status, location=link.rpartition("/")[2], set_cookie="a=b")
        self.assertEqual(self.preview_of(link)["data"]["url"], link)
        self.assertEqual({name for x in self.site.asked for name in x.headers},
                         {"Host", "User-Agent", "Accept", "Accept-Encoding"})
        self.assertEqual(self.result_of(self.site.add(status=302, location=link)), "failed")

    def test_no_link_redirect_or_picture_leads_where_it_may_not(self) -> None:
        other = self.enterContext(Site("127.0.0.2"))
        allowed = self.enterContext(Site())
        for url in (other.add(LARGEST_PICTURE), allowed.add().replace("//", "//ada:secret@")):
            self.assertEqual(self.result_of(url), "forbidden")
            self.assertEqual(self.result_of(self.site.add(status=302, location=url)), "forbidden")
            self.assertNotIn("picture_url", self.preview_of(self.site.add(with_picture(url))))
        for url in (allowed.add().replace("http", "ftp"), allowed.add() + "?" + "a" * 2048):
            self.assertEqual(self.result_of(self.site.add(status=302, location=url)), "forbidden")
        self.assertEqual(other.asked + allowed.asked, [])

    def test_the_allow_option_of_webhooks_does_not_count(self) -> None:
        self.own_node("--link-previews", "--webhook-allow", "127.0.0.1")
        self.assertEqual(self.result_of(self.site.add()), "forbidden")

    def test_no_proxy_is_taken_from_the_environment(self) -> None:
        proxy = self.enterContext(Site())
        with unittest.mock.patch.dict(os.environ, http_proxy=proxy.url, no_proxy="", NO_PROXY=""):
            self.own_node(*self.options)
        self.preview_of(self.site.add())

    def test_reading_ends_with_the_head(self) -> None:
        self.preview_of(self.site.add(TITLE + b"</head>", hangs=True))

    def test_only_the_beginning_of_a_large_page_or_a_bomb_is_read(self) -> None:
        page = TITLE + b" " * (8 << 20) + b"<meta name=description content=late>"
        for link in (self.site.add(page, hangs=True),
                     self.site.add(gzip.compress(page), hangs=True, content_encoding="gzip")):
            self.assertEqual(self.preview_of(link)["data"], {"url": link, "title": "Blue bike"})

    def test_a_picture_that_is_too_large_cut_off_or_none_is_left_out(self) -> None:
        large = LARGEST_PICTURE + b"p"
        for url in (self.site.add(large), self.site.add(b"<svg/>", content_type="image/png"),
                    self.site.add(gzip.compress(large), content_encoding="gzip"),
                    self.site.add(b"\x89PNG", content_length="99")):
            self.assertNotIn("picture_url", self.preview_of(self.site.add(with_picture(url))))

    def test_the_second_picture_serves_if_the_first_does_not_and_both_heed_the_base(self) -> None:
        other = self.enterContext(Site())
        large, small = (other.add(x).rpartition("/")[2]
                        for x in (LARGEST_PICTURE + b"p", b"\x89PNG small"))
        page = with_picture(large) + (
            f"<base href={other.url}/><meta name=twitter:image content={small}>").encode()
        url = self.preview_of(self.site.add(page))["picture_url"]
        self.assertEqual(self.node.ask("GET", url, None, self.bob.token).bytes, b"\x89PNG small")

    def test_errors_and_other_files_are_tried_once(self) -> None:
        self.assertEqual(self.result_of(self.site.add(status=503)), "failed")
        self.assertEqual(self.result_of(self.site.add(content_type="application/zip")), "empty")
        self.assertEqual(self.result_of(self.site.add(b"<p>no head")), "empty")
        self.assertEqual((self.annotations(), len(self.site.asked)), ([], 3))

    def test_a_slow_site_is_given_up(self) -> None:
        self.assertEqual(self.result_of(self.site.add(hangs=True)), "failed")

    def test_a_node_stops_in_the_middle_of_a_transfer(self) -> None:
        self.own_node(*self.options)
        self.post(self.site.add(hangs=True))
        wait_for(lambda: self.site.asked)
        self.node.process.terminate()
        self.assertEqual(self.node.process.wait(PATIENCE), 0)

    def test_a_removal_or_a_recall_takes_the_picture_along(self) -> None:
        for what in ("/annotations/preview", ""):
            preview = self.preview_of(self.site.add(with_picture(self.site.add(LARGEST_PICTURE))))
            self.refused("forbidden", self.bob.token, f"DELETE {self.path}{what}")
            self.does(self.ada.token, f"DELETE {self.path}{what}")
            self.assertEqual(self.annotations(), [])
            self.assertEqual(
                self.node.ask("GET", preview["picture_url"], None, self.bob.token).status, 404)

    def test_a_preview_does_not_come_after_a_removal_a_recall_or_another_link(self) -> None:
        for route, body in (("DELETE {}/annotations/preview", None), ("DELETE {}", None),
                            ("PATCH {}", {"text": self.site.add()})):
            gate = threading.Event()
            self.post(self.site.add(gate=gate))
            self.does(self.ada.token, route.format(self.path), body)
            gate.set()
            self.result()
            self.assertEqual(self.annotations(), [], route)
        self.assertFalse([x for x in self.history(self.key, self.room) if "annotation" in x])


class InCluster(ClusterApp):
    options = Previews.options

    def test_a_link_is_fetched_once_and_every_node_serves_its_picture(self) -> None:
        site, ada = self.enterContext(Site()), self.user()
        room = self.managed_room(ada)
        for self.node in self.nodes:
            seq = self.send(ada.token, room, site.add(with_picture(site.add(LARGEST_PICTURE))))
            preview, = wait_for(lambda at=seq: next(
                x for x in self.history(ada.token, room) if x["seq"] == at).get("annotations"))
            for node in self.nodes:
                self.assertEqual(node.insist("GET", preview["picture_url"], None, ada.token).bytes,
                                 LARGEST_PICTURE)
        self.assertEqual(len(site.asked), 2 * len(self.nodes))


if __name__ == "__main__":
    unittest.main()
