package parley.chat

import kotlinx.serialization.json.jsonObject
import parley.chat.model.ContentMessage
import parley.chat.model.EventKind
import parley.chat.model.EventMessage
import parley.chat.model.Message
import parley.chat.model.RevisionKind
import parley.chat.model.RevisionMessage
import parley.chat.model.SendMessageBody
import parley.chat.model.Tally
import parley.chat.model.TombstoneMessage
import parley.chat.model.TombstoneWhy

/** Returns the text with the display names of mentioned users. Those that [names] lacks stay as written. */
fun ContentMessage.withCurrentNames(names: Map<String, String>): String =
    mentionSpans.orEmpty().foldRight(text.orEmpty().encodeToByteArray()) { span, bytes ->
        val name = names[span.user].orEmpty()
        val rest = bytes.copyOfRange((span.offset + span.length).toInt(), bytes.size)
        if (name.isEmpty()) bytes else bytes.copyOf(span.offset.toInt()) + "@$name".encodeToByteArray() + rest
    }.decodeToString()

internal fun fieldsOf(content: SendMessageBody): Fields =
    parleyJson.encodeToJsonElement(SendMessageBody.serializer(), content).jsonObject

internal val Message.expiry: Long? get() = (this as? ContentMessage)?.expires ?: (this as? RevisionMessage)?.expires

internal fun requireSeq(name: String, seq: Long?) = require(seq == null || seq > 0) {
    "$name must be at least 1, not $seq"
}

internal val Message.threadRoot: Long? get() = (this as? ContentMessage)?.thread

internal val Message.mayBeApart: Boolean
    get() = this is ContentMessage && thread != null && alsoInRoom != true && mentionAll != true

/** The users whom a screen names when it shows the record. */
internal val Message.names: List<String>
    get() = ((this as? EventMessage)?.members ?: (this as? ContentMessage)?.mentionSpans?.map { it.user }).orEmpty() +
        sender

internal val Message.reacted: Set<String>
    get() = (this as? ContentMessage)?.run { ownReactions?.intersect(reactions.orEmpty().keys) }.orEmpty()

internal val Message.isNeverShown: Boolean
    get() = aside != null || (this is EventMessage && eventKind == EventKind.MEMBERS_CHANGED)

/** The seq at which reading backwards goes on. It skips a run of records aside. */
internal val Message.seqBefore: Long get() = seq - (aside ?: 1)

internal val Message.replyCount: Long?
    get() = (this as? ContentMessage)?.replies ?: (this as? TombstoneMessage)?.replies

internal val Message.lastReplySeq: Long?
    get() = (this as? ContentMessage)?.lastReply ?: (this as? TombstoneMessage)?.lastReply

internal fun Message.erased(why: String = TombstoneWhy.RECALLED, expired: Boolean? = null): Message {
    val root = this as? ContentMessage
    return TombstoneMessage(conversation, seq, ordinal, time, senderId, sender, "tombstone", why)
        .copy(clientId = clientId, expired = expired, replies = root?.replies, lastReply = root?.lastReply)
        .copy(aside = aside, apart = apart)
}

/** Returns the message after a revision. Applying a revision again changes nothing. */
internal fun Message.revised(x: RevisionMessage): Message = when {
    this !is ContentMessage || seq != x.target -> this
    x.change == RevisionKind.RECALL -> erased()
    x.change == RevisionKind.EDIT && x.seq > (edited ?: 0) -> copy(
        text = x.text, file = x.file, location = x.location, kind = x.kind, body = x.body, sealed = x.sealed,
        replyTo = x.replyTo ?: replyTo, forwarded = x.forwarded ?: forwarded, mentions = x.mentions,
        mentionSpans = x.mentionSpans, data = x.data, interrupted = x.interrupted, edited = x.seq,
        summary = x.summary, push = x.push,
        attachments = file?.takeIf { x.text != null }?.let(::listOf) ?: attachments, // A caption keeps the file.
    )
    x.change in setOf(RevisionKind.REACT, RevisionKind.UNREACT) && x.reaction != null ->
        copy(reactions = (reactions.orEmpty() + (x.reaction to (x.count ?: 0))).filterValues { it > 0 })
    else -> this
}

internal fun Message.withOwnReactions(names: Set<String>): Message =
    if (this is ContentMessage) copy(ownReactions = names.toList().ifEmpty { null }) else this

/** Notes a revision by the user, if it is a reaction. */
internal fun Message.withOwnReaction(x: RevisionMessage): Message = when (x.change) {
    RevisionKind.REACT -> withOwnReactions(reacted + setOfNotNull(x.reaction))
    RevisionKind.UNREACT -> withOwnReactions(reacted - setOfNotNull(x.reaction))
    else -> this
}

/** Returns the record that the node will make of a waiting revision of [message]. */
internal fun RevisionMessage.after(message: ContentMessage): RevisionMessage {
    val others = (message.reactions?.get(reaction) ?: 0) - if (reaction in message.reacted) 1 else 0
    val count = if (change == RevisionKind.REACT) others + 1 else others
    return copy(seq = (message.edited ?: message.seq) + 1, count = count)
}

/** Returns the poll after a vote or its end. The tally's `chosen` is that of the voter. */
internal fun Message.tallied(next: Tally?, isOwn: Boolean): Message {
    if (this !is ContentMessage || next == null || next.seq <= (tally?.seq ?: 0)) return this
    return copy(tally = if (isOwn) next else next.copy(chosen = tally?.chosen))
}

/** Returns the poll as it will be once the node has the user's vote. */
internal fun Message.voted(options: List<Long>): Message {
    if (this !is ContentMessage || poll == null || tally?.ended == true) return this
    val old = tally ?: Tally(poll.options.map { 0L }, voters = 0, seq = 0)
    fun gain(counts: (List<Long>) -> Boolean) =
        (if (counts(options)) 1 else 0) - if (counts(old.chosen.orEmpty())) 1 else 0
    val counts = old.counts.mapIndexed { i, count -> count + gain { i.toLong() in it } }
    val chosen = options.distinct().sorted().ifEmpty { null }
    return copy(tally = old.copy(counts = counts, voters = old.voters + gain { it.isNotEmpty() }, chosen = chosen))
}

internal fun Message.withReplies(count: Long?, last: Long?): Message = when (this) {
    is ContentMessage -> copy(replies = count, lastReply = last)
    is TombstoneMessage -> copy(replies = count, lastReply = last)
    else -> this
}

/** Returns the root of a thread after a reply, which history may have counted already. */
internal fun Message.withReply(reply: Long): Message =
    if (reply > (lastReplySeq ?: 0)) withReplies((replyCount ?: 0) + 1, reply) else this
