package parley.chat

import kotlinx.coroutines.flow.Flow
import kotlinx.coroutines.flow.SharedFlow
import kotlinx.coroutines.flow.mapNotNull
import okio.ByteString.Companion.toByteString
import parley.chat.model.Change
import parley.chat.model.ConversationsPage
import parley.chat.model.Found
import parley.chat.model.FoundAll
import parley.chat.model.MembersPage
import parley.chat.model.ReactionsPage
import parley.chat.model.Scheduled
import parley.chat.model.ScheduledPage
import parley.chat.model.SendMessageBody
import parley.chat.model.ServerFrame
import parley.chat.model.Signal
import parley.chat.model.Tally
import parley.chat.model.UnreadThreadsPage
import java.util.concurrent.CompletableFuture

private fun <T : Any> T?.expected(): T =
    this ?: throw NetworkException("the answer is of another kind", code = "malformed", isRetryable = false)

/**
 * The calls of a [Chat] for polls, signals, scheduling and queries. Each waits for a connection, and is sent once.
 *
 * For a further page, pass an answer's `next` as `page`.
 */
abstract class Additions internal constructor() : OutboxCalls() {
    abstract val frames: SharedFlow<ServerFrame>

    internal abstract suspend fun ask(name: String, vararg fields: Pair<String, Any?>): ServerFrame

    /** The signals of all conversations. A slow collector loses the oldest. */
    val signals: Flow<Signal> get() = frames.mapNotNull { it.signal }

    /** The new states of the user's scheduled messages, while the device is online. */
    val scheduledChanges: Flow<Scheduled> get() = frames.mapNotNull { if (it.id == null) it.scheduled else null }

    @JvmSynthetic
    suspend fun endPoll(to: String, seq: Long): Tally =
        ask("end_poll", "conversation" to to, "seq" to seq).tally.expected()

    /** Lists the voters, with the options that each has `chosen`. */
    @JvmSynthetic
    suspend fun votes(to: String, seq: Long, page: String? = null, limit: Long? = null): ReactionsPage =
        ask("reactions", "conversation" to to, "seq" to seq, "votes" to true, "page" to page, "limit" to limit)
            .reactions.expected()

    /** Removes the link preview of an own message. */
    @JvmSynthetic
    suspend fun removePreview(to: String, seq: Long) {
        ask("annotate", "conversation" to to, "seq" to seq, "annotation" to "preview")
    }

    /** Sends a small event to the members who are online. It is never stored. */
    @JvmSynthetic
    suspend fun signal(to: String, kind: String, data: Map<String, Any?>? = null) {
        ask("signal", "conversation" to to, "kind" to kind, "data" to data)
    }

    /** Lets the node send a message at a time in microseconds since 1970. */
    @JvmSynthetic
    suspend fun schedule(to: String, content: SendMessageBody, at: Long): Scheduled =
        ask("schedule", "to" to to, "at" to at, *fieldsOf(content).toList().toTypedArray()).scheduled.expected()

    /** Cancels a scheduled message, or dismisses one that was refused. */
    @JvmSynthetic
    suspend fun unschedule(to: String, scheduled: String): Scheduled =
        ask("unschedule", "conversation" to to, "scheduled" to scheduled).scheduled.expected()

    /** Lists the user's messages that wait or were refused, in one conversation or in all. */
    @JvmSynthetic
    suspend fun scheduled(to: String? = null, page: String? = null): ScheduledPage =
        ask("list_scheduled", "conversation" to to, "page" to page).scheduledPage.expected()

    /** Lists the messages that have pictures or files, newest first. See [parley.chat.model.FileFilter]. */
    @JvmSynthetic
    suspend fun files(
        to: String,
        files: String? = null,
        sender: String? = null,
        page: Long? = null,
        limit: Long? = null,
    ): Found =
        ask("files", "conversation" to to, "files" to files, "sender" to sender, "page" to page, "limit" to limit)
            .found.expected()

    /** Searches all conversations. The node sees the words, and finds none in sealed ones. */
    @JvmSynthetic
    suspend fun search(
        text: String? = null,
        files: String? = null,
        sender: String? = null,
        prefix: Boolean? = null,
        page: String? = null,
        limit: Long? = null,
    ): FoundAll = ask(
        "search_all",
        "text" to text,
        "files" to files,
        "sender" to sender,
        "prefix" to prefix,
        "page" to page,
        "limit" to limit,
    ).foundAll.expected()

    /** Lists the conversations that have all of the tags, and each word in their title. */
    @JvmSynthetic
    suspend fun findConversations(
        tags: List<String>? = null,
        title: String? = null,
        page: String? = null,
        limit: Long? = null,
    ): ConversationsPage = ask("conversations", "tags" to tags, "title" to title, "page" to page, "limit" to limit)
        .conversations.expected()

    /** Finds the members in whose names each word of [prefix] begins a word. The page has their profiles. */
    @JvmSynthetic
    suspend fun findMembers(room: String, prefix: String, limit: Long = 10): MembersPage =
        ask("members", "room" to room, "prefix" to prefix, "limit" to limit).members.expected()

    /** Lists the followed threads that have unread replies, in all conversations. */
    @JvmSynthetic
    suspend fun unreadThreads(page: String? = null): UnreadThreadsPage =
        ask("unread_threads", "page" to page).unreadThreads.expected()

    /** Marks all conversations and threads as read. */
    @JvmSynthetic
    suspend fun readAll() {
        ask("read_all")
    }

    /** Sets a PNG, JPEG, GIF or WebP as the room's picture. Null removes the picture. */
    @JvmSynthetic
    suspend fun setPicture(room: String, picture: ByteArray?): Change =
        ask("change_room", "room" to room, "picture" to picture?.toByteString()?.base64().orEmpty()).change.expected()

    // -- for Java -----------------------------------------------------------------------------------------------------

    fun endPollAsync(to: String, seq: Long): CompletableFuture<Tally> = eagerly { endPoll(to, seq) }

    @JvmOverloads
    fun votesAsync(to: String, seq: Long, page: String? = null, limit: Long? = null): CompletableFuture<ReactionsPage> =
        eagerly { votes(to, seq, page, limit) }

    fun removePreviewAsync(to: String, seq: Long): CompletableFuture<Unit> = eagerly { removePreview(to, seq) }

    @JvmOverloads
    fun signalAsync(to: String, kind: String, data: Map<String, Any?>? = null): CompletableFuture<Unit> =
        eagerly { signal(to, kind, data) }

    fun scheduleAsync(to: String, content: SendMessageBody, at: Long): CompletableFuture<Scheduled> =
        eagerly { schedule(to, content, at) }

    fun unscheduleAsync(to: String, scheduled: String): CompletableFuture<Scheduled> =
        eagerly { unschedule(to, scheduled) }

    @JvmOverloads
    fun scheduledAsync(to: String? = null, page: String? = null): CompletableFuture<ScheduledPage> =
        eagerly { scheduled(to, page) }

    @JvmOverloads
    fun filesAsync(
        to: String,
        files: String? = null,
        sender: String? = null,
        page: Long? = null,
        limit: Long? = null,
    ): CompletableFuture<Found> = eagerly { files(to, files, sender, page, limit) }

    @JvmOverloads
    fun searchAsync(
        text: String? = null,
        files: String? = null,
        sender: String? = null,
        prefix: Boolean? = null,
        page: String? = null,
        limit: Long? = null,
    ): CompletableFuture<FoundAll> = eagerly { search(text, files, sender, prefix, page, limit) }

    @JvmOverloads
    fun findConversationsAsync(
        tags: List<String>? = null,
        title: String? = null,
        page: String? = null,
        limit: Long? = null,
    ): CompletableFuture<ConversationsPage> = eagerly { findConversations(tags, title, page, limit) }

    @JvmOverloads
    fun findMembersAsync(room: String, prefix: String, limit: Long = 10): CompletableFuture<MembersPage> =
        eagerly { findMembers(room, prefix, limit) }

    @JvmOverloads
    fun unreadThreadsAsync(page: String? = null): CompletableFuture<UnreadThreadsPage> = eagerly { unreadThreads(page) }

    fun readAllAsync(): CompletableFuture<Unit> = eagerly { readAll() }

    fun setPictureAsync(room: String, picture: ByteArray?): CompletableFuture<Change> =
        eagerly { setPicture(room, picture) }
}
