package parley.chat

import kotlin.random.Random

/** Half of the pause is random, because thousands of clients lose their node at once. */
internal fun backoff(failures: Int): Long =
    minOf(5000L, 100L shl minOf(failures, 6)).let { Random.nextLong(it / 2, it) }
