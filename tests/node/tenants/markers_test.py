#!/usr/bin/env python3
"""Export and erasure agree about each field that a user can write (docs/build/gdpr.md)."""
import base64
import hashlib
import json
import secrets
import socket
import subprocess
import unittest
from typing import Any

from additions_backend import in_seconds
from app_backend import ClusterApp, User, Writer, unique
from data_rights import DataRights, Markers
from disk_files import age_uploads
from http_node import Lenient, Node
from own_node import OwnNode
from tenant_backend import ALL_SCOPES, PICTURE, Key
from webhook_receiver import wait_for

TIME = "2024-03-01T09:00:00Z"
OPTIONS = ("--search", "--sealed", "--notices", "--push-allow", "127.0.0.1")

# A place begins with the word for what the manual promises about it. Any other place is content
# that Ada has written: the export has it, and the erasure removes it.
OMITTED = "omitted"  # A credential or a push token. It is erased, but not exported.
GONE = "gone"  # She has replaced, deleted or abandoned it. It is erased, and may be exported.
SEEN = "seen"  # Somebody else wrote or also uploaded it. It is exported, and stays.
HIDDEN = "hidden"  # Somebody else wrote it, and history hides it from her. It only stays.


def in_base64(content: bytes) -> str:
    return base64.b64encode(content).decode()


class Story(DataRights):
    """Ada writes a marker into each field, and is then exported and erased."""

    def begin(self) -> None:
        self.mark, self.desk = Markers(), self.tenant()
        self.ada = self.user_in(self.desk, self.mark["app id"],
                                data={"a": self.mark["user data"]})
        self.bob = self.user_in(self.desk)

    def places(self, *kinds: str) -> set[str]:
        return {x for x in self.mark if x.split()[0] in kinds}

    def in_hex(self, place: str) -> str:
        return self.mark[place].encode().hex()

    def picture(self, place: str) -> bytes:
        """The marker begins at a multiple of 3, so its base64 is a part of the picture's."""
        return PICTURE + b" " + self.mark[place].encode()

    def upload(self, content: bytes) -> Any:
        stored = self.does(self.ada.token, "POST files", content)
        return {"sha256": stored["sha256"], "size": stored["size"]}

    def file(self, where: str) -> Any:
        thumbnail = {**self.upload(self.picture(f"{where} thumbnail")),
                     "type": f"image/{self.mark[f'{where} thumbnail type']}"}
        return {**self.upload(self.mark[f"{where} bytes"].encode()), "thumbnail": thumbnail,
                "name": self.mark[f"{where} name"], "type": f"audio/{self.mark[f'{where} type']}",
                "preview": self.in_hex(f"{where} preview"),
                "waveform": self.in_hex(f"{where} waveform")}

    def contents(self, where: str, with_files: bool = True) -> list[Any]:
        """Returns a message of each kind."""
        def mark(field: str) -> str:
            return self.mark[f"{where} {field}"]
        result = [
            {"text": mark("text"), "data": {mark("data key"): mark("data")}},
            {"location": {"latitude": 1, "longitude": 2, "label": mark("label")}},
            {"text": mark("question"), "poll": {"options": [mark("option"), "no"]}},
            {"kind": mark("kind"), "body": self.in_hex(f"{where} body"), "summary": mark("summary"),
             "push": {x: mark(f"push {x}") for x in ("title", "text", "sound")}}]
        if with_files:
            result += [{"file": self.file(f"{where} file")},
                       {"text": mark("caption"), "attachments": [self.file(f"{where} attachment")]}]
        return result

    def edit(self, user: User, to: str, seq: int, text: str, **more: Any) -> None:
        self.does(user.token, f"PATCH conversations/{to}/messages/{seq}", {"text": text, **more})

    def write_account(self) -> None:
        token, mark = self.ada.token, self.mark
        self.does(token, "PATCH me", {"display_name": mark["gone display name"]})
        avatar = self.upload(self.picture("avatar"))["sha256"]
        self.does(token, "PATCH me",
                  {"display_name": mark["display name"], "avatar": f"file:{avatar}"})
        self.upload(mark["unsent file"].encode())
        whole = mark["gone unfinished upload"].encode() * 8000
        self.does(token, f"PUT files/{hashlib.sha256(whole).hexdigest()}?size={len(whole)}&from=0",
                  whole[:100_000])
        for user in self.bob, self.ada:
            self.send_file(user.token, self.room_of(user), mark["seen shared file"].encode())

    def write_push_settings(self) -> None:
        """The provider is a port of this test that refuses connections, so notifications wait."""
        provider, key = self.enterContext(socket.socket()), f"{self.node.place.name}/apns.p8"
        provider.bind(("127.0.0.1", 0))
        subprocess.run(["openssl", "genpkey", "-algorithm", "EC", "-out", key,
                        "-pkeyopt", "ec_paramgen_curve:P-256"], check=True)
        self.node.ctl("push", "add", "phones", "--apns", key, "--key-id", "ABCDEFGHIJ",
                      "--team", "KLMNOPQRST", "--topic", "example.app", "--text",
                      "--url", f"https://127.0.0.1:{provider.getsockname()[1]}")
        self.mark["omitted push token"] = secrets.token_hex(32)
        hers = {"token": self.mark["omitted push token"],
                "words": {"message": self.mark["omitted push words"]}}
        for user, fields in (self.ada, hers), (self.bob, {"token": secrets.token_hex(32)}):
            body = {"app": "phones", **fields}
            wait_for(lambda x=user, y=body: self.ask(x.token, "PUT me/push", y).status < 300)

    def write_encrypted(self) -> None:
        def encrypted(place: str) -> str:
            return in_base64(self.mark[place].encode())
        room, key = self.room_of(self.ada), in_base64(bytes(32))
        phone = self.stream(self.ada.token, "quiet_login")
        phone.ask("set_keys", identity=key, key=key, package=encrypted("omitted key package"))
        phone.ask("vault", slot="marks", encrypted=encrypted("omitted vault"))
        log = phone.ask("key_log", conversation=room)["key_log"]
        self.assertIn("done", phone.ask("commit", to=room, base=0, head=log["head"]))
        sealed = {"epoch": phone.ask("key_log", conversation=room)["key_log"]["epoch"],
                  "body": encrypted("encrypted message")}
        self.assertIn("sent", phone.ask("send", to=room, sealed=sealed))

    def write_to_people(self) -> None:
        token, mark = self.ada.token, self.mark
        asked, friend = (self.user_in(self.desk) for _ in range(2))
        self.does(token, f"POST contacts/@{asked.name}/request", {"text": mark["greeting"]})
        self.does(friend.token, f"POST contacts/@{self.ada.name}/request", {})
        self.does(token, f"POST contacts/@{friend.name}/accept")
        self.does(token, f"POST contacts/@{friend.name}/remark", {"text": mark["remark"]})
        self.does(token, "POST reports",
                  {"user": asked.name, "reason": "spam", "text": mark["report"]})

    def write_messages(self, where: str, to: str) -> None:
        token, path = self.ada.token, f"conversations/{to}"

        def mark(field: str) -> str:
            return self.mark[f"{where} {field}"]
        for content in self.contents(where):
            self.does(token, f"POST {path}/messages", content)
        for content in self.contents(f"{where} scheduled", with_files=False):
            self.does(token, f"POST {path}/scheduled", {"at": in_seconds(86400), **content})
        seq = self.send(token, to, mark("first version"))
        self.edit(self.ada, to, seq, mark("edit"), data={"a": mark("edit data")})
        self.does(self.desk, f"PUT conversations/{self.id_of(to)}/messages/{seq}/annotations/a",
                  {"data": {"a": mark("annotation")}})
        self.send(token, to, mark("reply"), thread=seq)
        with Writer(self.node, token, to) as writer:
            writer.write(mark("growing text"))
            writer.write("")
            self.assertLess(writer.answer().status, 300)
        seq = self.send_file(token, to, self.mark[f"gone {where} file"].encode())
        self.does(token, f"DELETE {path}/messages/{seq}")
        seq = self.send(token, to, self.mark[f"gone {where} text"])
        self.does(token, f"DELETE {path}/messages/{seq}")
        seq = self.send(token, to, mark("text that she hides"))
        self.does(token, f"DELETE {path}/messages/{seq}?for=me")
        seq = self.send(self.bob.token, self.id_of(to), self.mark[f"seen {where} text"],
                        mentions=[self.ada.name])
        self.does(token, f"PUT {path}/messages/{seq}/reactions?reaction={mark('reaction')}")

    def id_of(self, to: str) -> str:
        return self.history(self.ada.token, to)[0]["conversation"]

    def write_rooms(self) -> None:
        token, mark = self.ada.token, self.mark
        banned, pardoned, invited = (self.user_in(self.desk) for _ in range(3))
        room = self.room_of(self.ada, self.bob, title=mark["gone first title"])
        self.does(token, f"PATCH rooms/{room}", {"announcement": mark["first announcement"]})
        for place in "earlier title", "title":
            self.does(token, f"PATCH rooms/{room}", {"title": mark[place]})
        self.does(token, f"PATCH rooms/{room}", {"announcement": mark["announcement"]})
        for place in "gone room picture", "room picture":
            self.does(token, f"PATCH rooms/{room}", {"picture": in_base64(self.picture(place))})
        self.does(token, f"PUT rooms/{room}/bans/@{banned.name}", {"reason": mark["ban"]})
        self.does(token, f"PUT rooms/{room}/bans/@{pardoned.name}", {"reason": mark["lifted ban"]})
        self.does(token, f"DELETE rooms/{room}/bans/@{pardoned.name}")
        self.does(invited.token, "PATCH me/privacy", {"add": "nobody"})
        self.does(token, f"POST rooms/{room}/members", {"members": [invited.name]})
        self.write_messages("room", room)

        left = self.room_of(self.ada, self.bob, title=mark["title of a room that she left"])
        self.send(token, left, mark["text in a room that she left"])
        self.does(token, f"PATCH rooms/{left}", {"owner": self.bob.name})
        self.does(token, f"DELETE rooms/{left}/members/me")
        dissolved = self.room_of(self.ada, self.bob, title=mark["title of a dissolved room"])
        self.send(token, dissolved, mark["text in a dissolved room"])
        self.does(token, f"DELETE rooms/{dissolved}")
        managed = self.room_in(self.desk, self.ada, self.bob)
        self.does(self.desk, f"PATCH rooms/{managed}/members/{self.ada.id}",
                  {"data": {"a": mark["member data"]}})

    def import_messages(self, where: str, to: Any, peer: User, *members: User) -> None:
        def mark(field: str) -> str:
            return self.mark[f"{where} {field}"]
        hers = [*self.contents(where), {"text": mark("edited"), "edited": True},
                {"text": "a link", "picture": in_base64(self.picture(f"gone {where} preview")),
                 "annotations": [{"name": "preview", "data": {"title": mark("annotation")}}]}]
        messages = [{"sender": self.ada.name, "time": TIME, **x} for x in hers]
        messages.append({"sender": peer.name, "time": TIME, "text": "his",
                         "reactions": [{"user": self.ada.name, "reaction": mark("reaction")}]})
        batch, head = {**to, "fingerprint": "1"}, {"title": "old"} if "key" in to else {}
        end = self.does(self.desk, "POST imports", {
            **batch, "start": 2 if "key" in to else 1, "head": {"time": TIME, **head},
            "messages": messages})["next"]
        self.assertTrue(self.does(self.desk, "POST imports", {
            **batch, "start": end, "members": [{"user": x.name} for x in (peer, *members)],
            "last": True})["ended"])

    def write_imports(self) -> None:
        self.import_messages("imported", {"key": unique("old")}, self.bob, self.ada)
        self.import_messages("imported without membership", {"key": unique("old")}, self.bob)
        peer = self.user_in(self.desk)
        self.import_messages("imported direct", {"users": [self.ada.name, peer.name]}, peer,
                             self.ada)

    def write_what_history_hides(self) -> None:
        ada, bob, mark = self.ada, self.bob, self.mark
        to_ada, named = f"@{ada.name}", {"mentions": [ada.name]}
        self.does(ada.token, f"POST contacts/@{bob.name}/block")
        seq = self.send(bob.token, to_ada, mark["hidden by a block"])
        self.does(ada.token, f"POST contacts/@{bob.name}/unblock")
        self.edit(bob, to_ada, seq, mark["hidden edit after a block"])
        seq = self.send(bob.token, to_ada, mark["hidden by her"])
        self.does(ada.token, f"DELETE conversations/@{bob.name}/messages/{seq}?for=me")

        room = self.room_in(self.desk, bob)
        seq = self.send(bob.token, room, mark["hidden before she joined"], **named)
        self.does(self.desk, f"POST rooms/{room}/members", {"members": [ada.name]})
        self.edit(bob, room, seq, mark["hidden edit from before she joined"], **named)
        seq = self.send(bob.token, room, "while she is here", **named)
        self.does(self.desk, f"DELETE rooms/{room}/members/{ada.id}")
        self.edit(bob, room, seq, mark["hidden edit after she left"], **named)
        self.send(bob.token, room, mark["hidden after she left"], **named)
        seen = [self.history(ada.token, x) for x in (room, f"@{bob.name}")]
        self.assertEqual(mark.found_in([json.dumps(seen).encode()]) & self.places(HIDDEN), set())

    def exported(self) -> set[str]:
        """Returns the places whose markers are in the pages, or in the files that they list."""
        pages = list(self.export_pages(self.desk, self.ada.id))
        files = [self.does(self.desk, f"GET users/{self.ada.id}/export/files/{x['sha256']}")
                 for page in pages for x in page.get("data", {}).get("files", [])]
        text = json.dumps(pages)
        return self.mark.found_in([text.encode(), *files]) | {
            place for place, word in self.mark.items()
            if word.encode().hex() in text or in_base64(word.encode()) in text}

    def exported_with(self, expected: set[str]) -> set[str]:
        """A conversation reaches her inbox after the answer, 2 s later if its leader changes."""
        exports: list[set[str]] = []

        def is_complete() -> bool:
            exports.append(self.exported())
            return exports[-1] >= expected
        try:
            wait_for(is_complete, backs_off=True)
        except AssertionError as failure:
            failure.add_note(f"the export lacks {expected.difference(*exports[-1:])}")
            raise
        return set().union(*exports)

    def check_export_and_erasure(self, *nodes: Node) -> None:
        self.begin()
        self.write_account()
        self.write_push_settings()
        self.write_encrypted()
        self.write_to_people()
        self.write_rooms()
        self.write_messages("direct", f"@{self.bob.name}")
        self.write_imports()
        self.write_what_history_hides()
        self.mark.wait_until_on_disk(*nodes)

        with self.subTest("the export"):
            expected = set(self.mark) - self.places(GONE, OMITTED, HIDDEN)
            self.assertEqual(self.exported_with(expected) - self.places(GONE), expected)
        for node in nodes:
            age_uploads(f"{node.place.name}/data")
        subject = f"users/{self.ada.id}"
        for case in self.erase(self.desk, subject).get("cases", []):  # She has reported somebody.
            self.delete_case(self.desk, case)
        self.receipt_in(self.desk, subject, "erased")
        self.assertEqual(self.mark.on_disk(*nodes), self.places(SEEN, HIDDEN))


class OnOneNode(Story, OwnNode):
    options = (*OPTIONS, "--user-rate", "0")

    def test_the_export_has_all_that_the_erasure_removes(self) -> None:
        self.check_export_and_erasure(self.node)

    def test_the_export_of_a_quiet_member_of_a_long_room_has_few_pages(self) -> None:
        self.begin()
        batch = {"key": "long", "fingerprint": "1", "start": 2}
        first = {"sender": self.ada.name, "time": TIME, "text": "first"}
        chatter = [{"sender": self.bob.name, "time": TIME, "text": "chatter"}] * 256
        said = self.does(self.desk, "POST imports",
                         {**batch, "head": {"time": TIME, "title": "long"}, "messages": [first]})
        while said["next"] < 70_000:  # Checking these against the OpenAPI document takes too long.
            said = self.node.insist("POST", Lenient("/v1/imports"),
                                    {**batch, "start": said["next"], "messages": chatter},
                                    self.desk, Parley_Tenant=self.desk.tenant).json
        self.does(self.desk, "POST imports", {**batch, "start": said["next"], "last": True,
                                              "members": [{"user": self.ada.name}]})
        self.send(self.ada.token, said["conversation"], "last")
        pages = list(self.export_pages(self.desk, self.ada.id))
        self.assertEqual([x["text"] for page in pages for x in page["messages"]
                          if x["type"] == "message"], ["first", "last"])
        self.assertLessEqual(sum(not x["messages"] and not x.get("data") for x in pages), 1)


class OnThreeNodes(Story, ClusterApp):
    options = OPTIONS

    def test_the_export_has_all_that_the_erasure_removes(self) -> None:
        self.key = Key(self.add_key("vendor", *ALL_SCOPES))
        self.check_export_and_erasure(*self.nodes)


if __name__ == "__main__":
    unittest.main()
