package parley.chat

import kotlin.random.Random

// The numbers of the library. Times are milliseconds.

internal const val MAX_SILENCE = 30_000L
internal const val PING_TIMEOUT = 15_000L
internal const val PING_TIMEOUT_ON_WAKE = 3000L
internal const val LOGOUT_TIMEOUT = 5000L
internal const val MAX_REQUEST_BYTES = 192 shl 10 // A node closes the connection at a larger one.
internal const val MAX_FIELD_DEPTH = 14 // The node's refusal of deeper JSON does not name the request.
internal const val PAGE_CREDIT = 65 shl 10 // A request for a page, with the room for its answer.
internal const val MAX_UNREAD_FRAMES = 256

internal const val HTTP_TIMEOUT = 60_000L // A pull may wait for 30 seconds.
internal const val HTTP_ATTEMPTS = 6

internal const val MAX_IN_FLIGHT = 64
internal const val MAX_OUTBOX = 10_000
internal const val LONGEST_WAIT = 60_000L // Slow mode may ask for hours, and a message holds up all behind it.
internal const val SHORTEST_WAIT = 50L
internal const val LATE_ARRIVAL = 15_000L // A request of a closed connection may be carried out this much later.
internal const val CLOCK_SKEW = 60_000L // The clocks of two nodes may differ by this much.

internal const val MAX_CURSORS = 192 // So many fit into a login.
internal const val MAX_BUFFERED = 1024 // Further messages wait in the node's history.
internal const val PAGE = 256
internal const val SMALL_PAGE = 8 // The size of a page while the buffer is full.
internal const val GAP_TIMEOUT = 1000L
internal const val EXPIRY_TICK = 1000L // Timers stop while the machine sleeps, so expiry is checked this often.
internal const val REFRESH_PAUSE = 200L // A view or a list that stays behind asks the node no more often.
internal const val JOURNAL_SLACK = 256 shl 10 // Bytes by which a journal may outgrow twice its snapshot.

internal const val MAX_TEXT_BYTES = 16_384
internal const val GROWING_KEEPALIVE = 5000L
internal const val GROWING_FORGOTTEN_AFTER = 10_000L
internal const val GROWING_ASK_AGAIN_AFTER = 1000L

/** Half of the pause is random, because thousands of clients lose their node at once. */
internal fun backoff(failures: Int): Long =
    minOf(5000L, 100L shl minOf(failures, 6)).let { Random.nextLong(it / 2, it) }
