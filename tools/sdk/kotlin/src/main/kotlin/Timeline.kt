package parley.chat

import parley.chat.model.ContentMessage
import parley.chat.model.EventMessage
import parley.chat.model.Message
import parley.chat.model.RevisionMessage
import parley.chat.model.TombstoneMessage
import parley.chat.model.TombstoneWhy
import java.util.TreeMap

/**
 * All that a conversation, or one [thread] of it, has from the seq [from] to [head]. It uses no clock and no network.
 *
 * Revisions and events aside are folded into their targets and not kept, so a recall leaves no text of an edit.
 */
internal class Timeline(var from: Long, var head: Long, val thread: Long? = null) {
    val records = TreeMap<Long, Message>()
    val isAtStart get() = from <= (thread ?: 0) + 1

    /** Takes a record within the range, without applying it to others. */
    fun put(record: Message) {
        val isFolded = record is RevisionMessage || record.isNeverShown
        if (!isFolded && !record.isErasedRevision(records.lowerEntry(record.seq)?.value)) records[record.seq] = record
    }

    /** Takes the record that follows [head]. */
    fun append(record: Message) {
        head = record.seq
        if (thread == null || record.threadRoot == thread) put(record)
    }

    /** Applies a record to the message that it names. Applying it again changes nothing. */
    fun fold(record: Message, user: String) = when (record) {
        is RevisionMessage -> change(record.target) {
            (if (record.sender == user) it.withOwnReaction(record) else it).revised(record)
        }
        is EventMessage -> change(record.target) { it.tallied(record.tally, isOwn = record.sender == user) }
        else -> change(record.threadRoot) { it.withReply(record.seq) }
    }

    fun change(seq: Long?, how: (Message) -> Message) {
        records[seq ?: return]?.let { records[seq] = how(it) }
    }

    /** Takes a message that was read again. A tombstone that folded history lacks was an edit or a reaction. */
    fun replace(seq: Long, fresh: Message?) {
        if (fresh != null) return change(seq) { fresh }
        if (records[seq].let { it is TombstoneMessage && it.apart != true }) records -= seq
    }

    fun expire(hasPassed: (Long?) -> Boolean) =
        records.replaceAll { _, x -> if (hasPassed(x.expiry)) x.erased(expired = true) else x }

    /** Extends the range backwards by up to [count] shown messages, if [source] adjoins it. Returns their number. */
    fun takeOlder(source: Timeline, count: Int): Int {
        if (count == 0 || from - 1 !in source.from..source.head) return 0
        val found = select(source, source.from, from - 1)
        from = found.getOrNull(found.size - count - 1)?.let { it.seq + 1 } ?: source.from
        return found.takeLast(count).onEach(::put).size
    }

    /** Does the same forwards. */
    fun takeNewer(source: Timeline, count: Int): Int {
        if (count == 0 || head + 1 !in source.from..source.head) return 0
        val found = select(source, head + 1, source.head)
        head = found.getOrNull(count)?.let { it.seq - 1 } ?: source.head
        return found.take(count).onEach(::put).size
    }

    /** Replaces the records that lie in both ranges. */
    fun renew(source: Timeline) {
        records.keys.removeAll { it in source.from..source.head }
        source.records.values.filter { it.seq in from..head }.forEach(::put)
    }

    fun keepLast(count: Int) {
        while (records.size > count) from = records.pollFirstEntry().key + 1
    }

    fun keepFirst(count: Int) {
        while (records.size > count) head = records.pollLastEntry().key - 1
    }

    /** Returns the messages that people see, as the node has them. */
    fun shown(): List<Message> =
        records.values.filter { isShown(it) && !it.isErasedRevision(records.lowerEntry(it.seq)?.value) }

    /** The node takes a recalled or expired reply out of its thread. */
    private fun isShown(x: Message) =
        if (thread == null) x.apart != true else (x as? TombstoneMessage)?.why != TombstoneWhy.RECALLED

    private fun select(source: Timeline, first: Long, last: Long) = source.records.subMap(first, last + 1).values
        .filter { isShown(it) && (source.thread == thread || it.threadRoot == thread) }
}

/** Returns [stored] with the [entries] of the outbox applied. [isAppended] chooses the new messages that follow. */
internal fun rowsOf(
    stored: List<WindowRow>,
    entries: List<Entry>,
    user: String,
    isAppended: (Message) -> Boolean,
): List<WindowRow> {
    val rows = ArrayList(stored)
    for (entry in entries) {
        val draft = entry.draft(user)
        val target = (draft as? RevisionMessage)?.target ?: draft.threadRoot ?: entry.vote?.seq
        val index = if (target == null ||
            entry.unsent.refusal != null
        ) {
            -1
        } else {
            rows.indexOfLast { it.message.seq == target }
        }
        if (index >= 0) rows[index] = rows[index].run { copy(message = message.foreseen(entry, draft)) }
        if (draft is ContentMessage && isAppended(draft)) {
            rows += WindowRow(ownKey(entry.key), draft, entry.unsent.takeIf { entry.sent == null }, entry.progress)
        }
    }
    return rows
}

internal fun ownKey(key: Long) = "own-$key"

internal fun keyOf(x: Message) = if (x.seq > 0) "${x.seq}" else "live-${x.sender}-${x.time}-${x.clientId?.counter}"

/** A tombstone that does not raise the ordinal was an edit or a reaction. */
private fun Message.isErasedRevision(before: Message?) =
    this is TombstoneMessage && apart != true && ordinal == before?.ordinal

/** Returns the message as it will be once the node has an own reply, revision or vote. */
private fun Message.foreseen(entry: Entry, draft: Message): Message = when {
    draft is ContentMessage -> withReplies((replyCount ?: 0) + 1, lastReplySeq)
    draft is RevisionMessage && this is ContentMessage -> withOwnReaction(draft).revised(draft.after(this))
    else -> entry.vote?.let { voted(it.options) } ?: this
}
