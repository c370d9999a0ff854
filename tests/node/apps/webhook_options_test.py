#!/usr/bin/env python3
"""The options of parleyctl for feeds, tags and the extras of events."""
import subprocess
import unittest
from typing import Any

from app_backend import App


class Options(App):
    def filters(self, hook: Any) -> dict[str, Any]:
        return {name: hook[name] for name in ("pull", "tags", "with") if hook.get(name)}

    def misused(self, *words: str) -> str:
        with self.assertRaises(subprocess.CalledProcessError) as failure:
            self.node.ctl(*words)
        self.assertEqual(failure.exception.returncode, 2)
        return failure.exception.stderr

    def test_a_feed_has_tags_and_extras_until_they_are_changed(self) -> None:
        made = self.node.ctl("webhook", "add", "--pull", "--tag", "sale", "--tag", "a,b",
                             "--with", "people,room")
        self.assertEqual(self.filters(made),
                         {"pull": True, "tags": ["sale", "a,b"], "with": ["people", "room"]})
        change = ("webhook", "change", str(made["id"]))
        self.assertEqual(self.filters(self.node.ctl(*change, "--tag", "all")),
                         {"pull": True, "with": ["people", "room"]})
        self.assertEqual(self.filters(self.node.ctl(*change, "--with", "none")), {"pull": True})

    def test_a_new_webhook_has_a_url_or_is_pulled(self) -> None:
        self.assertIn("URL or --pull is required", self.misused("webhook", "add"))
        self.assertIn("excludes", self.misused("webhook", "add", "https://example.org", "--pull"))
        self.misused("webhook", "change", "1", "--pull")
        self.assertIn("people", self.misused("webhook", "add", "--pull", "--with", "rooms"))


if __name__ == "__main__":
    unittest.main()
