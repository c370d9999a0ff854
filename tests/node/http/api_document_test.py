#!/usr/bin/env python3
"""The committed OpenAPI document agrees with the sources, and the checks against it can fail."""
import json
import re
import unittest

import jsonschema

from api_document import (EVENT_TYPES, ROOT, SCHEMAS, check, check_answer, check_frame,
                          check_request)

SAMPLES = ROOT / "tests/schema/recorded/json.jsonl"
FRAMES = {"client": "ClientFrame", "server": "ServerFrame"}


class DocumentTest(unittest.TestCase):
    def test_every_type_is_a_json_schema(self) -> None:
        jsonschema.Draft202012Validator.check_schema({"$defs": SCHEMAS})

    def test_the_event_types_are_those_of_the_engine(self) -> None:
        header = (ROOT / "schema/event_type.hpp").read_text(encoding="utf-8")
        names = header.partition("event_names{")[2].partition("}")[0]
        self.assertEqual(EVENT_TYPES, set(re.findall(r'"(.+?)"', names)))


class SamplesTest(unittest.TestCase):
    def setUp(self) -> None:
        self.samples = [json.loads(x) for x in SAMPLES.read_text(encoding="utf-8").splitlines()]

    def test_every_sample_fits_its_frame(self) -> None:
        for line, sample in enumerate(self.samples, 1):
            with self.subTest(line=line):
                check_frame(FRAMES[sample["from"]], sample["json"])

    def test_every_member_of_a_frame_has_a_sample(self) -> None:
        for side, frame in FRAMES.items():
            seen = {member for x in self.samples if x["from"] == side for member in x["json"]}
            with self.subTest(frame):
                self.assertEqual(SCHEMAS[frame]["properties"].keys() - seen - {"id"}, set())


class ChecksTest(unittest.TestCase):
    def test_an_event_must_fit_the_alternative_of_its_type(self) -> None:
        event = {"id": "1", "time": 1, "type": "user.deleted", "data": {"user": "ada"}}
        check("WebhookEvent", event)
        for change, words in (({"type": "user.born"}, "is not one of"),
                              ({"type": "user.locked"}, "'until' is a required"),
                              ({"data": {"user": "ada", "age": 36}}, "'age' was unexpected"),
                              ({"data": {"user": 1}}, "is not of type 'string'")):
            with self.subTest(words), self.assertRaisesRegex(AssertionError, words):
                check("WebhookEvent", event | change)

    def test_a_frame_has_one_member(self) -> None:
        with self.assertRaisesRegex(AssertionError, "has the members"):
            check_frame("ServerFrame", {"id": 1})

    def test_an_answer_must_be_declared(self) -> None:
        way = b'{"nodes": []}'
        check_answer("GET", "/v1/route?user=ada", 200, "application/json", way)
        for path, status, media_type, body, words in (
                ("/v1/route", 201, "application/json", way, "is not declared"),
                ("/v1/route", 200, "text/plain", way, "has the type"),
                ("/v1/route", 200, "application/json", b"{}", "'nodes' is a required"),
                ("/docs/api", 304, "", b"text", "has a body"),
                ("/nowhere", 200, "application/json", way, "is not declared"),
                ("/nowhere", 404, "application/problem+json", b"{}", "is a required")):
            with self.subTest(words), self.assertRaisesRegex(AssertionError, words):
                check_answer("GET", path, status, media_type, body)

    def test_a_request_must_be_declared(self) -> None:
        path = "/v1/conversations/@bob/messages"
        check_request("GET", f"{path}?limit=2", None)
        for method, query, body, words in (("GET", "?colour=red", None, "parameter colour"),
                                           ("GET", "?limit=many", None, "limit=many"),
                                           ("GET", "", {"limit": 2}, "has a body"),
                                           ("POST", "", {"txt": "hi"}, "'txt' was unexpected")):
            with self.subTest(words), self.assertRaisesRegex(AssertionError, words):
                check_request(method, path + query, body)


if __name__ == "__main__":
    unittest.main()
