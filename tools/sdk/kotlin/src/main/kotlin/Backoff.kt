package parley.chat

import kotlin.random.Random

private const val LONGEST_BACKOFF = 5000L
private const val LONGEST_BACKOFF_AWAY = 300_000L

/** Half of the pause is random, because thousands of clients lose their node at once. */
internal fun backoff(failures: Int, isAway: Boolean = false): Long {
    val longest = minOf(if (isAway) LONGEST_BACKOFF_AWAY else LONGEST_BACKOFF, 100L shl minOf(failures, 20))
    return Random.nextLong(longest / 2, longest)
}
