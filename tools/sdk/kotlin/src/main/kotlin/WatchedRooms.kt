package parley.chat

import parley.chat.model.ServerFrame
import parley.chat.model.Watching

/** Keeps the watches of rooms, and passes their records to the cache (docs/build/clients.md, "Watched rooms"). */
internal class WatchedRooms(session: Session, private val cache: Cache) : Live(session) {
    private class Watch(var users: Int = 0, var state: WatchState = WatchState())

    private val watches = HashMap<String, Watch>()
    private val due = LinkedHashSet<String>() // The node does not know yet whether these are watched.

    override val isStale get() = due.isNotEmpty()

    operator fun get(id: String) = watches[id]?.state ?: WatchState()

    fun isOnlyWatched(id: String) = watches[id]?.state?.watching?.member == false

    /** Returns null unless the user is a watcher and no member. */
    fun permissionsOf(id: String) = this[id].watching?.takeIf { !it.member }?.can

    fun begin(id: String) {
        val watch = watches.getOrPut(id) { Watch() }
        if (watch.users++ == 0 || watch.state.error != null) due += id
        session.changed.fire()
    }

    fun end(id: String) {
        if (--watches.getValue(id).users > 0) return
        stop(id, null)
        watches -= id
        due += id
        session.changed.fire()
    }

    override fun receive(frame: ServerFrame) {
        if (frame.session != null) {
            due.clear()
            due += watches.keys
        }
        frame.conversation?.run { if (next != null && get(conversation).error != null) due += conversation } // A join.
        frame.watching?.let(::accept)
        frame.watched?.takeIf { isOnlyWatched(it.conversation) }?.let { batch ->
            update(batch.conversation) {
                cache.of(batch.conversation).receiveWatched(batch.messages, after = it.head)
                it.copy(head = maxOf(it.head, batch.messages.lastOrNull()?.seq ?: 0))
            }
        }
        frame.watchGap?.run {
            this@WatchedRooms[conversation].watching?.let { accept(it.copy(head = maxOf(it.head, to))) }
        }
        frame.viewers?.run { update(conversation) { it.copy(viewers = count) } }
        frame.memberChanges?.run { update(conversation) { it.copy(members = total) } }
        frame.watchEnded?.run { stop(conversation, RefusedException(error.code, error.text)) }
    }

    override suspend fun refresh() {
        val id = due.first().also(due::remove)
        try {
            if ("channels" !in session.features) throw RefusedException("unsupported", "the node cannot watch rooms")
            session.request(if (id in watches) "watch" else "unwatch", mapOf("conversation" to id))
        } catch (e: ParleyException) {
            if (!e.isRetryable) return stop(id, e)
            due += id
            throw e
        }
    }

    /** The watch goes on behind its `head`, so history must bring what lies before that. */
    private fun accept(watching: Watching) {
        val id = watching.conversation
        val wasOnlyWatched = isOnlyWatched(id)
        (watches[id] ?: return).state = WatchState(watching)
        if (watching.member) return
        val room = cache.of(id)
        room.watchedAfter = null
        room.reach(watching.head)
        if (!wasOnlyWatched) room.beginWatch()
    }

    private fun update(id: String, change: (Watching) -> Watching) {
        val watch = watches[id] ?: return
        watch.state.watching?.let { watch.state = WatchState(change(it)) }
    }

    /** A non-member forgets the messages, because nothing would tell of their recall any more. */
    private fun stop(id: String, error: ParleyException?) {
        if (isOnlyWatched(id)) if (cache.list[id] == null) cache.remove(id) else cache.of(id).reset()
        watches[id]?.state = WatchState(error = error)
    }
}
