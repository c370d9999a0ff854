package parley.chat

import kotlinx.coroutines.delay
import kotlinx.serialization.builtins.serializer
import parley.chat.model.ContentMessage
import parley.chat.model.Conversation
import parley.chat.model.ConversationsPage
import parley.chat.model.Message
import parley.chat.model.ReadCounts
import parley.chat.model.Sent
import parley.chat.model.ServerFrame

/**
 * The user's conversations, as the node states them (docs/build/protocol.md, "Row updates").
 *
 * It applies the record after a row's head. If that is not enough, it asks for the changes since its cursor.
 */
internal class ConversationList(session: Session, private val stored: Rows, private val cache: Cache) : Live(session) {
    private val rows =
        stored.load(CACHED_ROW, Conversation.serializer()).mapValuesTo(HashMap()) { (_, x) -> x.showing(x.last) }
    private val changes = Doubt()

    /** The rows have all changes up to here. It is empty if the node gave none, and null before the first list. */
    private val cursor get() = stored.get(CACHED_LIST, String.serializer())

    /** A cache that was filled without `exact_list` lacks previews and own reactions, so its cursor does not count. */
    val hasCursor
        get() = !cursor.isNullOrEmpty() &&
            (stored.get(CACHED_IS_EXACT, Boolean.serializer()) == true) == session.isExact
    val isKnown get() = cursor != null
    val all: Map<String, Conversation> get() = rows

    /** The last own message of each conversation that the node has stored and the row does not have yet. */
    val answered = HashMap<String, Entry>()

    /** The list has caught up on this connection. */
    var isCurrent = false
        private set
    override val isStale get() = changes.isRaised

    operator fun get(id: String) = rows[id]

    fun doubt() = changes.raise()

    /** A new direct chat gets a provisional row, because the chat may close before the node's row arrives. */
    fun receiveAnswered(entry: Entry, sent: Sent) {
        val known = rows[entry.conversation]
        if (entry.unsent.request != "send" || sent.seq <= (known?.head ?: 0)) return
        answered[entry.conversation] = entry
        if (known != null || sent.repeated == true) return // The chat may have been deleted since the first answer.
        val row = newChat(entry) ?: return
        put(row.copy(head = sent.seq - 1, active = sent.time).showing(entry.draft(session.me.user)))
        doubt()
    }

    /** A node that lacks `exact_list` names only the last record, so the cache supplies the message before it. */
    fun takePreview(x: CachedConversation) {
        val row = rows[x.id] ?: return
        if (session.online == null || session.isExact || x.reader.isBehind || x.reader.isStale) return
        val last = x.tail.shown().lastOrNull { it is ContentMessage } ?: return
        if (last.seq < row.firstSeq || last.seq >= row.head || x.tail.head < row.head) return
        if (last.seq > (row.last?.seq ?: 0)) put(row.showing(last))
    }

    fun expire() {
        answered.values.removeAll { session.hasPassed(it.sent?.expires) }
        for (row in rows.values.filter { session.hasPassed(it.last?.expiry) }) {
            put(row.showing(null))
            if (!session.isExact) doubt()
        }
    }

    fun clear() {
        rows.clear()
        answered.clear()
    }

    override fun receive(frame: ServerFrame) {
        if (frame.session != null) isCurrent = false
        if (frame.session != null || (!session.isExact && needsRowUpdate(frame))) doubt()
        if (frame.id == null) frame.conversations?.let(::take) else frame.conversation?.let(::takeSettings)
        frame.counts?.let(::takeCounts)
        frame.message?.let { advance(it.conversation, listOf(it), it.seq) }
        // The node does not push this device's own records.
        frame.history?.takeUnless { cache.watchedRooms.isOnlyWatched(it.conversation) }?.let {
            if ((answered[it.conversation]?.sent?.seq ?: 0) < it.first) answered -= it.conversation // It was deleted.
            advance(it.conversation, it.messages, it.head)
        }
        frame.hidden?.run { rows[conversation]?.takeIf { it.last?.seq in seqs }?.let { put(it.showing(null)) } }
    }

    override suspend fun refresh() {
        changes.settle { while (readChanges()) continue }
        isCurrent = true
        cache.hasLostNames = true
        session.changed.fire()
        if (changes.isRaised) delay(REFRESH_PAUSE)
    }

    /** Tells whether a node with `exact_list` might push a row after this frame. */
    private fun needsRowUpdate(frame: ServerFrame) = when (val x = frame.message) {
        null -> (frame.conversation ?: frame.hidden ?: frame.sent) != null
        is ContentMessage -> x.sender == session.me.user || rows[x.conversation]?.hidden == true
        else -> true
    }

    /** Reads all pages if the node cannot tell the changes. Returns whether further changes follow. */
    private suspend fun readChanges(): Boolean {
        val tellsChanges = "changes" in session.features
        val since = cursor.takeIf { hasCursor && tellsChanges }
        val unlisted = if (since == null) HashSet(rows.keys) else HashSet()
        val first = readPage(mapOf("with_cursor" to true.takeIf { tellsChanges }, "changed_since" to since))
        var page = first
        while (page != null) {
            page.conversations.forEach { unlisted -= it.conversation }
            page = page.next?.let { readPage(mapOf("page" to it)) }
        }
        unlisted.forEach(::remove)
        stored.put(CACHED_LIST, String.serializer(), first?.cursor.orEmpty())
        stored.put(CACHED_IS_EXACT, Boolean.serializer(), session.isExact)
        return first?.moreChanges == true
    }

    private suspend fun readPage(fields: Fields): ConversationsPage? {
        val asked = fields + mapOf("which" to "all", "limit" to PAGE, "previews" to true.takeIf { session.isExact })
        return session.request("conversations", asked + ("compact" to session.compact)).conversations?.also {
            if (it.tooOld == true) cache.drop()
            take(it)
        }
    }

    private fun take(page: ConversationsPage) {
        page.removed?.forEach(::remove)
        for (row in page.conversations) {
            val known = rows[row.conversation]
            if (known != null && row.head < known.head && row.lastSeq == 0L) {
                takeSettings(row) // Messages have overtaken the row.
                doubt()
            } else {
                put(row.copy(preview = null, revised = null, revisedSeqs = null).showing(previewOf(row, known)))
            }
            cache.note(row, known)
        }
    }

    private fun previewOf(row: Conversation, known: Conversation?): Message? = when {
        session.isExact -> row.preview
        row.last == null || (row.last is ContentMessage && row.last.apart != true) -> row.last
        else -> known?.revisedBy(row.last)?.last
    }

    /** Takes what the user has changed. The exact counts follow in a row update. */
    private fun takeSettings(row: Conversation) {
        val known = cache.readUpTo(rows[row.conversation] ?: return, row.read)
        put(
            known.copy(pinned = row.pinned, hidden = row.hidden, mutedUntil = row.mutedUntil)
                .copy(notify = row.notify, unreadFrom = row.unreadFrom),
        )
    }

    /** The counts hold only for their head. A later own message has left nothing to count. */
    private fun takeCounts(x: ReadCounts) {
        val known = rows[x.conversation]?.copy(unreadFrom = x.unreadFrom) ?: return doubt()
        if (known.head == x.head) {
            return put(known.copy(read = x.read, unread = x.unread ?: 0, mentions = x.mentions ?: 0))
        }
        put(cache.readUpTo(known, x.read))
        if (known.head < x.head || known.unread > 0) doubt()
    }

    /** Applies [records] of a conversation that is known to reach [head]. */
    private fun advance(id: String, records: List<Message>, head: Long) {
        var row = rows[id] ?: return doubt()
        for (x in records) {
            val before = row.revisedBy(x)
            row =
                if (x.seq == before.head + 1 && before.lastSeq == 0L) before.followedBy(x, session.me.user) else before
            if (row.mentions > before.mentions) doubt() // The user's settings and blocks decide whether it counts.
        }
        put(row)
        if (head > row.head) doubt()
    }

    private fun put(row: Conversation) {
        if (row.head >= (answered[row.conversation]?.sent?.seq ?: 0)) answered -= row.conversation
        if (rows.put(row.conversation, row) == row) return
        stored.put(CACHED_ROW + row.conversation, Conversation.serializer(), row)
        cache.media.noteChange(row.conversation)
    }

    private fun remove(id: String) {
        rows -= id
        answered -= id
        stored.delete(CACHED_ROW + id)
        cache.remove(id)
    }
}
