"""A reference model of the conversation list. It recounts everything from visible history."""
from collections.abc import Callable
from dataclasses import dataclass, field
from typing import Any

Row = dict[str, Any]
PREVIEW = ("type", "seq", "sender", "time", "text", "mentions", "edited", "expires", "thread")
CONTENT = ("type", "text", "mentions", "edited", "reactions")
SETTINGS = ("kind", "title", "tags", "first_seq", "last_seq", "pinned", "muted_until", "hidden")
COUNTED = ("head", "active", "sort_time", "unread", "mentions", "kept_from")


def only(value: Any, names: tuple[str, ...]) -> Row:
    """Leaves out empty fields too, as the node may."""
    return {x: value[x] for x in names if value.get(x)}


def stated(row: Row) -> Row:
    """The part of a node's row that must equal the model's."""
    preview = only(row.get("preview", {}), (*PREVIEW, "reactions"))
    return only({**row, "preview": preview, "tags": sorted(row.get("tags", []))},
                (*SETTINGS, *COUNTED, "preview"))


@dataclass
class History:
    records: list[Any]
    kept_from: int


@dataclass
class Entry:
    """One conversation of one user."""

    user: str
    conversation: str
    kind: str
    title: str
    load: Callable[[], History]
    tags: list[str] = field(default_factory=list)
    first_seq: int = 1
    last_seq: int = 0
    left_at: int = 0  # The time at which the list learned of it.
    sort_time: int = 0  # Of the last message of the timeline, even a deleted one, or of joining.
    read: int = 0
    pinned: bool = False
    muted_until: int | str = 0
    hidden: bool = False
    hidden_seqs: set[int] = field(default_factory=set)
    loaded: History | None = None  # Reading it for each comparison would keep all rooms awake.
    last: Any = None  # Retention may delete all that a former member could see.

    def history(self) -> History:
        if self.loaded is None:
            self.loaded = self.load()
            self.last = self.loaded.records[-1] if self.loaded.records else self.last
            shown = self.hidden_seqs & {x["seq"] for x in self.messages()}
            assert not shown, f"the history of {self.conversation} has the hidden {shown}"
        return self.loaded

    def head(self) -> int:
        self.history()
        return self.last["seq"]

    def active(self) -> int:
        self.history()
        return max(self.last["time"], self.left_at)

    def messages(self) -> list[Any]:
        return [x for x in self.history().records if x["type"] == "message"]

    def contents(self) -> dict[int, Row]:
        return {x["seq"]: only(x, CONTENT) for x in self.messages()}

    def timeline(self) -> list[Any]:
        return [x for x in self.messages() if not x.get("apart")]

    def unread(self) -> list[Any]:
        if self.last_seq:
            return []
        return [x for x in self.timeline() if x["seq"] > self.read and x["sender"] != self.user]

    def allowed_reads(self) -> range:
        """`read` may pass records that do not count, and lie anywhere among deleted ones."""
        lowest = 0 if self.read < self.history().kept_from else self.read
        return range(lowest, min((x["seq"] for x in self.unread()), default=self.head() + 1))

    def mark_read(self, seq: int) -> None:
        self.read = max(self.read, min(seq, self.head()))

    def wrote(self, seq: int, unseen_from: int) -> None:
        self.mark_read(unseen_from - 1 if 0 < unseen_from < seq else seq)

    def joined(self, seq: int) -> None:
        self.first_seq, self.last_seq, self.read, self.hidden = seq, 0, seq - 1, False
        self.sort_time = self.last["time"]

    def left(self, seq: int) -> None:
        self.last_seq, self.hidden = seq, False

    def row(self) -> Row:
        unread, timeline = self.unread(), self.timeline()
        return stated({
            **vars(self), "head": self.head(), "active": self.active(), "unread": len(unread),
            "mentions": sum(self.user in x.get("mentions", []) for x in unread),
            "kept_from": self.history().kept_from,
            "preview": only(timeline[-1], PREVIEW) if timeline else {}})

    def may_rest(self) -> bool:
        return not (self.pinned or self.last_seq or "mentions" in self.row()
                    or self.muted_until not in (0, "forever"))


def passes(row: Row, query: Row) -> bool:
    tags = {query.get("tag", ""), *query.get("tags", "").split(",")} - {""}
    return (tags <= set(row.get("tags", []))
            and all(x in row["title"].lower() for x in query.get("title", "").lower().split())
            and ("unread" not in query or "unread" in row)
            and ("current" not in query or "last_seq" not in row))


def expected_list(entries: list[Entry], query: Row) -> tuple[list[Entry], Row]:
    """Returns the entries of all pages in their order, and the totals."""
    which = query.get("which", "shown")
    passing = [x for x in entries if passes(x.row(), query)]
    if which == "all":
        listed = sorted(passing, key=lambda x: x.conversation)
    else:
        time = Entry.active if query.get("by_sort_time") == "false" else lambda x: x.sort_time
        listed = sorted((x for x in passing if x.hidden == (which == "hidden")),
                        key=lambda x: (x.pinned, time(x)), reverse=True)
    totals = {"total": len(listed)}
    if which == "shown":  # docs/build/receipts.md promises these only here.
        totals |= {"unread": sum(len(x.unread()) for x in listed if not x.muted_until),
                   "muted_unread": sum(len(x.unread()) for x in listed if x.muted_until),
                   "mentions": sum(x.row().get("mentions", 0) for x in listed)}
    return listed, totals


class Copy:
    """A client's cache. It reads again only the messages that a changed row names."""

    def __init__(self) -> None:
        self.cursor = ""
        self.rows: dict[str, Row] = {}
        self.contents: dict[str, dict[int, Row]] = {}

    def apply(self, row: Row, contents: dict[int, Row]) -> None:
        conversation = row["conversation"]
        before = self.rows.get(conversation)
        if before and not before["last_seq"] and ("revised_seqs" in row or not row.get("revised")):
            named = row.get("revised_seqs", [])
            kept = {seq: x for seq, x in self.contents[conversation].items()
                    if seq not in named and seq >= row.get("kept_from", 0)}
            contents = kept | {seq: x for seq, x in contents.items()
                               if seq in named or seq > before["head"]}
        self.rows[conversation], self.contents[conversation] = row, contents
