package parley.chat

import kotlinx.coroutines.CoroutineStart
import kotlinx.coroutines.coroutineScope
import kotlinx.coroutines.flow.Flow
import kotlinx.coroutines.flow.MutableStateFlow
import kotlinx.coroutines.flow.StateFlow
import kotlinx.coroutines.flow.asStateFlow
import kotlinx.coroutines.flow.distinctUntilChanged
import kotlinx.coroutines.flow.transformWhile
import kotlinx.coroutines.flow.update
import kotlinx.coroutines.launch
import parley.chat.model.Message
import java.io.Closeable
import java.util.concurrent.CompletableFuture

/**
 * A part of a conversation or of a thread, for one screen (docs/build/clients.md, "Paginated views").
 *
 * The calls that page return when [states] has the page. Without a connection they return with what the cache has,
 * and the rest follows later.
 */
class Window internal constructor(
    private val session: Session,
    private val tasks: Tasks,
    private val cache: Cache,
    private val sealed: SealedConversations,
    private val id: String,
    pageSize: Int,
    private val thread: Long?,
    at: Long?,
) : Closeable {
    private data class Shown(val state: WindowState? = null, val isOpen: Boolean = true)

    // Only the chat's coroutines may touch the cache.
    private val conversation by lazy { cache.of(id) }
    private val pager by lazy { Pager(session, conversation, pageSize, thread) }
    private val permissions = Permissions(session, cache.rows, id)
    private val members = Members(session, cache.rows, id)
    private val shown = MutableStateFlow(Shown())
    private val current = MutableStateFlow(WindowState(isAtStart = false, isLoading = true))
    private val job = tasks.launch { follow(at) }.apply {
        invokeOnCompletion { shown.update { it.copy(isOpen = false) } }
    }

    /** It is empty and loading until the window has read the cache, and keeps its last value when the window ends. */
    val state: StateFlow<WindowState> = current.asStateFlow()

    /** Begins with the present state, and completes when the window or its chat ends. */
    val states: Flow<WindowState> = shown.transformWhile { (state, isOpen) ->
        if (state != null) emit(state)
        isOpen
    }.distinctUntilChanged()

    @JvmSynthetic
    suspend fun older() = move { older() }

    @JvmSynthetic
    suspend fun newer() = move { newer() }

    /** Moves to a message, or without one to the end. */
    @JvmSynthetic
    suspend fun jump(seq: Long? = null) {
        requireSeq("seq", seq)
        move { jump(seq) }
    }

    override fun close() = job.cancel()

    fun olderAsync(): CompletableFuture<Unit> = eagerly { older() }

    fun newerAsync(): CompletableFuture<Unit> = eagerly { newer() }

    @JvmOverloads
    fun jumpAsync(seq: Long? = null): CompletableFuture<Unit> = eagerly { jump(seq) }

    private suspend fun move(how: Pager.() -> Unit): Unit = tasks.call {
        if (!job.isActive) return@call
        pager.how()
        session.changed.fire()
        session.changed.until { !job.isActive || !publish().isLoading || session.online == null }
    }

    private suspend fun follow(at: Long?): Unit = cache.watch(conversation, pager, at) {
        coroutineScope {
            for (part in listOf(permissions, members)) launch(start = CoroutineStart.UNDISPATCHED) { part.follow() }
            session.keepShowing { publish() }
        }
    }

    private fun publish(): WindowState {
        pager.fill()
        val live = conversation.live.filter { thread == null && pager.isAtEnd && !session.hasPassed(it.expiry) }
        val stored = (pager.timeline.shown() + live).sortedBy { it.time }.map { it.mapLinks(session.links::sign) }
        val rows =
            rowsOf(stored.map(conversation.own::rowOf), conversation.own.pending(), session.me.user, ::isAppended)
        val pins = conversation.pins.records.values.map { it.mapLinks(session.links::sign) }
        val typing = members.typing()
        val people = cache.people.show(id, rows.map { it.message } + pins, typing)
        val state = WindowState(
            rows.map {
                val x = it.message
                it.copy(name = people[x.sender]?.shownName, receipt = members.receiptOf(x), reacted = x.reacted)
            },
            pager.timeline.isAtStart, pager.isAtEnd, pager.isLoading && !session.isUnreachable,
            pins, typing, people, cache.watchedRooms.permissionsOf(id) ?: permissions.can, id in sealed,
        )
        current.value = state
        shown.update { it.copy(state = state) }
        return state
    }

    private fun isAppended(draft: Message) = pager.isAtEnd &&
        if (thread != null) draft.threadRoot == thread else !(draft.mayBeApart && members.keepsThreadsApart)
}
