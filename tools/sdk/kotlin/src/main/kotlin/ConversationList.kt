package parley.chat

import parley.chat.model.ContentMessage
import parley.chat.model.Conversation
import parley.chat.model.ConversationsPage
import parley.chat.model.Message
import parley.chat.model.RevisionMessage
import parley.chat.model.ServerFrame

/** The user's conversations. The node pushes no row for a new message, so they are counted here. */
internal class ConversationList(session: Session, private val writesToTimeline: (String) -> Boolean) :
    Live<Conversation>(session) {
    private val rows = HashMap<String, Conversation>()
    private val doubted = HashMap<String, Long>() // The rows to ask for, with their lowest heads.
    private val missed = HashMap<String, Long>() // The first seq that a row's `last` has not seen.
    private var unasked = 1 // The events since the last request that call for another.
    private var cursor: String? = null // The rows have all changes up to here.

    override fun items(): List<Conversation> {
        for (x in rows.values.filter { session.hasPassed(it.last?.expiry) }) {
            rows[x.conversation] = x.copy(last = x.last?.erased(expired = true))
        }
        return rows.values.filter { !it.hidden }
            .sortedWith(compareByDescending<Conversation> { it.pinned }.thenByDescending { it.active })
    }

    override fun receive(frame: ServerFrame) {
        if (frame.session != null || frame.hidden != null) {
            ++unasked
            isStale = true
        }
        if (session.isReset(frame)) {
            rows.clear()
            doubted.clear()
            missed.clear()
        }
        frame.conversation?.let {
            update(it)
            // An announcement may count too few mentions.
            if (it.next != null && it.unread > 0) doubt(it.conversation, 0)
        }
        frame.message?.let(::count)
        frame.sent?.takeIf { it.seq > 0 }?.run {
            rows[conversation]?.takeIf { seq == it.head + 1 }?.let {
                // Only the node's row can tell whether a record that may be apart counts as reading.
                rows[conversation] = if (writesToTimeline(conversation)) it.written(seq) else it.copy(head = seq)
            }
            miss(conversation, seq) // The node pushes nothing that this device has written.
        }
    }

    override suspend fun refresh() {
        while (unasked > 0) {
            val asked = unasked
            if (!readChanges()) unasked -= asked
        }
        for (id in doubted.keys.toList()) {
            try { // The read cursor never moves back, so this only asks. `update` gets the row.
                session.request("read", mapOf("conversation" to id, "seq" to 0))
            } catch (e: RefusedException) {
                if (e.isRetryable) throw e else doubted.remove(id)
            }
        }
        for (id in missed.keys.toList()) catchUp(id) // The answer to `read` has no `last`.
        if (doubted.isNotEmpty()) isStale = true
    }

    /** Reads all pages if the node cannot tell the changes. Returns whether more changes follow. */
    private suspend fun readChanges(): Boolean {
        val since = mapOf("with_cursor" to true, "changed_since" to cursor)
        val first = readPage(if ("changes" in session.features) since else emptyMap())
        var next = first?.next
        while (next != null) next = readPage(mapOf("page" to next))?.next
        cursor = first?.cursor
        return first?.moreChanges == true
    }

    private suspend fun readPage(fields: Fields): ConversationsPage? {
        val known = rows.keys.toList()
        return session.request("conversations", fields + ("limit" to PAGE)).conversations?.apply {
            for (id in if (tooOld == true) known else removed.orEmpty()) rows.remove(id)
            conversations.forEach(::update)
        }
    }

    private suspend fun catchUp(id: String) {
        val first = missed.remove(id) ?: return
        val page = try {
            val fields: Fields = mapOf("from" to first, "back" to true, "limit" to PAGE)
            val newest = session.history(id, fields)
            if (newest != null && newest.more && newest.messages.all { it.aside != null }) {
                session.history(id, fields + ("to" to maxOf(first, newest.messages.first().seqBefore)))
            } else {
                newest
            }
        } catch (e: ParleyException) {
            miss(id, first)
            throw e
        }
        for (message in page?.messages.orEmpty()) rows[id] = rows[id]?.withLast(message) ?: return
    }

    private fun Conversation.withLast(message: Message) = when {
        message is RevisionMessage -> copy(last = last?.revised(message))
        message.seq > (last?.seq ?: 0) && !message.isNeverShown -> copy(last = message)
        else -> this
    }

    /** Writing counts as reading. */
    private fun Conversation.written(seq: Long) = copy(head = seq, read = seq, unread = 0, mentions = 0)

    private fun doubt(id: String, head: Long) {
        doubted[id] = maxOf(doubted[id] ?: 0, head)
        isStale = true
    }

    private fun miss(id: String, seq: Long) {
        missed[id] = minOf(missed[id] ?: seq, seq)
        doubt(id, seq)
    }

    private fun update(row: Conversation) {
        val id = row.conversation
        val known = rows[id] ?: row
        if (row.head < known.head) return doubt(id, 0) // Messages have overtaken the row.
        val last = if (row.last is RevisionMessage) known.last?.revised(row.last) ?: row.last else row.last
        rows[id] = row.copy(last = listOfNotNull(last, known.last).find { !it.isNeverShown })
        if (row.head >= (doubted[id] ?: 0)) doubted.remove(id)
    }

    private fun count(message: Message) {
        val id = message.conversation
        val seq = message.seq
        if (message.aside != null && id !in rows) return
        var row = rows[id]?.takeIf { seq <= it.head + 1 }?.withLast(message) ?: return miss(id, seq)
        if (message.aside != null) {
            row = row.copy(head = maxOf(row.head, seq))
        } else if (seq > row.head) {
            row = row.copy(head = seq, active = message.time)
            if (message.apart == true) {
                if (row.hidden) doubt(id, seq)
            } else if (message !is ContentMessage && message !is RevisionMessage) {
                doubt(id, seq)
            } else if (message.sender == session.me.user) {
                row = row.written(seq)
            } else if (message is ContentMessage) {
                if (seq > row.read) row = row.copy(unread = row.unread + 1)
                // The user's settings decide on these.
                if (row.hidden || message.mentions != null || message.mentionAll == true) doubt(id, seq)
            } else if (row.unread > 0 && (message as RevisionMessage).reaction == null) {
                doubt(id, seq) // It may change mentions, or erase a message.
            }
        }
        rows[id] = row
    }
}
