"""Encodes the pieces of a streamed text for the body of an HTTP request."""

import codecs
from collections.abc import AsyncIterable, AsyncIterator, Iterable, Iterator


class _Encoder:
    """Joins a surrogate pair that spans two pieces, and replaces lone surrogates."""

    def __init__(self) -> None:
        self._utf16 = codecs.getincrementaldecoder("utf-16-le")("replace")

    def encode(self, piece: str | bytes) -> bytes:
        if isinstance(piece, str):
            return self._utf16.decode(piece.encode("utf-16-le", "surrogatepass")).encode()
        return self.flush() + piece

    def flush(self) -> bytes:
        return self._utf16.decode(b"", final=True).encode()


def encoded(content: str | bytes | Iterable[str | bytes]) -> str | bytes | Iterator[bytes]:
    """A whole text stays whole, so that its request can be repeated."""
    def chunks(pieces: Iterable[str | bytes]) -> Iterator[bytes]:
        encoder = _Encoder()
        yield from filter(None, map(encoder.encode, pieces))
        if rest := encoder.flush():
            yield rest
    return content if isinstance(content, str | bytes) else chunks(content)


def async_encoded(
        content: str | bytes | AsyncIterable[str | bytes]) -> str | bytes | AsyncIterator[bytes]:
    """The same as `encoded`, for asyncio."""
    async def chunks(pieces: AsyncIterable[str | bytes]) -> AsyncIterator[bytes]:
        encoder = _Encoder()
        async for piece in pieces:
            if chunk := encoder.encode(piece):
                yield chunk
        if rest := encoder.flush():
            yield rest
    return content if isinstance(content, str | bytes) else chunks(content)
