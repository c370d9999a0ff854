"""The errors of the library."""


class ParleyError(Exception):
    """The base of all errors. `code` is one of docs/reference/errors.md, or the library's own."""

    def __init__(self, code: str, text: str, *, retryable: bool = False,
                 retry_after: float = 0, stopped: bool = False) -> None:
        super().__init__(code, text)
        self.code = code
        self.text = text
        self.retryable = retryable
        """The same request may succeed after `retry_after` seconds."""
        self.retry_after = retry_after
        self.stopped = stopped
        """A reader has stopped the growing message."""

    def __str__(self) -> str:
        return f"{self.code}: {self.text}"


class RefusedError(ParleyError):
    """The request was refused."""


class NetworkError(ParleyError):
    """No usable answer came. The request may or may not have been carried out."""


class ClosedError(ParleyError):
    """The chat has ended, for the reason in `code`. The next chat on its store sends the outbox."""


class StoreError(ParleyError):
    """The store is full, damaged or in use. The code is `store_failed`."""


class SignatureError(ParleyError):
    """A webhook's request is forged, changed or too old. The code is `bad_signature`."""


def interrupted(cause: object) -> NetworkError:
    return NetworkError("retry", str(cause) or type(cause).__name__, retryable=True)
