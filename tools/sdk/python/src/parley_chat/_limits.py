"""The numbers of the library. Times are seconds."""

import random

MAX_SILENCE = 30
PING_TIMEOUT = 15
PING_TIMEOUT_ON_WAKE = 3
LOGOUT_TIMEOUT = 5  # A device without a connection tries to revoke its token for so long.
MAX_REQUEST_BYTES = 192 << 10  # A node closes the connection at a larger one.
MAX_FIELD_DEPTH = 14  # The node's refusal of deeper JSON does not name the request.
PAGE_CREDIT = 65 << 10  # A request for a page, with the room for its answer.

HTTP_TIMEOUT = 60  # A pull may wait for 30.
HTTP_ATTEMPTS = 6

MAX_IN_FLIGHT = 64
MAX_OUTBOX = 10_000
LONGEST_WAIT = 60  # Slow mode may ask for hours, and a message that waits holds up all behind it.
SHORTEST_WAIT = 0.05
LATE_ARRIVAL = 15  # A request of a closed connection may still be carried out this much later.
CLOCK_SKEW = 60  # The clocks of two nodes may differ by this much.

MAX_CURSORS = 192  # So many fit into a login.
MAX_BUFFERED = 1024  # Further messages wait in the node's history.
PAGE = 256
SMALL_PAGE = 8  # The size of a page while the buffer is full.
GAP_TIMEOUT = 1
EXPIRY_TICK = 1  # Timers stop while the machine sleeps, so expiry is checked this often.
REFRESH_PAUSE = 0.2  # A view or a list that stays behind asks the node no more often.

MAX_TEXT_BYTES = 16_384
GROWING_KEEPALIVE = 5
GROWING_FORGOTTEN_AFTER = 10
GROWING_ASK_AGAIN_AFTER = 1


def backoff(failures: int) -> float:
    """Half of the pause is random, because thousands of clients lose their node at once."""
    return min(5, 0.1 * (1 << min(failures, 6))) * random.uniform(0.5, 1)
