package parley.chat

import kotlinx.coroutines.CancellationException
import kotlinx.coroutines.delay
import parley.chat.model.ServerFrame

/** A read that makes no progress is not repeated more often (docs/build/clients.md, R15). */
internal const val MAX_FRUITLESS_READS = 3

/** A part that follows the node: it takes in frames, and asks for what they do not tell. */
internal abstract class Live(protected val session: Session) {
    /** [refresh] has something to ask the node. It is read whenever [Session.changed] fires. */
    abstract val isStale: Boolean

    protected open fun receive(frame: ServerFrame) = Unit

    /** Asks the node for some of what is missing. It is called again after an error. */
    protected abstract suspend fun refresh()

    suspend fun follow(): Nothing {
        val listener: (ServerFrame) -> Unit = { receive(it) }
        var failures = 0
        session.listeners += listener
        try {
            while (true) {
                session.changed.until { session.online != null && isStale }
                try {
                    refresh()
                    failures = 0
                } catch (e: ParleyException) {
                    session.backOff(failures++, e.retryAfterMs)
                }
                session.changed.fire()
            }
        } finally {
            session.listeners -= listener
        }
    }
}

/** Calls [present] after each change. A costly one is followed by a pause, so that it covers several changes. */
internal suspend fun Session.keepShowing(present: () -> Unit): Nothing {
    while (true) {
        val begun = steadyTime()
        present()
        val (cost, next) = steadyTime() - begun to changed.next
        try {
            if (cost > 1) delay(minOf(4 * cost, REFRESH_PAUSE))
        } catch (e: CancellationException) {
            if (next.isCompleted) present() // A logout has emptied the screen.
            throw e
        }
        next.await()
    }
}

/** Says that something must be asked again. A doubt that arises during the request outlasts the answer. */
internal class Doubt(isRaised: Boolean = true) {
    private var count = if (isRaised) 1 else 0
    val isRaised get() = count > 0

    fun raise() {
        ++count
    }

    suspend fun settle(ask: suspend () -> Unit) {
        val asked = count
        ask()
        count -= asked
    }
}
