package parley.chat

import kotlinx.coroutines.Dispatchers
import kotlinx.coroutines.currentCoroutineContext
import kotlinx.coroutines.ensureActive
import kotlinx.coroutines.flow.MutableStateFlow
import kotlinx.coroutines.withContext
import kotlinx.serialization.Serializable
import okhttp3.HttpUrl.Companion.toHttpUrlOrNull
import parley.chat.State.Phase
import parley.chat.model.HistoryPage
import parley.chat.model.ServerFrame
import java.util.UUID

/** The incarnation before the first restore, and that of an older node. */
private const val ORIGINAL = "0000000000000000"

@Serializable
internal class Identity(
    val user: String,
    /** Logins repeat it, so that they get the same device. */
    val word: String,
    var token: String = "",
    /** The application has given the token, which may be a short one. */
    var isLent: Boolean = false,
    var deployment: String = "",
    var incarnation: String = ORIGINAL,
    /** The ids that this device has had, the present one first. */
    var devices: List<String> = emptyList(),
    var counter: Long = 0,
    /** The time of the first login. */
    var since: Long = 0,
    /** The device was logged out, and has not yet asked for what it missed. */
    var isBehind: Boolean = false,
    var accountCreated: Long? = null,
    var deviceCreated: Long? = null,
    /** The microseconds by which the node's clock was ahead of the wall clock at the last login. */
    var clockOffset: Long = 0,
)

/** Keeps a device logged in (docs/build/clients.md, "Reconnecting"). */
internal class Session(
    private val url: String,
    private val user: String,
    private val options: ChatOptions,
    private val rows: Rows,
    private val login: suspend (String) -> Credentials,
) {
    val me = rows.load(IDENTITY, Identity.serializer())[""] ?: Identity(user, "${UUID.randomUUID()}".replace("-", ""))
    val state = MutableStateFlow(State(Phase.CONNECTING))
    val listeners = ArrayList<(ServerFrame) -> Unit>()
    var resume: () -> List<Fields> = { emptyList() }
    var features = emptyList<String>()
    var online: Connection? = null
    var address = url // The node of the last attempt.
    var onLoggedOut: () -> Unit = {}
    val links = LinkSigner(user, ::latestTime)

    /** Fires after each frame, and whenever else something that is shown or must be asked may have changed. */
    val changed = Signal()

    /** The last attempt to connect has failed, or its connection has ended. */
    var isUnreachable = false

    private val loggedIn = Signal()
    private val woken = Signal()
    private var connection: Connection? = null
    private var credentials: Credentials? = null // Kept until a node has accepted them.
    private var nodes = emptyList<String>()
    private var untried = ArrayDeque<String>()
    private var failures = 0
    private var notBefore = Long.MIN_VALUE
    private var skipsBackoff = false
    private var expectsLateLogin = true
    private var isStillLoggedIn = false // The last refusal has ended only the token.
    private var wasReset = false // Since the last login. A restored node may not know the device.
    private var isLoggedOut = false
    private var refusesWrites = false // It is logged out, and a new login has failed.
    private var wasNewTokenRefused = false
    var isAway = false
        private set
    private var steadyOffset = (System.currentTimeMillis() - steadyTime()) * 1000 + me.clockOffset

    val isExact get() = "exact_list" in features

    /** The value of a request's field `compact`, which an older node refuses. */
    val compact get() = true.takeIf { "compact" in features }
    val maxBacklog get() = if (isExact) options.maxBacklog else 0

    init {
        if (me.user != user) throw StoreException("the store belongs to ${me.user}, not to $user")
    }

    /** Returns microseconds by the node's clock. */
    fun now(): Long = steadyTime() * 1000 + steadyOffset

    /** Also asks the wall clock, because the steady one stops while the machine sleeps. */
    fun latestTime(): Long = maxOf(now(), System.currentTimeMillis() * 1000 + me.clockOffset)

    fun hasPassed(time: Long?): Boolean = time != null && time <= latestTime()

    /** Tells whether the device skips so many missed records of a conversation. */
    fun skips(records: Long) = maxBacklog in 1..<records

    fun save() = rows.put(IDENTITY, Identity.serializer(), me)

    /** Tells a listener whether this frame names another deployment, incarnation or account, so that seqs are void. */
    fun isReset(frame: ServerFrame): Boolean {
        frame.session?.accountCreated?.let { return it != (me.accountCreated ?: it) }
        val welcome = frame.welcome?.takeIf { me.deployment.isNotEmpty() } ?: return false
        return welcome.deployment != me.deployment || (welcome.incarnation ?: ORIGINAL) != me.incarnation
    }

    suspend fun awaitOnline(): Connection {
        while (true) online?.let { return it } ?: loggedIn.await()
    }

    /** Returns the key for HTTP. Only a new login shows whether a refused token has ended. */
    suspend fun key(refused: String?): String {
        if (refused == "$user~${me.token}") {
            online?.drop()
            loggedIn.await()
        }
        while (me.token.isEmpty()) loggedIn.await()
        return "$user~${me.token}"
    }

    suspend fun request(name: String, fields: Fields): ServerFrame = awaitOnline().request(name, fields)

    /** Returns null if the node refuses for good, as for a conversation that does not exist. */
    suspend fun ask(name: String, fields: Fields): ServerFrame? = try {
        request(name, fields)
    } catch (e: RefusedException) {
        if (e.isRetryable) throw e else null
    }

    suspend fun history(conversation: String, fields: Fields): HistoryPage? =
        ask("history", fields + ("conversation" to conversation))?.history

    suspend fun setAway(away: Boolean) {
        val isLaunch = !isAway && online == null && !isUnreachable
        isAway = away
        if (!away && !isLaunch) wake()
        tellPresence()
    }

    /** Waits before the next attempt, for minutes in the background, and at most until [wake]. */
    suspend fun backOff(failures: Int, retryAfterMs: Long = 0) = woken.await(retryAfterMs + backoff(failures, isAway))

    /** Ends a pause, or tests the connection. */
    fun wake() {
        failures = 0
        woken.fire()
        connection?.doubt()
    }

    /** The outbox has a new entry. In the background that ends the back-off, unless the node has set a delay. */
    fun hurry() {
        if (!isAway || steadyTime() < notBefore) return
        failures = 0
        woken.fire()
    }

    /** Throws if the device was logged out. The next login would deliver what it queues. */
    fun requireLogin() {
        if (refusesWrites) throw RefusedException("revoked", "the device was logged out, and has not logged in again")
    }

    suspend fun keepOnline(): Nothing {
        while (true) {
            state.value = State(Phase.CONNECTING)
            save()
            rows.commit()
            try {
                connect()
            } catch (e: ParleyException) {
                currentCoroutineContext().ensureActive()
                isUnreachable = true
                changed.fire()
                if (!mayRetry(e)) {
                    rows.commit()
                    throw ClosedException(e.code, e.text, e)
                }
                state.value = State(Phase.OFFLINE, e)
                notBefore = steadyTime() + e.retryAfterMs
                if (!skipsBackoff) backOff(failures++, e.retryAfterMs)
                skipsBackoff = false
            }
        }
    }

    private suspend fun connect(): Nothing {
        if (me.token.isEmpty() && credentials == null) credentials = askForCredentials()
        val next = untried.removeFirstOrNull() ?: url.also { untried = ArrayDeque(nodes) }
        val opened = Connection(options.client ?: defaultClient, next, ::receive)
        connection = opened
        address = next
        opened.serve {
            orNull { logIn(opened) } // `receive` ends the connection at a refusal.
        }
    }

    private suspend fun askForCredentials(): Credentials = try {
        withContext(Dispatchers.IO) { login(me.word) }
    } catch (e: Exception) {
        throw e as? ParleyException ?: NetworkException("login has thrown $e", e)
    }

    private suspend fun logIn(to: Connection) {
        to.request("hello", mapOf("agent" to "parley-chat-kotlin", "user" to user, "features" to listOf("rich")))
        val given = credentials ?: Token(me.token)
        val fields = mapOf(
            "name" to user,
            "kind" to options.kind,
            "label" to options.label,
            given.field to given.secret,
            "row_updates" to true.takeIf { isExact },
            "compact" to compact,
            "profiles" to compact,
            "max_backlog" to maxBacklog.takeIf { it > 0 },
        )
        to.request("login", fields + if (given is Token) "resume" to resume() else "device" to me.word)
        if (isAway) tellPresence()
    }

    /** The next login repeats it, so it may fail. */
    suspend fun tellPresence() =
        orNull { online?.request("set_presence", mapOf("state" to if (isAway) "away" else "active")) }

    private fun receive(frame: ServerFrame) {
        frame.closing?.let {
            learn(it.elsewhere)
            skipsBackoff = it.elsewhere.isNotEmpty() && online != null
        }
        if (frame.closing != null || online == null) {
            isStillLoggedIn = (frame.error?.stillLoggedIn ?: frame.closing?.stillLoggedIn) == true
            refusalOf(frame)?.let { throw it }
        }
        frame.session?.takeIf { online == null }?.let { accept(it.device, it.token, it.time, it.deviceCreated) }
        links.receive(frame)
        listeners.toList().forEach { it(frame) }
        changed.fire()
        if (isReset(frame)) {
            if (me.since != 0L) me.isBehind = true
            me.accountCreated = null
            wasReset = online == null
        }
        frame.session?.accountCreated?.let {
            me.accountCreated = it
            save()
        }
        frame.welcome?.let {
            learn(it.nodes)
            features = it.features
            me.deployment = it.deployment
            me.incarnation = it.incarnation ?: ORIGINAL
        }
    }

    private fun accept(device: String, token: String?, time: Long, deviceCreated: Long?) {
        steadyOffset = time - steadyTime() * 1000
        me.clockOffset = time - System.currentTimeMillis() * 1000
        credentials?.let {
            me.isLent = it is Token
            me.token = if (it is Token) it.secret else token.orEmpty()
        }
        me.devices = (listOf(device) + me.devices).distinct().take(16)
        // An older node does not tell whether it has kept the device of a short token.
        val isSameDevice = if (deviceCreated == null) {
            !me.isLent && credentials == null
        } else {
            deviceCreated == me.deviceCreated && (me.isLent || credentials == null)
        }
        if (me.since == 0L) me.since = time else me.isBehind = me.isBehind || !isSameDevice
        me.deviceCreated = deviceCreated
        save()
        credentials = null
        wasNewTokenRefused = false
        wasReset = false
        isLoggedOut = false
        refusesWrites = false
        failures = 0
        online = connection
        isUnreachable = false
        loggedIn.fire()
        state.value = State(Phase.ONLINE)
    }

    private fun learn(others: List<String>) {
        val urls = others.map { it.replaceFirst(Regex("^ws"), "http").trimEnd('/') }
        if (urls.isNotEmpty()) nodes = urls.filter { it != url && it.toHttpUrlOrNull() != null }
        untried = ArrayDeque(nodes)
    }

    private fun mayRetry(error: ParleyException): Boolean {
        val wasOnline = online != null
        val given = credentials
        val wasExpected = expectsLateLogin
        val keepsCache = isStillLoggedIn || error.code == "token_expired"
        isStillLoggedIn = false
        refusesWrites = isLoggedOut
        online = null
        credentials = given as? Password // A token may expire while the node is away.
        expectsLateLogin = error.code != "replaced"
        if (error.code == "replaced") return wasExpected
        if (error.code in setOf("revoked", "wrong_credentials", "token_expired") && me.token.isNotEmpty()) {
            if (!keepsCache) onLoggedOut()
            isLoggedOut = !keepsCache && !wasReset
            me.token = ""
            save()
            skipsBackoff = true
            return error.code != "revoked"
        }
        if (wasOnline) return error.code !in setOf("displaced", "locked")
        // A logout may have ended a new short token on its way here.
        if (error.code == "wrong_credentials" && given is Token && (keepsCache || !wasNewTokenRefused)) {
            wasNewTokenRefused = true
            return true
        }
        return error.isRetryable || (error.code == "token_expired" && given is Token)
    }
}
