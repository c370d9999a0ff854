"""Copies the manual into the directory that the site generator reads: stage.py DIRECTORY.

Pages keep their paths from the repository's root, so relative links work in both places. The
pages are those in mkdocs.yml and the decisions. Linked source files are copied as plain text.
"""
import re
import shutil
import sys
from pathlib import Path

HERE = Path(__file__).resolve().parent
ROOT = HERE.parents[1]
DECISIONS = ROOT / "docs/decisions"
# Releases 0.1.0 and 0.2.0 print these paths. The pages only link to the current ones.
REDIRECTS = {ROOT / f"docs/{x}.md" for x in ("cluster", "disk", "operations")}
SERVED_AS_IS = {".json", ".png", ".webp"}
NOT_SEARCHED = "---\nsearch:\n  exclude: true\n---\n"

FENCE = re.compile(r"(?ms)(^```.*?^```)")
CODE = re.compile(r"`[^`]*`")
# Code is matched first, so that a link inside it is skipped.
LINK = re.compile(r"(?m)^    .*|``.*?``|`[^`\n]*`"
                  r"|\[(?P<text>[^][\n]*)\]\((?![a-z]+:)(?P<path>[^)#\s]+)[^)\s]*\)")


def listed_pages() -> set[Path]:
    paths = re.findall(r"(?m) (\S+\.md)$", (HERE / "mkdocs.yml").read_text())
    return {ROOT / x for x in paths}


def to_python_markdown(text: str) -> str:
    """Unlike GitHub, the generator nests lists by four spaces, and needs no \\| in table code."""
    text = re.sub(r"(?m)^  - ", "    - ", text)
    return "\n".join(CODE.sub(lambda code: code[0].replace("\\|", "|"), line)
                     if line.startswith("|") else line for line in text.split("\n"))


class Stage:
    def __init__(self, directory: Path) -> None:
        self.directory = directory
        self.pages = listed_pages() | set(DECISIONS.glob("*.md"))
        self.errors = [f"{x.relative_to(ROOT)} must be listed in tools/manual/mkdocs.yml"
                       for x in set(ROOT.glob("docs/**/*.md")) - self.pages - REDIRECTS]

    def destination(self, source: Path, suffix: str = "") -> Path:
        result = self.directory / f"{source.relative_to(ROOT)}{suffix}"
        result.parent.mkdir(parents=True, exist_ok=True)
        return result

    def add_link_target(self, page: Path, link: re.Match[str]) -> str:
        """Copies the target unless it is a page, and returns the link as the site needs it."""
        if not link["path"] or (target := (page.parent / link["path"]).resolve()) in self.pages:
            return link[0]
        if not target.exists() or not target.is_relative_to(ROOT):
            self.errors.append(f"{page.relative_to(ROOT)}: broken link to {link['path']}")
            return link[0]
        path = str(target.relative_to(ROOT))
        if target.is_dir() or path.startswith("."):  # The site can serve neither.
            return link["text"] if path in link["text"] else f"{link['text']} (`{path}`)"
        suffix = "" if target.suffix in SERVED_AS_IS else ".txt"
        shutil.copyfile(target, self.destination(target, suffix))
        return f"[{link['text']}]({link['path']}{suffix})"

    def add_page(self, page: Path) -> None:
        parts = FENCE.split(page.read_text())
        parts[::2] = [to_python_markdown(LINK.sub(lambda x: self.add_link_target(page, x), prose))
                      for prose in parts[::2]]
        is_history = page.parent == DECISIONS or page.name == "CHANGELOG.md"
        self.destination(page).write_text((NOT_SEARCHED if is_history else "") + "".join(parts))


def main(directory: str) -> None:
    stage = Stage(Path(directory))
    for page in sorted(stage.pages):
        stage.add_page(page)
    if stage.errors:
        sys.exit("\n".join(stage.errors))


if __name__ == "__main__":
    main(*sys.argv[1:])
