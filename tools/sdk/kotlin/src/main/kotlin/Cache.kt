package parley.chat

import kotlinx.coroutines.coroutineScope
import kotlinx.coroutines.delay
import kotlinx.coroutines.launch
import parley.chat.model.Conversation
import parley.chat.model.ServerFrame

/**
 * Keeps the list, the profiles and the ends of all conversations (docs/build/clients.md, "The cache").
 *
 * Without [preloads] it reads no history of conversations in which nothing happens.
 */
internal class Cache(
    session: Session,
    val rows: Rows,
    private val outbox: Outbox,
    private val maxSize: Long,
    private val preloads: Boolean,
) : Live(session) {
    val people = People(session, rows)
    val list = ConversationList(session, rows, this, outbox::writesToTimeline)
    private val unsaved = HashSet<CachedConversation>()
    private val all = rows.load(CACHED_EXTENT, Extent.serializer()).mapValuesTo(HashMap()) { make(it.key, it.value) }

    /** Pruning makes room for a while. */
    private val isCrowded get() = rows.cachedSize > maxSize / 5 * 4
    private val tellsChanges get() = "changes" in session.features

    init {
        rows.beforeCommit = ::save
        session.onLoggedOut = ::drop
        outbox.onUnchanged = { all[it.conversation]?.receiveUnchanged(it) }
    }

    fun of(id: String) = all.getOrPut(id) { make(id, Extent()) }

    /** Returns the last own message of each conversation that is on its way into the cache. */
    fun lastPending(): Collection<Entry> = (all.values.flatMap { it.extent.answered } + outbox.all)
        .filter { it.unsent.request == "send" && it.unsent.refusal == null && !it.isFolded }
        .associateBy { it.conversation }.values

    /** Each window refreshes its own conversation. */
    private fun waiting() = all.values.filter { it.reader.isStale && it.pagers.isEmpty() }

    private val CachedConversation.isNew get() = extent.head == 0L && extent.answered.isEmpty()

    override val isStale get() = list.isCurrent && waiting().isNotEmpty()

    override suspend fun refresh() {
        val x = waiting().minWith(compareBy({ it.reader.failedAt }, { -it.extent.active }))
        if (x.extent.isLeft) return x.evict()
        if (x.isNew &&
            (isCrowded || all.values.count { it.extent.active > x.extent.active } >= PRELOADED_CONVERSATIONS)
        ) {
            return waiting().filter { it.isNew }.forEach { it.evict() }
        }
        x.reader.failedAt = steadyTime()
        x.reader.refresh()
        x.reader.failedAt = 0
    }

    override fun receive(frame: ServerFrame) {
        if (session.isReset(frame)) drop()
        if (frame.session != null) { // Without a cursor nothing tells what was hidden or erased meanwhile.
            val isUntold = { x: CachedConversation -> if (tellsChanges) !list.hasCursor else x.pagers.isNotEmpty() }
            all.values.filter(isUntold).forEach { it.invalidate() }
        }
        frame.message?.let { of(it.conversation).receive(it) }
        frame.live?.let { all[it.conversation]?.receiveLive(it) }
        frame.hidden?.let { all[it.conversation]?.hide(it.seqs) }
        frame.sent?.run { of(conversation).reach(seq) }
        frame.change?.run { all[room]?.reach(seq) }
    }

    /** Keeps a pager at the message [at] current while [show] runs. */
    suspend fun watch(x: CachedConversation, pager: Pager, at: Long?, show: suspend () -> Unit) = coroutineScope {
        pager.jump(at)
        x.watch(pager, hasPins = list[x.id]?.partner == null)
        try {
            pager.fill()
            if (session.online != null && !tellsChanges) x.invalidate()
            launch { pager.follow() }
            show()
        } finally {
            x.unwatch(pager)
            session.changed.fire()
        }
    }

    /** Takes a row of the node, which replaces [known] in the list. */
    fun note(row: Conversation, known: Conversation?) {
        val x = if (preloads) of(row.conversation) else all[row.conversation] ?: return
        val hasMoved = x.extent.isLeft != (row.lastSeq > 0) || known != null && known.firstSeq != row.firstSeq
        x.extent.isLeft = row.lastSeq > 0
        x.extent.active = row.active
        if (row.revised == true) { // An account may have been erased.
            people.doubt(x.id, x.tail.records.values.toList(), listOfNotNull(known?.partner))
        }
        if (row.revised == true || hasMoved) x.invalidate()
        if (row.trimmed == true) x.trim(row.firstSeq)
        x.reach(row.next?.takeIf { it > 0 }?.let { it - 1 } ?: row.head)
        if (x.extent.head > 0) list.takeLast(x.id, x.tail)
    }

    fun remove(id: String) {
        all[id]?.let {
            it.reset()
            it.save()
            unsaved -= it
            if (it.pagers.isEmpty()) all -= id
        }
        for (prefix in listOf(CACHED_EXTENT, CACHED_CAN, CACHED_MEMBERS)) rows.delete(prefix + id)
    }

    fun drop() {
        list.clear()
        people.clear()
        all.keys.toList().forEach(::remove)
        rows.clear(CACHE)
        session.changed.fire()
    }

    /** Writes changes as soon as the store is free. */
    suspend fun keepSaving(): Nothing {
        while (true) {
            session.changed.until { unsaved.isNotEmpty() || rows.hasChanges }
            rows.commit()
        }
    }

    /** The tick also ends typing, growing texts and the wait for a gap. */
    suspend fun keepExpiring(): Nothing {
        while (true) {
            all.values.filter { session.hasPassed(it.extent.expires) }.forEach { it.changed() }
            list.expire()
            session.changed.fire()
            delay(EXPIRY_TICK)
        }
    }

    private fun make(id: String, extent: Extent): CachedConversation =
        CachedConversation(id, extent, session, rows, outbox) {
            if (all[id] === it) unsaved += it // An answer may come after the removal.
            list.takeLast(id, it.tail)
            session.changed.fire()
        }

    private fun save() {
        unsaved.forEach { it.save() }
        if (rows.cachedSize > maxSize) {
            val filled = all.values.filter { it.pagers.isEmpty() && it.extent.from <= it.extent.head }
            for (x in filled.sortedBy { it.extent.active }) {
                if (!isCrowded) break
                x.evict()
                x.save()
            }
        }
        unsaved.clear()
    }
}
