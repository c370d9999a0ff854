package parley.chat.testing

import kotlinx.coroutines.runBlocking
import kotlinx.serialization.json.JsonArray
import kotlinx.serialization.json.JsonObject
import kotlinx.serialization.json.JsonPrimitive
import kotlinx.serialization.json.decodeFromJsonElement
import kotlinx.serialization.json.encodeToJsonElement
import kotlinx.serialization.json.jsonObject
import parley.chat.Backend
import parley.chat.model.IssueTokenBody
import parley.chat.model.PutRoomBody
import parley.chat.model.PutUserBody
import parley.chat.model.ShortToken
import parley.chat.model.WebhookEvent
import parley.chat.model.WebhookEventSerializer
import parley.chat.parleyJson
import java.io.File
import java.time.Instant
import java.util.concurrent.ConcurrentHashMap

private const val TOKEN_SECONDS = 86_400L
private val fieldsWithUsers = listOf("sender", "user", "to", "other", "contact", "members")

/**
 * A private node for a test. JUnit closes one in a field with `@AutoClose`. docs/build/testing.md explains it.
 *
 * All calls block. `user` is always the app's id, and `room` the app's key.
 */
class DevNode private constructor(private val shared: Shared, private val tenant: String?) : AutoCloseable {
    /** The state that a node has once for all its tenants. */
    private class Shared(val server: Server) {
        val requests = Captures(server, "webhooks", WebhookRequest.serializer())
        val pushes = Captures(server, "pushes", Push.serializer())

        /** Users' names by tenant and id. A closed account can no longer be looked up. */
        val names = ConcurrentHashMap<Pair<String?, String>, String>()
    }

    class Builder {
        private var setup: File? = null
        private var tenant: String? = null
        private var command = emptyList<String>()
        private val users = LinkedHashSet<String>()
        private val rooms = LinkedHashMap<String, Array<out String>>()
        private val options = ArrayList<String>()
        private val env = HashMap<String, String>()

        fun setup(path: String) = apply { setup = File(path).absoluteFile }

        fun users(vararg ids: String) = apply { users += ids }

        /** The members are created too. */
        fun room(key: String, vararg members: String) = users(*members).apply { rooms[key] = members }

        /** Sets the tenant of these users and rooms, and of the returned node. */
        fun tenant(name: String) = apply { tenant = name }

        /** Adds options of parleyd. */
        fun options(vararg words: String) = apply { options += words }

        /** Adds a variable, such as one that the setup file names. */
        fun env(name: String, value: String) = apply { env[name] = value }

        /** Replaces `parleyd`, like PARLEYD_COMMAND. It may have {port}, {operator_port} and {setup_dir}. */
        fun command(vararg words: String) = apply { command = words.toList() }

        /** Starts a node with new data on free ports. */
        fun start(): DevNode {
            require(setup?.exists() != false) { "the setup file $setup does not exist" }
            val server = startServer(env) { Command(setup, options, command, env) }
            return runCatching {
                val node = DevNode(Shared(server), tenant)
                for (user in users) node.addUser(user)
                for ((room, members) in rooms) node.addRoom(room, *members)
                node
            }.onFailure { server.close() }.getOrThrow()
        }
    }

    private val ready = shared.server.ready
    val url = ready.url
    val operatorUrl = ready.operatorUrl
    val adminAddress = ready.adminAddress
    val dataDir = ready.dataDir
    val adminKey = ready.adminKey

    /** An API key with all scopes. */
    val apiKey = ready.apiKey

    /** The API keys of the setup file, by names such as `shop/backend`. */
    val keys = ready.keys
    val webhooks = ready.webhooks
    val feeds = ready.feeds

    /** A client with [apiKey]. */
    val backend = Backend(url, apiKey).let { if (tenant == null) it else it.inTenant(tenant) }

    /** The node's warnings so far. */
    val log get() = "${shared.server.log}"

    /** Returns the same node, with the ids, the keys and the [backend] of a tenant. */
    fun inTenant(tenant: String) = DevNode(shared, tenant)

    /** Creates a user whose display name is the id, and returns Parley's name for it. */
    fun addUser(user: String): String {
        runBlocking { backend.putUser("id:$user", PutUserBody(displayName = user)) }
        return userName(user)
    }

    /** Creates a managed room whose title is the key, and returns Parley's id for it. */
    fun addRoom(room: String, vararg members: String): String =
        runBlocking { backend.putRoom("key:$room", PutRoomBody(room, members.map { "id:$it" })).room }

    fun userName(user: String): String =
        shared.names.getOrPut(tenant to user) { runBlocking { backend.getProfile("id:$user").name } }

    fun roomId(room: String): String = runBlocking { backend.getRoom("key:$room").room }

    /** Issues a short token, which holds for a day of the node's clock. */
    @JvmOverloads
    fun token(user: String, device: String = "test"): ShortToken =
        runBlocking { backend.issueToken("id:$user", IssueTokenBody(TOKEN_SECONDS, device)) }

    /** Returns a client with such a token. */
    @JvmOverloads
    fun device(user: String, device: String = "test") = token(user, device).run { Backend(url, "$name~$token") }

    /** Moves the node's clock, and returns its time when all that became due has fired. */
    fun advance(seconds: Long): Instant = shared.server.advance(seconds)

    fun webhookRequests(): List<WebhookRequest> = shared.requests.all()

    /** Returns the webhook events so far, each once. */
    @JvmOverloads
    fun events(type: String? = null, user: String? = null, room: String? = null, webhook: String? = null) =
        selectEvents(webhookRequests(), type, user, room, webhook).values.toList()

    /** Returns the first such event that no earlier wait has returned. */
    @JvmOverloads
    fun waitForEvent(
        type: String,
        user: String? = null,
        room: String? = null,
        webhook: String? = null,
        seconds: Long = 30,
    ): WebhookEvent = shared.requests.waitFor("event $type for user=$user, room=$room, webhook=$webhook", seconds) {
        selectEvents(it, type, user, room, webhook)
    }

    /** Returns the pushes so far. */
    @JvmOverloads
    fun pushes(user: String? = null, room: String? = null): List<Push> =
        selectPushes(shared.pushes.all(), user, room).values.toList()

    /** Returns the first such push that no earlier wait has returned. */
    @JvmOverloads
    fun waitForPush(user: String? = null, room: String? = null, seconds: Long = 30): Push =
        shared.pushes.waitFor("push for user=$user, room=$room", seconds) { selectPushes(it, user, room) }

    /** Ends the node, which deletes its data. Without this call it ends with the process. */
    override fun close() = shared.server.close()

    private fun matcher(user: String?, room: String?): (JsonObject) -> Boolean {
        val name = user?.let { JsonPrimitive(userName(it)) }
        val id = room?.let { JsonPrimitive(roomId(it)) }
        return { fields ->
            val names = fieldsWithUsers.flatMap { fields[it] as? JsonArray ?: listOf(fields[it]) }
            (name == null || name in names) && (id == null || fields["conversation"] == id)
        }
    }

    private fun selectEvents(
        requests: List<WebhookRequest>,
        type: String?,
        user: String?,
        room: String?,
        webhook: String?,
    ): Map<String, WebhookEvent> {
        require(type == null || type in WebhookEventSerializer.tags) { "no event has the type $type" }
        val id = webhook?.let { requireNotNull(webhooks[it]) { "the setup file has no webhook $it" }.id }
        val matches = matcher(user, room)
        return requests.filter { id == null || it.webhook == id }
            .map { parleyJson.parseToJsonElement(it.body).jsonObject["data"] }
            .filterIsInstance<JsonArray>().flatten() // The others are questions to the before-send hook.
            .filter { matches(it.jsonObject.getValue("data").jsonObject) }
            .map { parleyJson.decodeFromJsonElement<WebhookEvent>(it) }
            .filter { type == null || it.type == type }
            .associateBy { "$webhook ${it.id}" }
    }

    private fun selectPushes(pushes: List<Push>, user: String?, room: String?): Map<String, Push> {
        val matches = matcher(user, room)
        return pushes.filter { matches(parleyJson.encodeToJsonElement(it).jsonObject) }.associateBy { "${it.number}" }
    }
}
