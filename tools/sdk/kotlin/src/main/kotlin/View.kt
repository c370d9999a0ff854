package parley.chat

import parley.chat.model.ContentMessage
import parley.chat.model.EventMessage
import parley.chat.model.HistoryPage
import parley.chat.model.Message
import parley.chat.model.RevisionKind
import parley.chat.model.RevisionMessage
import parley.chat.model.ServerFrame
import parley.chat.model.TombstoneMessage
import parley.chat.model.TombstoneWhy
import java.util.TreeMap

/** The last messages of a conversation, as people see them. */
internal class View(session: Session, private val id: String, private val size: Int) : Live<Message>(session) {
    private var records = TreeMap<Long, Message>()
    private var head: Long? = null // Null makes the next refresh load everything anew.
    private val outdated = HashSet<Long>() // Only the node has their annotations or replies.

    override fun items(): List<Message> {
        for (x in records.values.filter { session.hasPassed(it.expiry) }) {
            if (x is RevisionMessage) records.remove(x.seq) else records[x.seq] = x.erased(expired = true)
        }
        return shown(records).takeLast(size)
    }

    override fun receive(frame: ServerFrame) {
        if (session.isReset(frame)) records.clear()
        if (frame.session != null) reload() // Messages may have been hidden meanwhile, which no record shows.
        frame.message?.takeIf { it.conversation == id }?.let {
            if (it.seq - 1 == head) append(it) else isStale = isStale || it.seq > (head ?: 0)
        }
        frame.hidden?.takeIf { it.conversation == id }?.seqs?.mapNotNull(records::get)?.forEach {
            records[it.seq] = it.erased(TombstoneWhy.HIDDEN)
        }
        // The node pushes nothing that this device has written.
        val announced = frame.conversation?.takeIf { it.next != null }?.conversation
        if (id == (frame.sent?.conversation ?: frame.change?.room ?: announced)) isStale = true
    }

    override suspend fun refresh() {
        catchUp()
        for (seq in outdated.toList()) readAgain(seq)
    }

    private suspend fun catchUp() {
        while (true) {
            val page = page(mapOf("from" to (head ?: return load()) + 1, "limit" to PAGE))
            page.messages.forEach { if (it.seq > (head ?: Long.MAX_VALUE)) append(it) }
            if (!page.more) return
        }
    }

    private fun reload() {
        head = null
        isStale = true
    }

    private fun append(message: Message) {
        head = message.seq
        records[message.seq] = message
        if (message is RevisionMessage) {
            if (message.change == RevisionKind.RECALL && message.message == null) recountThread(message)
            records[message.target]?.let { records[it.seq] = it.revised(message) }
            if (message.message != null) reload() // A reaction was recalled, and only the node has the new counts.
        } else if (message is EventMessage) {
            records[message.target ?: 0L]?.let { records[it.seq] = it.tallied(message, session.me.user) }
            if (message.annotation != null) outdate(message.target ?: 0L)
        } else if (message is ContentMessage) {
            records[message.thread ?: 0L]?.let { records[it.seq] = it.withReply(message.seq) }
        }
        if (records.size > 2L * size + PAGE) records = items().associateByTo(TreeMap()) { it.seq }
    }

    private fun outdate(seq: Long) {
        if (seq !in records || records[seq]?.apart == true) return
        outdated += seq
        isStale = true
    }

    private fun recountThread(recall: RevisionMessage) {
        val reply = records[recall.target]
        if (reply is ContentMessage) {
            outdate(reply.thread ?: 0L)
        } else if (recall.apart == true) { // The view has dropped the reply, so any root may be its own.
            items().filter { it.replyCount != null }.forEach { outdate(it.seq) }
        }
    }

    /** Takes only annotations and replies, because pushes may have overtaken the answer. */
    private suspend fun readAgain(seq: Long) {
        outdated -= seq
        val page = try {
            page(mapOf("from" to seq, "to" to seq, "limit" to 1))
        } catch (e: ParleyException) {
            outdate(seq)
            throw e
        }
        val fresh = page.messages.firstOrNull() ?: return
        val held = records[seq] ?: return
        if ((held.lastReplySeq ?: 0) > page.head) outdate(seq)
        val annotated = (held as? ContentMessage)?.copy(annotations = (fresh as? ContentMessage)?.annotations) ?: held
        records[seq] = annotated.withReplies(fresh.replyCount, fresh.lastReplySeq)
    }

    /** Reads backwards from the end. History has applied the revisions up to its head. */
    private suspend fun load() {
        val found = TreeMap<Long, Message>()
        do {
            val last = found.values.firstOrNull()?.seqBefore
            val limit = minOf(maxOf(size, found.size), PAGE) // Few records may be shown.
            val page = page(mapOf("back" to true, "to" to last, "limit" to limit))
            page.messages.associateByTo(found) { it.seq }
        } while (page.more && shown(found).size < size)
        records = found
        head = found.keys.lastOrNull() ?: 0
    }

    private suspend fun page(fields: Fields): HistoryPage =
        session.history(id, fields + ("shared" to true.takeIf { "apps" in session.features }))
            ?: HistoryPage(id, head = 0, messages = emptyList(), more = false, first = 0)

    /** A tombstone that does not raise the ordinal was an edit of a recalled message. */
    private fun shown(all: Map<Long, Message>) = all.values.filterNot {
        val wasEdit = it is TombstoneMessage && it.ordinal == all[it.seq - 1]?.ordinal
        wasEdit || it is RevisionMessage || it.isNeverShown || it.apart == true
    }
}
