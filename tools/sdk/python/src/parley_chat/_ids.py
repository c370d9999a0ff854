"""The ids that follow from names (docs/build/clients.md, "Ids")."""

import hashlib


def conversation_id(user: str, to: str) -> str:
    """`to` is the id of a conversation, or "@bob" for the user's chat with bob."""
    if not to.startswith("@"):
        return to.lower()
    both = sorted(_hash(b"user:" + name.encode().lower()) for name in (user, to[1:]))
    return _hash(b"direct:" + b"".join(both)).hex()


def _hash(data: bytes) -> bytes:
    return hashlib.blake2b(data, digest_size=16).digest()
