"""After a restore, a seq may name another message (docs/build/clients.md, R14)."""

from collections.abc import Mapping

from ._errors import RefusedError


def names_seq(fields: Mapping[str, object]) -> bool:
    return any(fields.get(x) for x in ("target", "reply_to", "thread", "seq", "seqs"))


def restored() -> RefusedError:
    return RefusedError("restored", "the node was restored, so the seq may name another message")
