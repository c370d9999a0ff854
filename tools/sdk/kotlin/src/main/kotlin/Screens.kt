package parley.chat

import kotlinx.coroutines.CoroutineStart.UNDISPATCHED
import kotlinx.coroutines.channels.SendChannel
import kotlinx.coroutines.coroutineScope
import kotlinx.coroutines.flow.Flow
import kotlinx.coroutines.flow.channelFlow
import kotlinx.coroutines.flow.conflate
import kotlinx.coroutines.flow.distinctUntilChanged
import kotlinx.coroutines.launch
import kotlinx.coroutines.yield
import parley.chat.model.Conversation
import parley.chat.model.Message

/** Turns the cache into the flows of a [Chat]. */
internal class Screens(
    private val session: Session,
    private val tasks: Tasks,
    private val cache: Cache,
    marks: ReadMarks,
) {
    private val shownList = ShownList(session, cache, marks.waiting)
    var isCaching = false
        private set
    val conversations: Flow<List<Conversation>> = follow { show { listed(emptyMap()) } }
    val list: Flow<List<ListRow>> = follow { show { listed(cache.pending())?.map(shownList::named) } }

    fun liveList(filter: ListFilter): LiveList {
        startCache()
        return LiveList(session, tasks) {
            listed(cache.pending(), filter)?.let {
                ListState(it.map(shownList::named), totalsOf(it, session.latestTime()), isLoaded = true)
            }
        }
    }

    fun view(id: String, last: Int): Flow<List<Message>> = follow {
        val conversation = cache.of(id)
        val pager = Pager(session, conversation, last, null)
        var hasBegun = false
        cache.watch(conversation, pager, null) {
            show {
                pager.fill()
                val shown = pager.timeline.shown().takeLast(last).map { it.mapLinks(session.links::sign) }
                val isReady = if (session.isUnreachable) {
                    shown.isNotEmpty()
                } else {
                    cache.list.isCurrent &&
                        pager.isCurrent
                }
                hasBegun = hasBegun || isReady
                shown.takeIf { hasBegun }
            }
        }
    }

    fun can(id: String?): Flow<List<String>> = follow {
        val permissions = Permissions(session, cache.rows, id)
        show(permissions) { permissions.can.takeIf { !permissions.isStale || session.online == null } }
    }

    fun growing(id: String): Flow<List<GrowingText>> = follow {
        val reader = GrowingReader(session, id)
        show(reader, reader::items)
    }

    /** A chat without a stored cache pays for none until it shows something. */
    fun startCache() = tasks.spawn {
        if (isCaching) return@spawn
        isCaching = true
        val parts = listOf(cache.list, cache, cache.people, cache.profileCheck, cache.watchedRooms)
        for (part in parts) launch(start = UNDISPATCHED) { part.follow() }
        launch { cache.keepSaving() }
        cache.keepExpiring()
    }

    /** Lets windows and lists show one last state. */
    suspend fun empty() {
        session.isUnreachable = true
        cache.drop()
        yield()
    }

    private fun listed(pending: Map<String, List<Entry>>, filter: ListFilter = ListFilter()) =
        if (cache.list.isKnown || session.isUnreachable) shownList.items(pending, filter) else null

    /** The flow completes when the chat ends. */
    private fun <T> follow(run: suspend SendChannel<T>.() -> Unit): Flow<T> = channelFlow {
        startCache()
        orNull { tasks.call { run(channel) } }
    }.conflate().distinctUntilChanged()

    /** Sends each value that is not null. */
    private suspend fun <T> SendChannel<T>.show(present: () -> T?) {
        session.keepShowing { present()?.let(::trySend) }
    }

    private suspend fun <T> SendChannel<T>.show(part: Live, present: () -> T?) = coroutineScope {
        launch(start = UNDISPATCHED) { part.follow() }
        show(present)
    }
}
