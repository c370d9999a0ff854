"""No page takes Parley from a registry, where its names are free for strangers."""
import os
import re
import unittest
from collections.abc import Iterator
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
INSTALLER = r"(?:pip[3x]?|uv|uv tool|poetry|npm|pnpm|yarn|bun|apt|apt-get) (?:install|add|i)"
# A name that goes on with a version or a wildcard is that of a file.
NAME = r"""["']?parley(?:d|ctl|[-_](?:chat|server|mcp|convert))?(?![\w*/-]|\.\w)"""
FROM_A_REGISTRY = re.compile("|".join([
    rf"\b{INSTALLER}(?: [^\s`#&|;]+)*? {NAME}",
    rf"\b(?:npx|uvx|bunx|dlx|docker pull)(?: -y| --yes| --from)? {NAME}",
    r"(?:pypi\.org|npmjs\.com|unpkg\.com|jsdelivr\.net|esm\.sh|ghcr\.io|hub\.docker\.com)\S*parley",
]))


def pages() -> Iterator[Path]:
    yield from ROOT.glob("*.md")
    for top in ("docs", "packaging", "tests", "tools", "web"):
        for folder, folders, files in os.walk(ROOT / top):
            folders[:] = [x for x in folders if x not in ("node_modules", "target")]
            yield from (Path(folder, x) for x in files if x.endswith((".md", ".html")))


class Registries(unittest.TestCase):
    def test_no_page_takes_parley_from_a_registry(self) -> None:
        self.assertEqual([f"{page.relative_to(ROOT)}: {command}" for page in pages()
                          for command in FROM_A_REGISTRY.findall(page.read_text())], [])

    def test_names_are_told_from_files(self) -> None:
        for command in ('pip install pytest "parley-chat[mcp]"', "npm i -D parley-server@1",
                        "npx parleyd --dev", "https://esm.sh/parley-chat"):
            self.assertRegex(command, FROM_A_REGISTRY)
        for command in ("pip install parley_server-*.whl", "npm install ./parley-chat-1.2.0.tgz",
                        "npx --no -- parleyd --dev"):
            self.assertNotRegex(command, FROM_A_REGISTRY)


if __name__ == "__main__":
    unittest.main()
