package parley.chat

import kotlinx.coroutines.delay
import parley.chat.model.ServerFrame

/** A list that follows the node: a view, the conversations, or growing texts. */
internal abstract class Live<T>(protected val session: Session) {
    /** [refresh] has something to ask the node. */
    protected var isStale = true

    /** Returns the present content, and erases what has had its time. */
    protected abstract fun items(): List<T>

    protected abstract fun receive(frame: ServerFrame)

    /** Asks the node for what is missing. It is called again after an error. */
    protected abstract suspend fun refresh()

    /** Shows the content whenever it may have changed. */
    suspend fun follow(show: (List<T>) -> Unit): Nothing {
        val woken = Signal()
        var isLoaded = false
        val listener = { frame: ServerFrame ->
            receive(frame)
            if (isLoaded) show(items())
            if (isStale) woken.fire()
        }
        session.listeners += listener
        try {
            while (true) {
                if (isStale && session.online != null) isLoaded = tryRefresh() || isLoaded
                if (isLoaded) show(items())
                if (isStale && session.online != null) delay(REFRESH_PAUSE) else woken.await(EXPIRY_TICK)
            }
        } finally {
            session.listeners -= listener
        }
    }

    private suspend fun tryRefresh(): Boolean = try {
        isStale = false
        refresh()
        true
    } catch (e: ParleyException) {
        isStale = true
        delay(e.retryAfterMs)
        false
    }
}
