#!/usr/bin/env python3
"""Files, pictures and avatars over HTTP."""
import hashlib
import http.client
import pathlib
import secrets
import shutil
import time
import unittest
from typing import Any

from api_document import check_answer
from http_node import PATIENCE, Answer, Node

PICTURE = b"\x89PNG\r\n\x1a\n" + bytes(range(256)) * 600  # Several pieces.


class TwoPeople(unittest.TestCase):
    """A node of their own for each test."""

    options: tuple[str, ...] = ()

    def setUp(self) -> None:
        self.node = self.enterContext(Node(*self.options))
        self.ada = self.node.register("ada")
        self.bob = self.node.register("bob")

    def upload(self, content: bytes) -> Any:
        return self.node.ask("PUT", "/v1/files", content, self.ada).json

    def set_avatar(self, content: bytes) -> str:
        """Ada's. Returns the address that Bob gets."""
        avatar = "file:" + self.upload(content)["sha256"]
        self.node.ask("PATCH", "/v1/me", {"avatar": avatar}, self.ada)
        return str(self.node.ask("GET", "/v1/users/@ada", token=self.bob).json["avatar_url"])


class FilesTest(TwoPeople):
    """Those of messages."""

    def test_simultaneous_uploads_of_one_file_both_succeed(self) -> None:
        for size in (3_000_000, 20) * 3:
            content = secrets.token_bytes(size)
            fields = {"Authorization": f"Bearer {self.ada}", "Content-Length": str(size)}
            both = [http.client.HTTPConnection("127.0.0.1", self.node.port, timeout=PATIENCE)
                    for _ in range(2)]
            for x in both:
                self.addCleanup(x.close)
                x.request("POST", "/v1/files", content[:-1], fields)
            self.upload(content[1:])  # Meanwhile, the node reads what both have sent.
            for x in both:
                x.send(content[-1:])
            self.assertEqual([x.getresponse().status for x in both], [201, 201])

    def test_files_go_up_and_down(self) -> None:
        content = bytes(range(256)) * 2000
        up = self.node.ask("PUT", "/v1/files", content, self.ada)
        self.assertEqual(up.status, 201, up.bytes)
        self.assertEqual(up.json, {"sha256": hashlib.sha256(content).hexdigest(),
                                   "size": len(content)})
        file = {"name": "naïve.html", "type": "text/html", **up.json}
        sent = self.node.ask("POST", "/v1/conversations/@bob/messages", {"file": file}, self.ada)
        self.assertEqual(sent.status, 201, sent.bytes)
        path = f"/v1/conversations/@ada/messages/{sent.json['seq']}/file"
        whole = self.node.ask("GET", path, token=self.bob)
        self.assertEqual(whole.bytes, content)
        self.assertEqual(whole.fields["Content-Type"], "application/octet-stream")
        self.assertTrue(whole.fields["Content-Disposition"].startswith("attachment"))
        part = self.node.ask("GET", path, token=self.bob, Range="bytes=70000-70009")
        self.assertEqual((part.status, part.bytes), (206, content[70000:70010]))
        self.assertEqual(part.fields["Content-Range"], f"bytes 70000-70009/{len(content)}")
        head = self.node.ask("HEAD", path, token=self.bob)
        self.assertEqual((head.bytes, head.fields["Content-Length"]), (b"", str(len(content))))
        self.assertEqual(self.node.ask("GET", path, token=self.bob,
                                       If_None_Match=head.fields["ETag"]).status, 304)

        page = self.node.ask("GET", "/v1/conversations/@ada/messages", token=self.bob).json
        shown = page["messages"][-1]["file"]
        again = self.node.ask("POST", f"{path}/keep", token=self.bob)
        self.assertEqual(again.status, 200, again.bytes)
        sent_on = self.node.ask("POST", "/v1/conversations/@bob/messages", {"file": shown},
                                self.bob)
        self.assertEqual(sent_on.status, 201, sent_on.bytes)
        url = shown["url"]
        self.assertEqual(self.node.ask("GET", url).bytes, content)
        other = url.replace(f"/{sent.json['seq']}/file", f"/{sent.json['seq'] + 1}/file")
        self.assertEqual(self.node.ask("GET", other).status, 401)
        self.assertEqual(self.node.ask("GET", url[:-1] + ("0" if url[-1] != "0" else "1")).status,
                         401)

    def test_a_file_goes_on_where_it_broke(self) -> None:
        content = bytes(range(256)) * 1000
        path = f"/v1/files/{hashlib.sha256(content).hexdigest()}?size={len(content)}&from="

        def put(begin: int, end: int) -> Any:
            said = self.node.ask("PUT", path + str(begin), content[begin:end], self.ada)
            self.assertEqual(said.status, 200, said.bytes)
            return said.json
        self.assertEqual(put(0, 100_000), {"held": 100_000, "stored": False})
        self.assertEqual(put(0, 0)["held"], 100_000)
        self.assertTrue(put(100_000, len(content))["stored"])
        file = {"name": "a.bin", "size": len(content), "sha256": path[10:74]}
        sent = self.node.ask("POST", "/v1/conversations/@bob/messages", {"file": file}, self.ada)
        self.assertEqual(sent.status, 201, sent.bytes)

    def test_an_empty_file_is_a_file(self) -> None:
        up = self.node.ask("PUT", "/v1/files", b"", self.ada, Content_Length="0")
        self.assertEqual(up.json["size"], 0)

    def test_a_picture_keeps_its_size_and_a_small_preview(self) -> None:
        path = "/v1/conversations/@bob/messages"
        file = {"name": "a.png", "width": 640, "height": 480, "preview": "ab" * 1024,
                **self.upload(PICTURE)}
        self.assertEqual(self.node.ask("POST", path, {"file": file}, self.ada).status, 201)
        shown = self.node.ask("GET", path, token=self.ada).json["messages"][0]["file"]
        self.assertEqual({name: shown[name] for name in file}, file)
        file["preview"] += "ab"
        self.assertEqual(self.node.ask("POST", path, {"file": file}, self.ada).status, 413)

    def test_reactions_are_not_taken_for_files(self) -> None:
        path = "/v1/conversations/@bob/messages"
        self.node.ask("POST", path, {"text": "hi"}, self.ada)
        words = ("file", "conversation", "seq", "avatar")
        for word in words:
            self.node.ask("PUT", f"{path}/1/reactions?reaction={word}", token=self.ada)
        shown = self.node.ask("GET", path, token=self.ada).json["messages"][0]
        self.assertEqual(shown["reactions"], dict.fromkeys(words, 1))


class UploadsTest(TwoPeople):
    """Bodies as real clients send them."""

    options = ("--file-limit", "1")  # MiB.

    def stream(self, content: bytes, path: str = "/v1/files") -> Answer:
        """Sends it in chunks, without a length."""
        chunks = (content[i:i + 10_000] for i in range(0, len(content), 10_000))
        return self.node.ask("PUT", path, chunks, self.ada)

    def test_a_short_stream_is_stored(self) -> None:
        for content in (b"", b"short", PICTURE[:1 << 16]):
            self.assertEqual(self.stream(content).json,
                             {"sha256": hashlib.sha256(content).hexdigest(), "size": len(content)})

    def test_a_long_stream_is_stored_up_to_the_limit(self) -> None:
        for seq, content in enumerate((PICTURE, PICTURE[:2 << 16]), 1):
            file = {"name": "a", **self.stream(content).json}
            self.node.ask("POST", "/v1/conversations/@bob/messages", {"file": file}, self.ada)
            path = f"/v1/conversations/@ada/messages/{seq}/file"
            self.assertEqual(self.node.ask("GET", path, token=self.bob).bytes, content)
        self.assertIn("1048576 bytes", self.stream(bytes((1 << 20) + 1)).json["title"])

    def test_a_stream_may_be_a_part_of_a_known_file(self) -> None:
        path = f"/v1/files/{hashlib.sha256(PICTURE).hexdigest()}?size={len(PICTURE)}"
        self.assertEqual(self.stream(PICTURE[:99_000], path).json.get("held"), 99_000)
        self.assertTrue(self.stream(PICTURE[99_000:], f"{path}&from=99000").json["stored"])

    def test_a_form_or_a_packed_body_is_not_taken_for_the_file(self) -> None:
        for fields, word in (({"Content_Type": "multipart/form-data; boundary=x"}, "curl -T"),
                             ({"Content_Encoding": "gzip"}, "gzip")):
            said = self.node.ask("POST", "/v1/files", b"--x", self.ada, **fields)
            self.assertEqual(said.status, 415)
            self.assertIn(word, said.json["title"])

    def test_an_upload_that_others_displaced_is_refused_and_does_not_hang(self) -> None:
        line = http.client.HTTPConnection("127.0.0.1", self.node.port, timeout=30)
        self.addCleanup(line.close)
        line.request("PUT", "/v1/files", PICTURE[:1 << 16], {
            "Authorization": f"Bearer {self.ada}", "Content-Length": str((1 << 16) + 1)})
        uploads = pathlib.Path(self.node.place.name, "data/files/uploads")
        until = time.monotonic() + PATIENCE
        while not (begun := list(uploads.glob("*/*"))):
            self.assertLess(time.monotonic(), until)
            time.sleep(0.01)
        while begun[0].exists():
            self.assertLess(time.monotonic(), until)
            self.node.ask("PUT", f"/v1/files/{secrets.token_hex(32)}?size=2", b"x", self.ada)
        line.send(b".")
        said = line.getresponse()
        body = said.read()
        check_answer("PUT", "/v1/files", said.status, said.headers["Content-Type"], body)
        self.assertIn(b"send the file again", body)


class DownloadsTest(TwoPeople):
    """What browsers and curl need in order to show and save a file."""

    def send(self, **about: str) -> str:
        """Returns where Bob gets it."""
        file = {"name": "a", **self.upload(PICTURE), **about}
        sent = self.node.ask("POST", "/v1/conversations/@bob/messages", {"file": file}, self.ada)
        self.assertEqual(sent.status, 201, sent.bytes)
        return f"/v1/conversations/@ada/messages/{sent.json['seq']}/file"

    def get(self, path: str, **fields: str) -> Answer:
        return self.node.ask("GET", path, token=self.bob, **fields)

    def test_a_type_is_shown_whatever_its_parameters_and_capitals(self) -> None:
        office = "application/vnd.openxmlformats-officedocument.presentationml.presentation"
        for given, served in (("audio/webm;codecs=opus", "audio/webm"),
                              ("image/JPEG ;\r\nX: 1", "image/jpeg"),
                              ("text/html;image/png", "application/octet-stream"),
                              (office.ljust(255, "x"), "application/octet-stream")):
            self.assertEqual(self.get(self.send(type=given)).fields["Content-Type"], served)

    def test_a_name_comes_in_plain_letters_too(self) -> None:
        for name, plain in (("my plan (2).pdf", "my plan (2).pdf"), ('../é"\r\n', "_." + "_" * 6)):
            self.assertIn(f'; filename="{plain}"; filename*=',
                          self.get(self.send(name=name)).fields["Content-Disposition"])

    def test_no_cache_keeps_a_file_or_an_avatar(self) -> None:
        for path in (self.send(), self.set_avatar(PICTURE), "/v1/users/@ada/avatar"):
            said = self.get(path)
            self.assertEqual((said.status, said.fields["Cache-Control"], said.fields.get("Vary")),
                             (200, "no-store", "Origin"))

    def test_a_range_may_end_at_the_largest_number(self) -> None:
        said = self.node.ask("HEAD", self.send(), token=self.bob, Range=f"bytes=5-{2**64 - 1}")
        self.assertEqual(said.fields["Content-Length"], str(len(PICTURE) - 5))

    def test_a_file_that_is_on_no_disk_gets_an_error_status(self) -> None:
        path = self.send()
        self.node.kill()
        shutil.rmtree(f"{self.node.place.name}/data/files")
        self.node.start()
        for method in ("HEAD", "GET"):
            self.assertEqual(self.node.ask(method, path, token=self.bob).status, 404)


class SlowRateTest(TwoPeople):
    """Each piece of a file counts as a request, and 40 of them may come at once."""

    options = ("--user-rate", "10")

    def test_a_file_of_more_pieces_is_slowed_down_and_not_broken_off(self) -> None:
        content = secrets.token_bytes(50 << 16)
        file = {"name": "film", **self.upload(content)}
        self.assertEqual(file.get("size"), len(content), file)
        self.node.insist("POST", "/v1/conversations/@bob/messages", {"file": file}, self.ada)
        got = self.node.ask("GET", "/v1/conversations/@ada/messages/1/file", token=self.bob)
        self.assertEqual(got.bytes, content)


class AvatarsTest(TwoPeople):
    """Files that profiles name."""

    def test_a_token_or_a_ticket_opens_it(self) -> None:
        url = self.set_avatar(PICTURE)
        for said in (self.node.ask("GET", url),
                     self.node.ask("GET", "/v1/users/@ada/avatar", token=self.bob)):
            self.assertEqual((said.bytes, said.fields["Content-Type"]), (PICTURE, "image/png"))
        self.assertEqual(self.node.ask("GET", "/v1/users/@ada/avatar").status, 401)
        self.assertEqual(self.node.ask("GET", url.replace("@ada", "@bob")).status, 401)

    def test_another_picture_has_another_address(self) -> None:
        self.assertNotEqual(self.set_avatar(PICTURE), self.set_avatar(PICTURE + b"."))

    def test_a_blocked_user_gets_it_as_any_second_account_would(self) -> None:
        url = self.set_avatar(PICTURE)
        self.node.ask("POST", "/v1/contacts/@bob/block", token=self.ada)
        self.assertEqual(self.node.ask("GET", url).bytes, PICTURE)

    def test_a_hash_does_not_open_the_file_of_another_user(self) -> None:
        avatar = "file:" + self.upload(PICTURE)["sha256"]
        url = self.node.ask("PATCH", "/v1/me", {"avatar": avatar}, self.bob).json["avatar_url"]
        self.assertEqual(self.node.ask("GET", url).json["code"], "unknown_file")

    def test_only_small_pictures_are_shown(self) -> None:
        self.assertEqual(self.node.ask("GET", self.set_avatar(PICTURE * 2)).status, 413)
        for content in (b"<svg onload='alert(1)'/>", b""):
            said = self.node.ask("GET", self.set_avatar(content))
            self.assertEqual(said.fields["Content-Type"], "application/octet-stream")


class CollectingTest(TwoPeople):
    """A node that soon deletes files which nothing names."""

    options = ("--file-grace", "2")

    def wait_until_collected(self, content: bytes) -> None:
        path = f"/v1/files/{hashlib.sha256(content).hexdigest()}"
        until = time.monotonic() + PATIENCE
        # While the user has the file, the same hash with another size is a conflict.
        while self.node.ask("PUT", f"{path}?size=1", b"", self.ada).status == 422:
            self.assertLess(time.monotonic(), until)
            time.sleep(0.05)

    def test_an_avatar_is_kept_until_it_is_replaced(self) -> None:
        url = self.set_avatar(PICTURE)
        for later in (b"one whole round", b"and another"):
            self.upload(later)
            self.wait_until_collected(later)
        self.assertEqual(self.node.ask("GET", url).bytes, PICTURE)
        self.set_avatar(b"GIF89a")
        self.wait_until_collected(PICTURE)


if __name__ == "__main__":
    unittest.main()
