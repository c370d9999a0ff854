#!/usr/bin/env python3
"""What backends, webhooks and moderators get of sealed conversations.

The bodies are made from docs/build/sealed.md, with ciphers that Parley does not use itself.
"""
import base64
import json
import os
import pathlib
import subprocess
import unittest
from typing import Any

from cryptography.hazmat.primitives.ciphers.aead import ChaCha20Poly1305
from cryptography.hazmat.primitives.hashes import SHA256
from cryptography.hazmat.primitives.kdf.hkdf import HKDFExpand

from app_backend import App, ClusterApp, Requests, Stream, User, add_key
from transfer_tools import SCOPES, Transfers
from webhook_receiver import wait_for

SCHEMA = pathlib.Path(__file__).parents[3] / "schema" / "client.capnp"
PIECE = 65_536


def text_of(data: bytes) -> str:
    return base64.b64encode(data).decode()


def derive(secret: bytes, label: str) -> bytes:
    """DeriveSecret of RFC 9420."""
    name = f"MLS 1.0 {label}".encode()
    return HKDFExpand(SHA256(), 32, b"\0\x20" + bytes([len(name)]) + name + b"\0").derive(secret)


def body_of(secret: bytes, content: str) -> bytes:
    """`content` is in Cap'n Proto's text form. Nodes verify no signature, so there is none."""
    framed = subprocess.run(["capnp", "encode", SCHEMA, "Content"], input=content.encode(),
                            check=True, stdout=subprocess.PIPE).stdout
    plain = bytes(64 + 144 + 32 + 8) + framed
    cipher = ChaCha20Poly1305(derive(secret, "key"))
    return (os.urandom(32) + derive(secret, "check")
            + cipher.encrypt(bytes(12), plain + bytes(-len(plain) % 256), None))


def encrypt_file(key: bytes, plain: bytes) -> bytes:
    return b"".join(
        ChaCha20Poly1305(key).encrypt(
            (at // PIECE).to_bytes(11, "big") + bytes([at + PIECE >= len(plain)]),
            plain[at:at + PIECE], None)
        for at in range(0, len(plain), PIECE))


class Devices(Requests):
    def device(self, user: User) -> Stream:
        stream = self.stream(user.token)
        key = text_of(os.urandom(32))
        self.assertEqual(stream.ask("set_keys", identity=key, key=key, package=key), {"done": {}})
        return stream

    def commit(self, device: Stream, room: str, **fields: Any) -> Any:
        log = device.ask("key_log", conversation=room)["key_log"]
        return device.ask("commit", to=room, base=log["epoch"], head=log["head"], **fields)

    def sealed(self, device: Stream, room: str, body: bytes = b"a body", **more: Any) -> Any:
        epoch = device.ask("key_log", conversation=room)["key_log"]["epoch"]
        return {"epoch": epoch, "body": text_of(body), **more}


class Backends(App, Devices, Transfers):
    options = ("--sealed",)

    def setUp(self) -> None:
        super().setUp()
        self.ada, self.bob = self.user(), self.user()
        self.phone = self.device(self.ada)
        self.room = self.managed_room(self.ada, self.bob, history="shared", sealable=True)

    def seal(self) -> None:
        self.assertEqual(self.commit(self.phone, self.room), {"done": {}})

    def write(self, body: bytes = b"a body", **more: Any) -> int:
        sealed = self.sealed(self.phone, self.room, body, **more)
        return self.phone.ask("send", to=self.room, sealed=sealed)["sent"]["seq"]

    def test_members_seal_a_managed_room_only_while_the_backend_allows_it(self) -> None:
        self.does(self.key, f"PATCH rooms/{self.room}", {"sealable": False})
        self.assertEqual(self.commit(self.phone, self.room)["error"]["code"], "forbidden")
        self.refused("forbidden", self.ada.token, f"PATCH rooms/{self.room}", {"sealable": True})
        self.does(self.key, f"PATCH rooms/{self.room}", {"sealable": True})
        self.seal()
        self.assertTrue(self.does(self.key, f"GET rooms/{self.room}")["sealed"])
        wait_for(lambda: self.listed(self.bob.token)[self.room].get("sealed"))

    def test_a_sealed_edit_needs_the_permission_to_add_a_file(self) -> None:
        self.seal()
        file = self.node.ask("POST", "/v1/files", b"encrypted", self.ada.token).json
        with_file, without = self.write(files=[file]), self.write()
        self.does(add_key(self.node, "configure"), "PUT room-types/texts",
                  {"roles": [{"name": "member", "can": ["write", "edit", "see_members"]}]})
        self.does(self.key, f"PATCH rooms/{self.room}", {"type": "texts"})
        route = f"PATCH conversations/{self.room}/messages"
        edit = {"sealed": self.sealed(self.phone, self.room, files=[file])}
        self.does(self.ada.token, f"{route}/{with_file}", edit)
        self.refused("forbidden", self.ada.token, f"{route}/{without}", edit)

    def test_sealing_ends_shared_history_for_good(self) -> None:
        self.send(self.ada.token, self.room, "of before")
        self.seal()
        self.write()
        self.refused("sealed_only", self.key, f"PATCH rooms/{self.room}", {"history": "all"})
        cyd = self.user()
        self.does(self.key, f"POST rooms/{self.room}/members", {"members": [cyd.name]})
        self.assertEqual(self.texts(cyd.token, self.room), [])

    def test_a_backend_neither_writes_nor_has_keys_nor_imports(self) -> None:
        self.seal()
        route = f"POST conversations/{self.room}/messages"
        sealed = self.sealed(self.phone, self.room)
        for acts in ({}, {"Parley_As": self.ada.name}):
            self.refused("sealed_only", self.key, route, {"text": "plain"}, **acts)
            self.refused("forbidden", self.key, route, {"sealed": sealed}, **acts)
        backend = self.stream(add_key(self.node, "import", "read", "act"), "quiet_login")
        batch = {"room": self.room, "fingerprint": 1, "start": 2, "head": {"time": 1, "title": "a"}}
        message = {"sender": self.ada.name, "time": 1_700_000_000_000_000}
        batch["head"]["time"] = message["time"]
        answers = backend.ask_all(
            {"import_batch": {**batch, "messages": [{**message, "text": "plain"}]}},
            {"import_batch": {**batch, "messages": [{**message, "sealed": sealed}]}},
            {"key_log": {"conversation": self.room}})
        self.assertEqual([x["error"]["code"] for x in answers],
                         ["conflict", "unsupported", "forbidden"])
        self.assertIn("session", backend.ask("act_for", name=self.ada.name))
        self.assertEqual(backend.ask("keys", names=[self.bob.name])["error"]["code"], "forbidden")

    def test_webhooks_feeds_and_the_hook_get_a_mark_in_place_of_the_body(self) -> None:
        self.seal()
        events = self.hook("--events", "message.*")
        before_send = self.hook("--before-send", "--fail", "closed", "--within", "5000")
        before_send.answer = lambda _: (200, {"allow": True})
        feed = self.feed({"events": ["message.created"]})
        seq = self.write()
        self.does(self.ada.token, f"PATCH conversations/{self.room}/messages/{seq}",
                  {"sealed": self.sealed(self.phone, self.room)})
        told = [events.next_of_type("message.created"), events.next_of_type("message.edited"),
                self.pull(feed)[0]["events"][0]["data"], *(x["data"] for x in before_send.bodies)]
        self.assertEqual([x["sealed"] for x in told], [True] * 5)

    def test_an_export_leaves_sealed_messages_out_and_says_so(self) -> None:
        self.seal()
        self.write()
        key = add_key(self.node, *SCOPES)
        done = self.finish(self.start("export", key=key))
        self.assertRegex(done.stderr, r"left out \d+ sealed message")
        self.assertNotIn(text_of(b"a body"), done.stdout)

    def test_moderators_see_a_reported_text_and_file_also_after_a_recall(self) -> None:
        self.seal()
        secrets = [os.urandom(32) for _ in range(3)]
        key, photo = os.urandom(32), os.urandom(PIECE + 1000)
        cipher = encrypt_file(key, photo)
        file = self.does(self.ada.token, "POST files", cipher)
        named = {"sha256": file["sha256"], "size": file["size"]}
        self.write(body_of(secrets[0], '(text = "private")'))
        seqs = [self.write(body_of(secrets[1], '(text = "a threat")')),
                self.write(body_of(secrets[2], f"""(file = (name = "a.png", size = {file["size"]},
                    hash = 0x"{file["sha256"]}", key = 0x"{key.hex()}"))"""), files=[named])]
        url = self.history(self.bob.token, self.room)[-1]["sealed"]["files"][0]["url"]
        self.assertEqual(self.node.ask("GET", url).bytes, cipher)

        bob = self.stream(self.bob.token)

        def report(*given: bytes) -> Any:
            return bob.ask("report", conversation=self.room, seqs=seqs, reason="threat", secrets=[
                {"seq": seq, "secret": text_of(x)} for seq, x in zip(seqs, given)])
        self.assertEqual(report(secrets[0])["error"]["code"], "forbidden")
        self.assertEqual(report(*secrets[1:]), {"done": {}})
        for seq in seqs:
            self.does(self.ada.token, f"DELETE conversations/{self.room}/messages/{seq}")

        case = f"{self.room}-{seqs[0]}"
        evidence = self.node.ctl("report", "show", case)["evidence"]
        self.assertEqual([(x["sealed"], x.get("text"), x.get("file")) for x in evidence[-3:]],
                         [("unopened", None, None), ("opened", "a threat", None),
                          ("opened", None, "a.png")], json.dumps(evidence))
        self.node.ctl("report", "file", case, file["sha256"], str(self.folder / "a.png"))
        self.assertEqual((self.folder / "a.png").read_bytes(), photo)

    def test_bytes_that_are_too_many_or_no_base64_are_refused_with_their_field(self) -> None:
        self.seal()
        for fields, words in (({"commit": "no base64!"}, "'commit' must be bytes in base64"),
                              ({"welcome": text_of(bytes(116 * 1024 + 1))}, "118784"),
                              ({"copies": [{"user_id": "0" * 32, "copy": "AAAA"}]}, "80 bytes")):
            self.assertIn(words, self.commit(self.phone, self.room, **fields)["error"]["text"])
        self.assertIn("done", self.commit(self.phone, self.room, welcome=text_of(bytes(116 << 10))))

    def test_a_temporary_device_has_no_keys(self) -> None:
        made = self.does(self.key, f"POST users/{self.bob.id}/sessions", {"temporary": True})
        key = text_of(bytes(32))
        said = self.stream(f"{made['name']}~{made['token']}").ask(
            "set_keys", identity=key, key=key, package=key)
        self.assertEqual(said["error"]["code"], "forbidden")


class InCluster(ClusterApp, Devices):
    options = ("--sealed",)

    def test_keys_are_read_at_any_node_as_soon_as_they_are_published(self) -> None:
        asker = self.stream(self.user().token)
        self.node = self.nodes[1]
        for _ in range(10):
            user = self.user()
            self.device(user)
            found = asker.ask("keys", names=[user.name], packages=True)["keys"]["users"]
            self.assertEqual([len(x["packages"]) for x in found], [1])


if __name__ == "__main__":
    unittest.main()
