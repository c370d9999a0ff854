package parley.chat

import kotlinx.coroutines.CancellationException
import kotlinx.coroutines.CoroutineScope
import kotlinx.coroutines.Deferred
import kotlinx.coroutines.Dispatchers
import kotlinx.coroutines.NonCancellable
import kotlinx.coroutines.channels.BufferOverflow
import kotlinx.coroutines.flow.Flow
import kotlinx.coroutines.flow.MutableSharedFlow
import kotlinx.coroutines.flow.MutableStateFlow
import kotlinx.coroutines.flow.SharedFlow
import kotlinx.coroutines.flow.StateFlow
import kotlinx.coroutines.flow.asFlow
import kotlinx.coroutines.flow.asSharedFlow
import kotlinx.coroutines.flow.asStateFlow
import kotlinx.coroutines.flow.catch
import kotlinx.coroutines.flow.filter
import kotlinx.coroutines.flow.filterIsInstance
import kotlinx.coroutines.flow.flow
import kotlinx.coroutines.future.future
import kotlinx.coroutines.runBlocking
import kotlinx.coroutines.runInterruptible
import kotlinx.coroutines.sync.Mutex
import kotlinx.coroutines.sync.withLock
import kotlinx.coroutines.withContext
import kotlinx.coroutines.withTimeoutOrNull
import kotlinx.serialization.json.jsonObject
import okhttp3.HttpUrl.Companion.toHttpUrl
import okhttp3.RequestBody
import parley.chat.model.ContentMessage
import parley.chat.model.Conversation
import parley.chat.model.Message
import parley.chat.model.Presence
import parley.chat.model.Sent
import parley.chat.model.ServerFrame
import parley.chat.model.SetPushBody
import parley.chat.model.Upload
import java.io.Closeable
import java.io.File
import java.io.OutputStream
import java.util.concurrent.CompletableFuture
import java.util.function.Consumer

/**
 * One device of a user, which logs in and reconnects in the background. Any thread may call it.
 *
 * `to` is "@name" or the id of a conversation. Java calls the methods that end in `Async`, and [subscribe].
 */
class Chat private constructor(
    url: String,
    val user: String,
    private val store: Store,
    loaded: Map<String, String>,
    options: ChatOptions,
    login: suspend (String) -> Credentials,
) : MediaCalls(),
    Closeable {
    private val tasks = Tasks()
    private val rows = Rows(store, loaded, tasks)
    private val session = Session(url.trimEnd('/'), user, options, rows, login)
    private val sealed = SealedConversations(session, rows, tasks)
    private val inbox = Inbox(session, rows)
    private val http = Http(url.toHttpUrl(), options.client ?: defaultClient, { tasks.call { session.key(it) } })
    private val uploads = Uploads(store.uploadFolder) { Backend(http.copy(url = session.address.toHttpUrl())) }
    private val outbox: Outbox = Outbox(session, rows, tasks, sealed, uploads) { entry, sent ->
        if (!cache.watchedRooms.isOnlyWatched(sent.conversation)) inbox.fill(sent)
        if (screens.isCaching) cache.receiveAnswered(entry, sent)
    }
    private val marks = ReadMarks(session, rows)
    private val pushToken = PushToken(session, rows)
    private val storesCache = options.cacheSize > 0 && store !is NoStore
    private val disk = DiskCache(store.uploadFolder, if (storesCache) options.mediaCacheBytes else 0)
    private val cache: Cache = if (storesCache) {
        Cache(session, rows, outbox, options.cacheSize, preloads = true, disk)
    } else {
        rows.clear(CACHE)
        Cache(session, Rows(NoStore(), emptyMap(), tasks), outbox, DEFAULT_CACHE_SIZE.toLong(), preloads = false, disk)
    }
    private val screens: Screens = Screens(session, tasks, cache, marks)
    private val presences = Presences(session)
    private val typedAt = HashMap<String, Long>()
    private val revoker = Logout(rows, http)
    private val received = MutableSharedFlow<ServerFrame>(0, MAX_UNREAD_FRAMES, BufferOverflow.DROP_OLDEST)
    private val resetCount = MutableStateFlow(0)
    private val reader = Mutex()
    private val ending = Mutex()
    private var isClosed = false

    init {
        session.listeners += { frame -> received.tryEmit(frame) }
        session.listeners += { frame -> if (session.isReset(frame)) resetCount.value += 1 }
        tasks.onEnd = { error ->
            session.online = null
            session.state.value = State(if (error.isWanted) State.Phase.CLOSED else State.Phase.REFUSED, error)
            outbox.abandon(error)
            marks.abandon(error)
        }
        if (storesCache) screens.startCache()
        tasks.spawn { marks.follow() }
        tasks.spawn { pushToken.follow() }
        tasks.spawn { presences.follow() }
        tasks.spawn { session.state.collect { if (session.online == null) presences.clear() } }
        tasks.spawn { session.keepOnline() }
        tasks.spawn { inbox.acknowledge() }
        tasks.spawn { inbox.catchUp() }
        tasks.spawn { revoker.keepRevoking(session) }
    }

    val state: StateFlow<State> = session.state.asStateFlow()

    /**
     * Rises from 0 when the node was restored from a backup, or is another deployment. Messages, seqs and links to
     * files that the program has kept are void then.
     */
    val resets: StateFlow<Int> = resetCount.asStateFlow()

    /** The HTTP routes with this device's token. They wait for the first login. */
    val api: Backend = Backend(http.copy(guard = GuardedRoutes(session, sealed, tasks)))

    // -- receiving ---------------------------------------------------------------------------------------------------

    /**
     * All that this device has not written, once and in each conversation's order, for one collector at a time.
     *
     * A record is handled when the collector returns. After a crash, an exception or `first()`, the unfinished one
     * comes again. The flow completes at [close] and [logout], and throws if the chat ends for another reason.
     */
    val records: Flow<Message> = flow {
        check(reader.tryLock()) { "the messages of this chat have a collector already" }
        try {
            while (true) {
                val record = tasks.call { inbox.peek() }
                emit(tasks.call { if (session.hasPassed(record.expiry)) record.erased(expired = true) else record })
                markHandled(record)
            }
        } finally {
            reader.unlock()
        }
    }.catch { if (it !is ParleyException || !it.isWanted) throw it }

    /** The messages of other users among the [records]. */
    val messages: Flow<ContentMessage> = records.filterIsInstance<ContentMessage>().filter { it.sender != user }

    /** Every frame, such as typing and receipts. A slow collector loses the oldest. */
    override val frames: SharedFlow<ServerFrame> = received.asSharedFlow()

    /** The user's list: pinned conversations first, and then the most recent. It begins with the cache. */
    val conversations: Flow<List<Conversation>> = screens.conversations

    /** The same list with display names, and with the messages of the outbox. */
    val list: Flow<List<ListRow>> = screens.list

    /** Opens the list with a filter, and with the totals for a badge. Close it after use. */
    @JvmOverloads
    fun liveList(filter: ListFilter = ListFilter()): LiveList = screens.liveList(filter)

    /** Watches a room, which the user need not have joined. Close the watch after use. */
    fun watchRoom(room: String): RoomWatch {
        screens.startCache()
        return RoomWatch(session, tasks, cache.watchedRooms, idOf(room))
    }

    /** The presence of contacts and of watched users, by name. It is empty offline. Show all others as offline. */
    val presence: StateFlow<Map<String, Presence>> = presences.all.asStateFlow()

    /** Adds users to [presence], also after a reconnect. */
    fun watch(names: Collection<String>) = names.map(::userNameOf).let { tasks.spawn { presences.watch(it) } }

    fun unwatch(names: Collection<String>) = names.map(::userNameOf).let { tasks.spawn { presences.unwatch(it) } }

    /** Opens a view of a conversation or of one [thread], at its end or at the message [at]. Close it after use. */
    @JvmOverloads
    fun window(to: String, pageSize: Int = 50, thread: Long? = null, at: Long? = null): Window {
        require(pageSize > 0) { "pageSize must be at least 1, not $pageSize" }
        requireSeq("thread", thread)
        requireSeq("at", at)
        screens.startCache()
        return Window(session, tasks, cache, sealed, idOf(to), pageSize, thread, at)
    }

    /**
     * Returns the last messages, oldest first, with revisions, votes and annotations applied, and without the outbox.
     *
     * It begins with the node's state, or with the cache if the node cannot be reached.
     */
    @JvmOverloads
    fun view(to: String, last: Int = 50): Flow<List<Message>> {
        require(last > 0) { "last must be at least 1, not $last" }
        return screens.view(idOf(to), last)
    }

    /** Returns the user's permissions in a conversation, or without one the user's rights. */
    @JvmOverloads
    fun can(to: String? = null): Flow<List<String>> = screens.can(to?.let(::idOf))

    /** Returns the messages that others are writing. */
    fun growing(to: String): Flow<List<GrowingText>> = screens.growing(idOf(to))

    /** Writes a file of a message to [target] part by part. [index] counts the attachments from 0. */
    @JvmSynthetic
    suspend fun download(message: ContentMessage, target: OutputStream, index: Int = 0) =
        api.downloadInParts(message, target, index)

    // -- sending -----------------------------------------------------------------------------------------------------

    /** The outbox, oldest first. */
    val unsent: StateFlow<List<Unsent>> = outbox.unsent.asStateFlow()

    /** Returns when the store has the mark, also while offline. The result completes when the node has it. */
    @JvmSynthetic
    suspend fun markRead(to: String, seq: Long): Deferred<Unit> {
        require(seq >= 0) { "seq must be at least 0, not $seq" }
        return withContext(NonCancellable) {
            tasks.call {
                session.requireLogin()
                marks.add(idOf(to), seq).also { rows.commit() }
            }
        }
    }

    /** Shows the other members that the user is typing. An app may call it at each key. */
    fun typing(to: String) = tasks.spawn {
        typedAt.values.removeAll { it + TYPING_PAUSE <= steadyTime() }
        if (typedAt.putIfAbsent(idOf(to), steadyTime()) == null) {
            orNull { session.online?.request("typing", mapOf("conversation" to to)) }
        }
    }

    /**
     * Writes a message while others read along. It does not pass through the outbox.
     *
     * If [pieces] throws, the text so far is stored as interrupted, and this throws the same. If a reader stops the
     * message, this throws a [RefusedException] with `isStopped`.
     */
    @JvmSynthetic
    suspend fun grow(
        to: String,
        pieces: Flow<String>,
        replyTo: Long? = null,
        thread: Long? = null,
        stoppable: Boolean = false,
    ): Sent = tasks.call {
        GrowingWriter(session, sealed, to, mapOf("reply_to" to replyTo, "thread" to thread), stoppable).write(pieces)
    }

    /** Uploads a file for a message to this conversation, unless that is sealed. */
    @JvmSynthetic
    suspend fun upload(to: String, body: RequestBody): Upload =
        if (isSealed(to)) throw sealedOnly() else api.uploadFile(body)

    /** Tells whether a conversation is encrypted end to end. It may wait for a connection. */
    @JvmSynthetic
    suspend fun isSealed(to: String): Boolean =
        tasks.call { idOf(to) in sealed || sealed.check(session.awaitOnline(), idOf(to)) }

    /** Sends a refused entry of [unsent] again, after all others. Returns false if it is not refused, or as `restored`. */
    @JvmSynthetic
    suspend fun retry(key: Long): Boolean = tasks.call {
        session.requireLogin()
        outbox.retry(key)
    }

    /** Removes an entry of [unsent] that the node has refused. */
    fun discard(key: Long) = tasks.spawn { outbox.discard(key) }

    /** Takes an entry of [unsent] back, and ends its call with `cancelled`. Returns false if its request has left. */
    @JvmSynthetic
    suspend fun cancel(key: Long): Boolean = tasks.call { outbox.cancel(key) }

    /** Returns the outbox's copies of an entry's files, for a preview or another attempt. They go with the entry. */
    @JvmSynthetic
    suspend fun filesOf(key: Long): List<File> = tasks.call { outbox.filesOf(key) }

    // -- the device --------------------------------------------------------------------------------------------------

    /** Returns the id of a conversation, which need not exist yet. */
    fun idOf(to: String): String = conversationId(user, to)

    @JvmSynthetic
    suspend fun awaitOnline() {
        tasks.call { session.awaitOnline() }
    }

    /** Waits for a connection, and sends a request of docs/reference/requests.md once. */
    @JvmSynthetic
    suspend fun request(name: String, fields: Map<String, Any?> = emptyMap()): ServerFrame =
        tasks.call { sealed.request(name, fields) }

    /** In the background the user is away, and the chat reconnects less often. Returning tests the connection. */
    fun setBackground(on: Boolean) = setAway(on)

    /** The earlier name of [setBackground]. */
    fun setAway(away: Boolean) = tasks.spawn { session.setAway(away) }

    /** Connects without a pause, or tests the connection. */
    fun networkChanged() = tasks.spawn { session.wake() }

    /** Takes the token of FCM at any time, and keeps it registered. [app] names the node's push app. */
    fun setPushToken(app: String, token: String) = setPushToken(SetPushBody(app, token))

    /** Does the same with options. An empty `app` ends the device's notifications. */
    fun setPushToken(body: SetPushBody) {
        val copy = body.copy()
        tasks.spawn {
            pushToken.set(copy)
            rows.commit()
        }
    }

    /** The node's refusal of the push token, if any. */
    val pushRefusal: StateFlow<RefusedException?> = pushToken.refusal.asStateFlow()

    /** Returns where a push's data lead, or null if they are for another user or name no conversation. */
    fun placeOf(payload: Map<String, Any?>): Place? = placeOf(user, payload)

    /** Closes the chat and empties the store. If the node is away, the next chat on the store revokes the token. */
    @JvmSynthetic
    suspend fun logout() {
        withContext(NonCancellable) {
            orNull {
                tasks.call {
                    outbox.clear()
                    screens.empty()
                }
            }
        }
        end(ClosedException("logged_out", "the device has logged out")) {
            if (isClosed) throw ClosedException("closed", "a closed chat cannot log out")
            cache.drop()
            revoker.forget(session.me)
            rows.commit()
            outbox.deleteCopies(ofAll = true)
            withTimeoutOrNull(LOGOUT_TIMEOUT) { revoker.revoke() }
        }
    }

    /** Ends the chat, and blocks until the store is written and released. */
    override fun close() = runBlocking { closeStore() }

    // -- for Java ----------------------------------------------------------------------------------------------------

    /** Collects one of the chat's flows in the background. Cancel the future to stop. It fails if the flow does. */
    fun <T> subscribe(flow: Flow<T>, listener: Consumer<in T>): CompletableFuture<Unit> =
        CoroutineScope(Dispatchers.IO).future { flow.collect { listener.accept(it) } }

    fun onMessage(listener: Consumer<in ContentMessage>): CompletableFuture<Unit> = subscribe(messages, listener)

    @JvmOverloads
    fun downloadAsync(message: ContentMessage, target: OutputStream, index: Int = 0): CompletableFuture<Unit> =
        eagerly { download(message, target, index) }

    fun markReadAsync(to: String, seq: Long): CompletableFuture<Unit> = eagerly { markRead(to, seq).await() }

    fun enqueueReadMarkAsync(to: String, seq: Long): CompletableFuture<Queued<Unit>> =
        eagerly { Queued(markRead(to, seq)) }

    fun retryAsync(key: Long): CompletableFuture<Boolean> = eagerly { retry(key) }

    fun cancelAsync(key: Long): CompletableFuture<Boolean> = eagerly { cancel(key) }

    fun filesOfAsync(key: Long): CompletableFuture<List<File>> = eagerly { filesOf(key) }

    /** The iterator may block. */
    @JvmOverloads
    fun growAsync(to: String, pieces: Iterator<String>, replyTo: Long? = null): CompletableFuture<Sent> =
        eagerly { grow(to, pieces.asFlow(), replyTo) }

    fun uploadAsync(to: String, body: RequestBody): CompletableFuture<Upload> = eagerly { upload(to, body) }

    fun isSealedAsync(to: String): CompletableFuture<Boolean> = eagerly { isSealed(to) }

    fun awaitOnlineAsync(): CompletableFuture<Unit> = eagerly { awaitOnline() }

    fun requestAsync(name: String, fields: Map<String, Any?>): CompletableFuture<ServerFrame> =
        eagerly { request(name, fields) }

    fun logoutAsync(): CompletableFuture<Unit> = eagerly { logout() }

    fun closeAsync(): CompletableFuture<Unit> = eagerly { closeStore() }

    // ----------------------------------------------------------------------------------------------------------------

    private val ParleyException.isWanted get() = this === tasks.error && code in setOf("closed", "logged_out")

    override suspend fun load(link: Link) = tasks.call { cache.media.load(link) { http.download(link) } }

    override suspend fun ask(name: String, vararg fields: Pair<String, Any?>) = request(name, fields.toMap())

    override suspend fun <T> add(
        request: String,
        to: String,
        fields: Fields,
        files: List<OutgoingFile>,
        answerIn: (ServerFrame) -> T?,
    ): Deferred<T> = withContext(NonCancellable) {
        tasks.call {
            session.requireLogin()
            val id = idOf(to)
            val unseenFrom = maxOf(inbox.headOf(id), cache.headOf(id)) + 1
            outbox.add(id, request, jsonOf(fields).jsonObject, files, unseenFrom, answerIn)
        }
    }

    /** Also works when the node has refused the chat meanwhile, until the store is closed. */
    private suspend fun markHandled(record: Message) = withContext(tasks.dispatcher + NonCancellable) {
        ending.withLock {
            if (!isClosed) {
                inbox.handled(record)
                rows.commit()
            }
        }
    }

    /** The calls that needed a failed write have thrown its error. */
    private suspend fun closeStore() {
        withContext(NonCancellable) { orNull { tasks.call { inbox.flush() } } }
        end(ClosedException("closed", "the chat is closed")) {
            orNull {
                if (screens.isCaching && !isClosed) cache.forgetUnnamedPeople()
                rows.commit()
                outbox.deleteCopies(ofAll = store is NoStore)
            }
        }
    }

    private suspend fun end(reason: ClosedException, last: suspend () -> Unit) {
        withContext(tasks.dispatcher + NonCancellable) {
            tasks.end(reason)
            ending.withLock {
                tasks.join()
                try {
                    last()
                } finally {
                    if (!isClosed) store.close()
                    isClosed = true
                }
            }
        }
    }

    companion object {
        /**
         * Reads the store and returns a chat, without waiting for the node.
         *
         * [login] gets the word for this device. It is called when the store has no token, or the node refuses that
         * token, and again after an exception.
         */
        @JvmSynthetic
        suspend fun connect(
            url: String,
            user: String,
            store: Store,
            options: ChatOptions = ChatOptions(),
            login: suspend (device: String) -> Credentials,
        ): Chat {
            var chat: Chat? = null
            try {
                return withContext(Dispatchers.IO) { open(url, user, store, options, login).also { chat = it } }
            } catch (e: CancellationException) { // Nobody else could release the store.
                chat?.closeStore()
                throw e
            }
        }

        @JvmStatic
        @JvmOverloads
        fun connectAsync(
            url: String,
            user: String,
            store: Store,
            options: ChatOptions = ChatOptions(),
            login: Login,
        ): CompletableFuture<Chat> =
            eagerly { connect(url, user, store, options) { runInterruptible { login.credentials(it) } } }

        private fun open(
            url: String,
            user: String,
            store: Store,
            options: ChatOptions,
            login: suspend (String) -> Credentials,
        ): Chat {
            val loaded = try {
                store.open()
            } catch (e: Exception) {
                throw StoreException("the store cannot be opened: ${e.message}", e)
            }
            return runCatching { Chat(url, userNameOf(user), store, loaded, options, login) }
                .onFailure { store.close() }.getOrThrow()
        }
    }
}
