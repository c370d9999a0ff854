"""Decides whether and when a failed download is tried again. It reads no clock."""

import email.utils
from dataclasses import dataclass

# A host that has throttled all requests for so many seconds gets no further retries.
THROTTLING_BUDGET = 300
_TRIES = 3  # For failures other than throttling, which may concern only one file.
_FIRST_PAUSE = 0.25
_LONGEST_PAUSE = 30
_JITTER = 0.2


def retry_after(header: str, wall_time: float) -> float:
    """Returns the seconds that a Retry-After asks for, or 0 if it is malformed."""
    if header.isascii() and header.isdigit():
        return float(header)
    try:
        return max(email.utils.parsedate_to_datetime(header).timestamp() - wall_time, 0)
    except (ValueError, OverflowError):
        return 0


def _pause(failures: int, asked: float, chance: float) -> float:
    scheduled = min(_FIRST_PAUSE * (1 << min(failures - 1, 10)), _LONGEST_PAUSE)
    return max(scheduled, asked) * (1 + _JITTER * chance)


def pause_after_failure(failures: int, chance: float) -> float | None:
    """Returns None to give up. `chance` is a random number from 0 to 1."""
    return _pause(failures, 0, chance) if failures < _TRIES else None


@dataclass(slots=True)
class Throttling:
    """The responses 429 and 503 of one host, since it last led to a file or an error."""

    since: float
    count: int = 0
    closed_until: float = 0
    """The end of a Retry-After that was too long to wait for."""

    def pause(self, now: float, asked: float, chance: float) -> float | None:
        """Counts a response. Returns None to give up."""
        self.count += 1
        pause = _pause(self.count, asked, chance)
        if now + pause - self.since <= THROTTLING_BUDGET:
            return pause
        self.closed_until = now + asked
        return None
