package parley.chat

import kotlinx.coroutines.Deferred
import parley.chat.model.SendMessageBody
import parley.chat.model.Sent
import parley.chat.model.ServerFrame
import parley.chat.model.Tally
import java.util.concurrent.CompletableFuture

/** An entry that the store has, for Java. An app may ignore it. */
class Queued<T> internal constructor(private val outcome: Deferred<T>) {
    /** Completes when the node has the entry. Asking for it takes over a refusal, which then leaves the outbox. */
    fun doneAsync(): CompletableFuture<T> = eagerly { outcome.await() }
}

/**
 * The calls of a [Chat] that put an entry into the outbox.
 *
 * Those that begin with `enqueue` return when the store has the entry, also while offline. The others return when the
 * node has it.
 */
abstract class OutboxCalls internal constructor() {
    internal abstract suspend fun <T> add(
        request: String,
        to: String,
        fields: Fields,
        files: List<OutgoingFile> = emptyList(),
        answerIn: (ServerFrame) -> T?,
    ): Deferred<T>

    /** Returns when the node has stored the message. Cancelling does not take it back. */
    @JvmSynthetic
    suspend fun send(to: String, content: SendMessageBody): Sent = enqueue(to, content).await()

    @JvmSynthetic
    suspend fun send(to: String, text: String): Sent = send(to, SendMessageBody(text = text))

    /**
     * Returns when the store has the message, also while offline. The result is that of [send].
     *
     * After a [ClosedException] the store may have it all the same, and the next chat then sends it.
     */
    @JvmSynthetic
    suspend fun enqueue(to: String, content: SendMessageBody): Deferred<Sent> =
        add("send", to, fieldsOf(content) + ("to" to to)) { it.sent }

    /** Sends a message with files. Its row in a window has the progress. */
    @JvmSynthetic
    suspend fun sendFile(to: String, vararg files: OutgoingFile, content: SendMessageBody = SendMessageBody()): Sent =
        enqueueFile(to, *files, content = content).await()

    /** Returns when the store has the message and a copy of each file. It throws what the copying throws. */
    @JvmSynthetic
    suspend fun enqueueFile(
        to: String,
        vararg files: OutgoingFile,
        content: SendMessageBody = SendMessageBody(),
    ): Deferred<Sent> = add("send", to, fieldsOf(content) + ("to" to to), files.toList()) { it.sent }

    @JvmSynthetic
    suspend fun edit(to: String, seq: Long, content: SendMessageBody): Sent = enqueueEdit(to, seq, content).await()

    @JvmSynthetic
    suspend fun enqueueEdit(to: String, seq: Long, content: SendMessageBody): Deferred<Sent> =
        revise(to, seq, "edit", fieldsOf(content))

    @JvmSynthetic
    suspend fun recall(to: String, seq: Long): Sent = enqueueRecall(to, seq).await()

    @JvmSynthetic
    suspend fun enqueueRecall(to: String, seq: Long): Deferred<Sent> = revise(to, seq, "recall", emptyMap())

    @JvmSynthetic
    suspend fun react(to: String, seq: Long, reaction: String, on: Boolean = true): Sent =
        enqueueReaction(to, seq, reaction, on).await()

    @JvmSynthetic
    suspend fun enqueueReaction(to: String, seq: Long, reaction: String, on: Boolean = true): Deferred<Sent> =
        revise(to, seq, if (on) "react" else "unreact", mapOf("reaction" to reaction))

    /** Replaces the user's vote. Options count from 0, and an empty list takes the vote back. */
    @JvmSynthetic
    suspend fun vote(to: String, seq: Long, options: List<Long>): Tally = enqueueVote(to, seq, options).await()

    @JvmSynthetic
    suspend fun enqueueVote(to: String, seq: Long, options: List<Long>): Deferred<Tally> =
        add("vote", to, mapOf("conversation" to to, "seq" to stored(seq), "options" to options)) { it.tally }

    // -- for Java ----------------------------------------------------------------------------------------------------

    fun sendAsync(to: String, text: String): CompletableFuture<Sent> = eagerly { send(to, text) }

    fun sendAsync(to: String, content: SendMessageBody): CompletableFuture<Sent> = eagerly { send(to, content) }

    @JvmOverloads
    fun sendFileAsync(
        to: String,
        files: List<OutgoingFile>,
        content: SendMessageBody = SendMessageBody(),
    ): CompletableFuture<Sent> = eagerly { sendFile(to, *files.toTypedArray(), content = content) }

    fun editAsync(to: String, seq: Long, content: SendMessageBody): CompletableFuture<Sent> =
        eagerly { edit(to, seq, content) }

    fun recallAsync(to: String, seq: Long): CompletableFuture<Sent> = eagerly { recall(to, seq) }

    @JvmOverloads
    fun reactAsync(to: String, seq: Long, reaction: String, on: Boolean = true): CompletableFuture<Sent> =
        eagerly { react(to, seq, reaction, on) }

    fun voteAsync(to: String, seq: Long, options: List<Long>): CompletableFuture<Tally> =
        eagerly { vote(to, seq, options) }

    fun enqueueAsync(to: String, content: SendMessageBody): CompletableFuture<Queued<Sent>> =
        eagerly { Queued(enqueue(to, content)) }

    @JvmOverloads
    fun enqueueFileAsync(
        to: String,
        files: List<OutgoingFile>,
        content: SendMessageBody = SendMessageBody(),
    ): CompletableFuture<Queued<Sent>> = eagerly { Queued(enqueueFile(to, *files.toTypedArray(), content = content)) }

    fun enqueueEditAsync(to: String, seq: Long, content: SendMessageBody): CompletableFuture<Queued<Sent>> =
        eagerly { Queued(enqueueEdit(to, seq, content)) }

    fun enqueueRecallAsync(to: String, seq: Long): CompletableFuture<Queued<Sent>> =
        eagerly { Queued(enqueueRecall(to, seq)) }

    @JvmOverloads
    fun enqueueReactionAsync(
        to: String,
        seq: Long,
        reaction: String,
        on: Boolean = true,
    ): CompletableFuture<Queued<Sent>> = eagerly { Queued(enqueueReaction(to, seq, reaction, on)) }

    fun enqueueVoteAsync(to: String, seq: Long, options: List<Long>): CompletableFuture<Queued<Tally>> =
        eagerly { Queued(enqueueVote(to, seq, options)) }

    private suspend fun revise(to: String, seq: Long, change: String, fields: Fields): Deferred<Sent> =
        add("revise", to, fields + mapOf("conversation" to to, "target" to stored(seq), "change" to change)) {
            it.sent
        }

    private fun stored(seq: Long) = seq.takeIf { it > 0 }
        ?: throw RefusedException("unknown_message", "seq must be at least 1; cancel a message that is still unsent")
}
