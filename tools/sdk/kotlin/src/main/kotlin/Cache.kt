package parley.chat

import kotlinx.coroutines.coroutineScope
import kotlinx.coroutines.delay
import kotlinx.coroutines.launch
import parley.chat.model.Conversation
import parley.chat.model.Sent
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
    disk: DiskCache,
) : Live(session) {
    val media: MediaCache = MediaCache(disk, ::storedLinks)
    val people = People(session, rows, media)
    val profileCheck = ProfileCheck(session, rows, people)
    val list = ConversationList(session, rows, this)
    val watchedRooms = WatchedRooms(session, this)

    /** The store may have profiles of users whom nothing names any more. */
    var hasLostNames = false
    private val unsaved = HashSet<CachedConversation>()
    private val all = rows.load(CACHED_EXTENT, Extent.serializer()).mapValuesTo(HashMap()) { make(it.key, it.value) }
    private var loginTime = 0L
    private var backlogEndsAt = 0L // Until then the node is taken to be pushing what the device has missed.

    /** Pruning makes room for a while. */
    private val isCrowded get() = rows.cachedSize > maxSize / 5 * 4
    private val tellsChanges get() = "changes" in session.features

    init {
        rows.beforeCommit = { save() }
        session.onLoggedOut = ::drop
        outbox.onUnchanged = { all[it.conversation]?.receiveUnchanged(it) }
        outbox.onVoted = { id, seq, tally -> all[id]?.receiveTally(seq, tally) }
    }

    fun of(id: String) = all.getOrPut(id) { make(id, Extent(isLeft = watchedRooms.isOnlyWatched(id))) }

    /** Returns the last seq of a conversation that the list or a window may have shown. */
    fun headOf(id: String) = maxOf(list[id]?.head ?: 0, all[id]?.extent?.head ?: 0)

    /** Returns the own entries that are on their way into the list, by conversation. */
    fun pending(): Map<String, List<Entry>> {
        val uncached = (all.values.flatMap { it.extent.answered } + outbox.all)
            .filter { it.unsent.refusal == null && !it.isFolded }
        return (list.answered.values + uncached).groupBy { it.conversation }
    }

    fun readUpTo(row: Conversation, seq: Long) =
        if (seq <= row.read) row else row.readUpTo(seq, of(row.conversation).tail, session.me.user)

    /** Each window refreshes its own conversation. History would only repeat a backlog that is being pushed. */
    private fun waiting(): List<CachedConversation> {
        val hasBacklog = steadyTime() < backlogEndsAt
        return all.values.filter { it.reader.isStale && it.pagers.isEmpty() && !(hasBacklog && it.reader.isBehind) }
    }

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
        frame.session?.let { loginTime = it.time }
        if (frame.session != null) all.values.filter(::missesChanges).forEach { it.invalidate() }
        frame.message?.let {
            if (it.time < loginTime) backlogEndsAt = steadyTime() + GAP_TIMEOUT
            of(it.conversation).receive(it)
        }
        frame.conversation?.takeIf { (it.next ?: 0) > 0 }?.let { find(it.conversation)?.receiveAnnouncement(it) }
        // Only the changes name a root whose reply has expired.
        val updated = frame.conversations?.takeIf { frame.id == null }?.conversations.orEmpty()
        if (updated.any { all[it.conversation]?.hasReplies == true }) list.doubt()
        frame.live?.let { all[it.conversation]?.receiveLive(it) }
        frame.liveCleared?.run {
            all[conversation]?.live?.removeAll { it.senderId == userId && it.time in since..until }
        }
        frame.people?.closed?.let(::forgetClosed)
        frame.hidden?.let { all[it.conversation]?.hide(it.seqs) }
        frame.sent?.run { of(conversation).reach(seq) }
        frame.change?.run { all[room]?.reach(seq) }
    }

    fun receiveAnswered(entry: Entry, sent: Sent) {
        if (!watchedRooms.isOnlyWatched(sent.conversation)) list.receiveAnswered(entry, sent)
        of(sent.conversation).receiveAnswered(entry, sent.seq)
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
        val x = find(row.conversation) ?: return
        if (row.revised == true) { // An account may have been erased.
            people.doubt(x.id, x.tail.records.values.toList(), listOfNotNull(known?.partner))
        }
        x.receiveRow(row, hasNewStay = known != null && row.firstSeq > maxOf(known.firstSeq, row.keptFrom ?: 0))
        list.takePreview(x)
    }

    fun remove(id: String) {
        all[id]?.let {
            it.reset()
            it.save()
            unsaved -= it
            if (it.pagers.isEmpty()) all -= id
        }
        for (prefix in listOf(CACHED_EXTENT, CACHED_NAMES, CACHED_CAN, CACHED_MEMBERS)) rows.delete(prefix + id)
        media.noteChange(id)
        hasLostNames = true
    }

    fun forgetUnnamedPeople() {
        save()
        if (!hasLostNames) return
        hasLostNames = false
        val listed = list.all.values.flatMap { it.last?.names.orEmpty() + listOfNotNull(it.partner) }
        people.keepOnly(all.values.flatMapTo(HashSet(listed + session.me.user)) { it.names })
    }

    fun drop() {
        list.clear()
        people.clear()
        media.clear()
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
            forgetUnnamedPeople()
            session.changed.fire()
            delay(EXPIRY_TICK)
        }
    }

    /** The list's changes name the cached conversations that have changed, but omit those that the user has left. */
    private fun forgetClosed(userIds: List<String>) {
        people.forgetClosed(userIds)
        list.doubt()
        all.values.filter { x -> x.pagers.isNotEmpty() && x.names.any { userId(it) in userIds } }.forEach {
            it.live.removeAll { x -> x.senderId in userIds }
            it.invalidate()
        }
    }

    private fun storedLinks(owner: String): List<String> {
        val row = list[owner]
        val preview = row?.last?.takeUnless { session.hasPassed(it.expiry) }
        val picture = row?.pictureUrl ?: people.avatarOf(owner)
        return all[owner]?.storedLinks.orEmpty() + preview?.links.orEmpty() + listOfNotNull(picture)
    }

    private fun find(id: String) = if (preloads) of(id) else all[id]

    /** Tells whether the list's changes may omit what was hidden or erased while the device was offline. */
    private fun missesChanges(x: CachedConversation) =
        if (tellsChanges && !x.extent.isLeft) !list.hasCursor else x.pagers.isNotEmpty()

    private fun make(id: String, extent: Extent): CachedConversation =
        CachedConversation(id, extent, session, rows, outbox) {
            if (all[id] === it) { // An answer may come after the removal.
                unsaved += it
                list.takePreview(it)
            }
            session.changed.fire()
        }

    private fun save() {
        unsaved.forEach(::save)
        if (rows.cachedSize > maxSize) {
            val filled = all.values.filter { it.pagers.isEmpty() && it.extent.from <= it.extent.head }
            for (x in filled.sortedBy { it.extent.active }) {
                if (!isCrowded) break
                x.evict()
                save(x)
            }
        }
        unsaved.clear()
        media.deleteUnlinked()
    }

    private fun save(x: CachedConversation) {
        if (x.save()) hasLostNames = true
        media.noteChange(x.id)
    }
}
