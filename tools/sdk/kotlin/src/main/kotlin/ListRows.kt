package parley.chat

import kotlinx.serialization.json.JsonPrimitive
import parley.chat.model.ContentMessage
import parley.chat.model.Conversation
import parley.chat.model.Message
import parley.chat.model.RevisionMessage
import parley.chat.model.TombstoneMessage

// The changes of a row of the list. They use no clock and no network.

internal val Conversation.partner get() = title.takeIf { kind == "direct" }

/** Returns the empty row of the direct chat that [entry] begins, or null if it is not addressed to a name. */
internal fun newChat(entry: Entry): Conversation? {
    val to = (entry.unsent.fields["to"] as? JsonPrimitive)?.content?.takeIf { it.startsWith("@") } ?: return null
    return Conversation(
        entry.conversation, "direct", to.drop(1).lowercase(), head = 0, read = 0, unread = 0, firstSeq = 1,
        lastSeq = 0, mentions = 0, active = 0, pinned = false, mutedUntil = JsonPrimitive(0), hidden = false,
    )
}

/** Only a message can be `last`. The node reports no erasure after the user has left, so such a row has none. */
internal fun Conversation.showing(x: Message?) = copy(last = x.takeIf { it is ContentMessage && lastSeq == 0L })

/** An older node states no `sort_time`, and its list is ordered by `active`. */
internal fun Conversation.movedUp(time: Long) =
    copy(active = maxOf(active, time), sortTime = sortTime?.let { maxOf(it, time) })

/** Applies an edit, a recall or the tombstone of `last`. */
internal fun Conversation.revisedBy(record: Message) = when {
    record is RevisionMessage && record.reaction == null && record.target == last?.seq -> showing(last.revised(record))
    record is TombstoneMessage && record.seq == last?.seq -> showing(null)
    else -> this
}

/** Applies the record after `head`. */
internal fun Conversation.followedBy(record: Message, user: String): Conversation {
    var row = copy(head = record.seq, active = if (record.aside == null) record.time else active)
    if (record.apart == true || (record !is ContentMessage && record !is RevisionMessage)) return row
    if (record is ContentMessage) row = row.showing(record).movedUp(record.time)
    if (record.sender == user) {
        if (record is ContentMessage) row = row.copy(hidden = false)
        return if (record.keepsUnread == true) row else row.copy(read = record.seq, unread = 0, mentions = 0)
    }
    if (record !is ContentMessage || record.seq <= read) return row
    val isMention = record.mentionAll == true || user in record.mentions.orEmpty()
    return row.copy(unread = unread + 1, mentions = if (isMention) mentions + 1 else mentions)
}

/** Estimates the counts after a read mark. Each seq that [tail] lacks counts as a message. */
internal fun Conversation.readUpTo(seq: Long, tail: Timeline, user: String): Conversation {
    val unknown = maxOf(0, tail.from - 1 - seq) + maxOf(0, head - maxOf(seq, tail.head))
    val later = tail.shown().count { it is ContentMessage && it.seq > seq && it.sender != user }
    val left = minOf(unread, unknown + later)
    return copy(read = minOf(seq, head), unread = left, mentions = minOf(mentions, left))
}
