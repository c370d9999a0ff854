package parley.chat

/** The base of all errors. [code] is one of [parley.chat.model.ErrorCode], or the library's own. */
sealed class ParleyException(
    val code: String,
    val text: String,
    /** The same request may succeed after [retryAfterMs]. */
    val isRetryable: Boolean = false,
    val retryAfterMs: Long = 0,
    cause: Throwable? = null,
) : RuntimeException("$code: $text", cause)

/** The request was refused. */
class RefusedException(
    code: String,
    text: String,
    isRetryable: Boolean = false,
    retryAfterMs: Long = 0,
    /** A reader has stopped the growing message. */
    val isStopped: Boolean = false,
) : ParleyException(code, text, isRetryable, retryAfterMs)

/** No usable answer came. The request may or may not have been carried out. */
class NetworkException(
    text: String,
    cause: Throwable? = null,
    code: String = "retry",
    isRetryable: Boolean = true,
    retryAfterMs: Long = 0,
) : ParleyException(code, text, isRetryable, retryAfterMs, cause)

/** The chat has ended, for the reason in [code]. The next chat on its store sends the outbox. */
class ClosedException(code: String, text: String, cause: Throwable? = null) : ParleyException(code, text, cause = cause)

/** The store is full, damaged or in use. */
class StoreException(text: String, cause: Throwable? = null) : ParleyException("store_failed", text, cause = cause)
