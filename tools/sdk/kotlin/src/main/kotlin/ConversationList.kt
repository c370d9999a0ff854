package parley.chat

import kotlinx.coroutines.delay
import kotlinx.serialization.builtins.serializer
import kotlinx.serialization.json.JsonPrimitive
import parley.chat.model.ContentMessage
import parley.chat.model.Conversation
import parley.chat.model.ConversationsPage
import parley.chat.model.Message
import parley.chat.model.Profile
import parley.chat.model.RevisionMessage
import parley.chat.model.ServerFrame

/** A row of the user's list, with the names that a screen shows. */
data class ListRow(
    val conversation: Conversation,
    /** The title of a room, or the display name of the other user. */
    val title: String,
    /** The profiles of that user, and of those whom the last message names. */
    val people: Map<String, Profile>,
)

internal val Conversation.partner get() = title.takeIf { kind == "direct" }

/** The user's conversations. The node pushes no row for a new message, so they are counted here. */
internal class ConversationList(
    session: Session,
    private val stored: Rows,
    private val cache: Cache,
    private val writesToTimeline: (String) -> Boolean,
) : Live(session) {
    private val rows = HashMap(stored.load(CACHED_ROW, Conversation.serializer()))
    private val doubted = HashMap<String, Long>() // The rows to ask for, with their lowest heads.
    private val changes = Doubt()

    /** The rows have all changes up to here. It is empty if the node gave none, and null before the first list. */
    private val cursor get() = stored.get(CACHED_LIST, String.serializer())

    val hasCursor get() = !cursor.isNullOrEmpty()
    val isKnown get() = cursor != null
    val isCurrent get() = !changes.isRaised
    override val isStale get() = changes.isRaised || doubted.isNotEmpty()

    operator fun get(id: String) = rows[id]

    /** Returns the rows as they will be once the node has the read [marks] and the [pending] messages. */
    fun items(marks: Map<String, Long>, pending: Collection<Entry>): List<Conversation> {
        expire()
        return (rows + pending.mapNotNull(::foreseen).associateBy { it.conversation }).values.filter { !it.hidden }
            .map { row -> marks[row.conversation]?.let { row.readUpTo(it).copy(unreadFrom = null) } ?: row }
            .sortedWith(compareByDescending<Conversation> { it.pinned }.thenByDescending { it.active })
    }

    fun named(row: Conversation): ListRow {
        val people = cache.people.show(row.conversation, listOfNotNull(row.last), listOfNotNull(row.partner))
        return ListRow(row, people[row.partner]?.shownName ?: row.title, people)
    }

    fun expire() = rows.values.filter { session.hasPassed(it.last?.expiry) }.forEach {
        put(it.copy(last = it.last?.erased(expired = true)))
        if (it.unread > 0) doubt(it.conversation, 0)
    }

    /** The cache has own messages, and knows the message before a revision. */
    fun takeLast(id: String, tail: Timeline) {
        val row = rows[id]?.takeIf { tail.head >= (it.last?.seq ?: 0) } ?: return
        tail.records.lastEntry()?.let { put(row.copy(last = it.value)) }
    }

    fun clear() {
        rows.clear()
        doubted.clear()
    }

    override fun receive(frame: ServerFrame) {
        if (frame.session != null || frame.hidden != null) changes.raise()
        frame.hidden?.run {
            val row = rows[conversation]
            if (((row?.last as? RevisionMessage)?.target ?: row?.last?.seq) in seqs) row?.copy(last = null)?.let(::put)
        }
        frame.conversation?.let {
            update(it)
            // An announcement may count too few mentions.
            if (it.next != null && it.unread > 0) doubt(it.conversation, 0)
        }
        frame.message?.let(::count)
        frame.sent?.takeIf { it.seq > 0 }?.run {
            val row = rows[conversation]?.takeIf { seq == it.head + 1 }?.copy(head = seq, active = time)
            // Only the node's row can tell whether a record that may be apart counts as reading.
            val isRead = writesToTimeline(conversation)
            if (row != null) put(if (isRead) row.written(seq) else row)
            if (row == null || !isRead || row.hidden || row.unreadFrom != null) doubt(conversation, seq)
        }
    }

    override suspend fun refresh() {
        if (changes.isRaised) return changes.settle(::readChanges)
        // Any `read` clears the mark "unread", so such a row comes with the changes.
        if (doubted.keys.removeAll { rows[it]?.unreadFrom != null }) changes.raise()
        for (id in doubted.keys.shuffled()) { // A row that fails must not always be the first.
            // The read cursor never moves back, so this only asks.
            session.ask("read", mapOf("conversation" to id, "seq" to 0)) ?: doubted.remove(id)
        }
        if (doubted.isNotEmpty()) delay(REFRESH_PAUSE)
    }

    /** Reads all pages if the node cannot tell the changes. */
    private suspend fun readChanges() {
        val since = cursor?.takeIf { it.isNotEmpty() && "changes" in session.features }
        val unlisted = if (since == null) HashSet(rows.keys) else HashSet()
        val first = readPage(
            mapOf(
                "with_cursor" to true.takeIf { "changes" in session.features },
                "changed_since" to since,
            ),
        )
        var page = first
        while (page != null) {
            page.conversations.forEach { unlisted -= it.conversation }
            page = page.next?.let { readPage(mapOf("page" to it)) }
        }
        unlisted.forEach(::remove)
        stored.put(CACHED_LIST, String.serializer(), first?.cursor.orEmpty())
        if (first?.moreChanges == true) changes.raise()
    }

    private suspend fun readPage(fields: Fields): ConversationsPage? =
        session.request("conversations", fields + mapOf("which" to "all", "limit" to PAGE)).conversations?.apply {
            if (tooOld == true) cache.drop()
            removed?.forEach(::remove)
            conversations.forEach(::update)
        }

    private fun foreseen(entry: Entry): Conversation? {
        val row = rows[entry.conversation] ?: newChat(entry) ?: return null
        val draft = entry.draft(session.me.user)
        return row.copy(last = draft, active = maxOf(row.active, draft.time), hidden = false)
    }

    private fun newChat(entry: Entry): Conversation? {
        val to = (entry.unsent.fields["to"] as? JsonPrimitive)?.content?.takeIf { it.startsWith("@") } ?: return null
        return Conversation(
            entry.conversation, "direct", to.drop(1).lowercase(), head = 0, read = 0, unread = 0, firstSeq = 1,
            lastSeq = 0, mentions = 0, active = 0, pinned = false, mutedUntil = JsonPrimitive(0), hidden = false,
        )
    }

    private fun put(row: Conversation) {
        if (rows.put(row.conversation, row) == row) return
        val kept = if (row.lastSeq > 0) row.copy(last = null) else row
        stored.put(CACHED_ROW + row.conversation, Conversation.serializer(), kept)
    }

    private fun remove(id: String) {
        rows -= id
        stored.delete(CACHED_ROW + id)
        cache.remove(id)
    }

    private fun Conversation.withLast(message: Message?) = when {
        message == null || message.isNeverShown -> this
        message is RevisionMessage && last != null && last !is RevisionMessage -> copy(last = last.revised(message))
        message.seq > (last?.seq ?: 0) -> copy(last = message)
        else -> this
    }

    /** Writing counts as reading. */
    private fun Conversation.written(seq: Long) = copy(head = seq, read = seq, unread = 0, mentions = 0)

    /** Counts each seq that the cache lacks as a message. */
    private fun Conversation.readUpTo(seq: Long): Conversation {
        if (seq <= read) return this
        val tail = cache.of(conversation).tail
        val unknown = maxOf(0, tail.from - 1 - seq) + maxOf(0, head - maxOf(seq, tail.head))
        val left = minOf(unread, unknown + tail.shown().count { it.seq > seq && it is ContentMessage })
        return copy(read = minOf(seq, head), unread = left, mentions = minOf(mentions, left))
    }

    private fun doubt(id: String, head: Long) {
        doubted[id] = maxOf(doubted[id] ?: 0, head)
    }

    private fun update(row: Conversation) {
        val id = row.conversation
        val known = rows[id]
        val last = known?.last?.takeIf { it.seq > row.head || row.revised != true && row.trimmed != true }
        if (known != null && row.head < known.head && row.lastSeq == 0L) { // Messages have overtaken the row.
            put(known.readUpTo(row.read).copy(last = last))
            doubt(id, 0)
        } else {
            put(row.copy(last = last, revised = null).withLast(row.last))
            if (row.head >= (doubted[id] ?: 0) || row.lastSeq > 0) doubted.remove(id)
        }
        cache.note(row, known)
    }

    private fun count(message: Message) {
        val id = message.conversation
        val seq = message.seq
        if (message.aside != null && id !in rows) return
        var row = rows[id]?.withLast(message) ?: return doubt(id, seq)
        if (seq > row.head + 1) {
            doubt(id, seq)
        } else if (message.aside != null) {
            row = row.copy(head = maxOf(row.head, seq))
        } else if (seq > row.head) {
            row = row.copy(head = seq, active = message.time)
            if (message.apart == true) {
                if (row.hidden) doubt(id, seq)
            } else if (message !is ContentMessage && message !is RevisionMessage) {
                doubt(id, seq)
            } else if (message.sender == session.me.user) {
                if (message.keepsUnread == true) doubt(id, seq) else row = row.written(seq)
            } else if (message is ContentMessage) {
                if (seq > row.read) row = row.copy(unread = row.unread + 1)
                // The user's settings decide on these.
                if (row.hidden || message.mentions != null || message.mentionAll == true) doubt(id, seq)
            } else if (row.unread > 0 && (message as RevisionMessage).reaction == null) {
                doubt(id, seq) // It may change mentions, or erase a message.
            }
        }
        put(row)
    }
}
