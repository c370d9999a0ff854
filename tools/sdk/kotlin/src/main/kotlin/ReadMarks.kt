package parley.chat

import kotlinx.coroutines.CompletableDeferred
import kotlinx.coroutines.Deferred
import kotlinx.serialization.builtins.serializer
import parley.chat.model.ServerFrame

/** The part of the outbox that passes all else: the highest read mark of each conversation. */
internal class ReadMarks(session: Session, private val rows: Rows) : Live(session) {
    val waiting = LinkedHashMap(rows.load(READ, Long.serializer()))
    private val outcomes = HashMap<String, CompletableDeferred<Unit>>()

    override val isStale get() = waiting.isNotEmpty()

    /** The mark is durable after the next commit. */
    fun add(id: String, seq: Long): Deferred<Unit> {
        waiting[id] = maxOf(waiting[id] ?: 0, seq).also { rows.put(READ + id, Long.serializer(), it) }
        session.changed.fire()
        return outcomes.getOrPut(id) { CompletableDeferred() }
    }

    fun abandon(error: ParleyException) = outcomes.values.forEach { it.completeExceptionally(error) }

    /** After a restore a seq may be that of a message which the user has not seen. */
    override fun receive(frame: ServerFrame) {
        if (!session.isReset(frame)) return
        abandon(RefusedException("cancelled", "the node was restored from a backup"))
        outcomes.clear()
        waiting.clear()
        rows.clear(READ)
    }

    override suspend fun refresh() {
        val (id, seq) = waiting.entries.first()
        waiting -= id // Its next turn is the last.
        waiting[id] = seq
        try {
            session.request("read", mapOf("conversation" to id, "seq" to seq, "compact" to session.compact))
        } catch (e: RefusedException) {
            if (e.isRetryable) throw e else outcomes.remove(id)?.completeExceptionally(e)
        }
        if (waiting[id] != seq) return
        waiting -= id
        rows.delete(READ + id)
        outcomes.remove(id)?.complete(Unit)
    }
}
