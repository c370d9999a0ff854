package parley.chat

import kotlinx.coroutines.CoroutineScope
import kotlinx.coroutines.CoroutineStart
import kotlinx.coroutines.Deferred
import kotlinx.coroutines.Dispatchers
import kotlinx.coroutines.Job
import kotlinx.coroutines.channels.Channel
import kotlinx.coroutines.flow.Flow
import kotlinx.coroutines.flow.MutableStateFlow
import kotlinx.coroutines.flow.catch
import kotlinx.coroutines.flow.filterIsInstance
import kotlinx.coroutines.flow.filterNotNull
import kotlinx.coroutines.flow.first
import kotlinx.coroutines.flow.map
import kotlinx.coroutines.flow.receiveAsFlow
import kotlinx.coroutines.launch
import kotlinx.coroutines.plus
import kotlinx.coroutines.runBlocking
import kotlinx.coroutines.withContext
import kotlinx.serialization.json.Json
import kotlinx.serialization.json.JsonArray
import kotlinx.serialization.json.JsonElement
import kotlinx.serialization.json.JsonObject
import kotlinx.serialization.json.JsonPrimitive
import kotlinx.serialization.json.buildJsonObject
import kotlinx.serialization.json.decodeFromJsonElement
import kotlinx.serialization.json.encodeToJsonElement
import kotlinx.serialization.json.jsonObject
import kotlinx.serialization.json.jsonPrimitive
import kotlinx.serialization.json.longOrNull
import okio.ByteString.Companion.toByteString
import parley.chat.model.ContentMessage
import parley.chat.model.Message
import parley.chat.model.SendMessageBody
import parley.chat.model.Sent
import parley.chat.model.Watching
import java.io.File
import java.net.URI
import java.util.concurrent.ConcurrentHashMap

// Lets the conformance suite drive the library (tests/clients/README.md).

private val contentFields = setOf("text", "thread", "mentions", "reply_to", "poll")
private val empty = JsonObject(emptyMap())

private inline fun <reified T> named(name: String, value: T) =
    buildJsonObject { put(name, parleyJson.encodeToJsonElement(value)) }

@Synchronized
private fun write(line: Map<String, JsonElement>) {
    System.out.write("${JsonObject(line)}\n".toByteArray())
    System.out.flush()
}

private fun JsonObject.text(name: String) = getValue(name).jsonPrimitive.content

private fun Unsent.asRefused() = mapOf("text" to text, "code" to refusal?.code)

private fun JsonObject.number(name: String) = this[name]?.jsonPrimitive?.longOrNull

private inline fun <reified T> extended(value: T, vararg fields: Pair<String, Any?>) =
    jsonOf(parleyJson.encodeToJsonElement(value).jsonObject + fields)

private val Message.files get() = (this as? ContentMessage)?.run { attachments ?: listOfNotNull(file) }.orEmpty()

private fun WindowRow.asJson(state: WindowState) = extended(
    message,
    "key" to key,
    "name" to name,
    "file" to message.files.firstOrNull()?.name,
    "links" to message.files.flatMap { listOfNotNull(it.url, it.thumbnail?.url) },
    "avatar" to state.people[message.sender]?.avatarUrl,
    "receipt" to receipt?.name?.lowercase(),
    "reacted" to reacted,
    "refused" to unsent?.refusal?.code,
)

private fun WindowState.asJson(watching: Watching?) = mapOf(
    "messages" to rows.map { it.asJson(this) },
    "at_end" to isAtEnd,
    "pins" to pins.map { (it as? ContentMessage)?.text },
    "typing" to typing,
    "can" to can,
    "sealed" to isSealed,
    "watching" to watching?.let { mapOf("member" to it.member) },
).let(::jsonOf)

internal fun ListTotals.asJson() = mapOf(
    "total" to total,
    "unread" to unread,
    "muted_unread" to mutedUnread,
    "mentions" to mentions,
    "thread_mentions" to threadMentions,
).let(::jsonOf)

private fun ListState.asJson() = mapOf(
    "conversations" to conversations.map { extended(it.conversation, "title" to it.title, "picture" to it.pictureUrl) },
    "totals" to totals.asJson(),
).let(::jsonOf)

internal fun JsonObject.texts(name: String) = (this[name] as? JsonArray).orEmpty().map { it.jsonPrimitive.content }

internal fun filterOf(x: JsonObject) = ListFilter(
    tags = x.texts("tags") + listOfNotNull(x["tag"]?.jsonPrimitive?.content),
    title = x["title"]?.jsonPrimitive?.content.orEmpty(),
    unread = "${x["unread"]}" == "true",
    hidden = x["which"]?.jsonPrimitive?.content == "hidden",
)

private class Adapter(val chat: Chat, val scope: CoroutineScope) {
    private val isStalled = MutableStateFlow(false)
    private val lives = HashMap<String, MutableStateFlow<JsonElement?>>()
    private val windows = HashMap<Pair<String, Long?>, Window>()
    private val lists = HashMap<ListFilter, LiveList>()
    private val watches = ConcurrentHashMap<String, RoomWatch>()
    private var pieces = Channel<String>()

    init {
        scope.launch(Dispatchers.Unconfined) {
            chat.state.collect { (phase, error) ->
                val state = mapOf("name" to phase.name.lowercase(), "code" to error?.code)
                if (phase != State.Phase.CLOSED) write(named("state", state))
            }
        }
        scope.launch {
            chat.records.catch { /* The state has the reason. */ }.filterIsInstance<ContentMessage>().collect { x ->
                isStalled.first { !it }
                write(named("message", x))
            }
        }
    }

    private suspend fun present(key: String, flow: Flow<JsonElement>) = lives.getOrPut(key) {
        MutableStateFlow<JsonElement?>(null).also { last -> scope.launch { flow.collect(last) } }
    }.filterNotNull().first()

    private fun windowOf(to: String, x: JsonObject) = windows.getOrPut(chat.idOf(to) to x.number("thread")) {
        chat.window(to, x.number("size")?.toInt() ?: 20, x.number("thread"), x.number("at")).apply {
            scope.launch(Dispatchers.Unconfined) { states.collect { write(named("window", it.asJson(watching(to)))) } }
        }
    }

    private fun watching(to: String) = watches[to]?.state?.value?.watching

    private suspend fun listed(filter: ListFilter) =
        lists.getOrPut(filter) { chat.liveList(filter) }.state.first { it.isLoaded }

    private suspend fun media(to: String, x: JsonObject): ByteArray? {
        val seq = x.number("seq") ?: return chat.media(
            listed(ListFilter()).conversations.find { it.conversation.conversation == chat.idOf(to) }?.pictureUrl,
        )
        val state = windowOf(to, x).states.first()
        val message = state.rows.find { it.message.seq == seq }?.message ?: return null
        if ("${x["avatar"]}" == "true") return state.people[message.sender]?.let { chat.media(it) }
        val file = message.files.getOrNull(x.number("index")?.toInt() ?: 0) ?: return null
        return chat.media(file, thumbnail = "${x["thumbnail"]}" == "true")
    }

    private fun refusedIn(to: String) =
        chat.unsent.value.filter { it.conversation == chat.idOf(to) && it.refusal != null }

    suspend fun carryOut(name: String, x: JsonObject, onQueued: () -> Unit): JsonElement {
        val to = x["to"]?.jsonPrimitive?.content.orEmpty()
        val key = "$name ${chat.idOf(to)}"
        val content = parleyJson.decodeFromJsonElement<SendMessageBody>(
            JsonObject(
                x.filterKeys {
                    it in contentFields
                },
            ),
        )
        val seq = x.number("seq") ?: 0
        suspend fun stored(outcome: Deferred<Sent>) =
            parleyJson.encodeToJsonElement(outcome.also { onQueued() }.await())
        when (name) {
            "send" -> return stored(chat.enqueue(to, content))
            "send_file" -> return stored(chat.enqueueFile(to, OutgoingFile(File(x.text("path"))), content = content))
            "edit" -> return stored(chat.enqueueEdit(to, seq, content))
            "react" -> return stored(chat.enqueueReaction(to, seq, x.text("reaction"), "${x["on"]}" != "false"))
            "recall" -> return stored(chat.enqueueRecall(to, seq))
            "vote" -> {
                val options = parleyJson.decodeFromJsonElement<List<Long>>(x.getValue("options"))
                chat.enqueueVote(to, seq, options).also { onQueued() }.await()
            }
            "retry" -> refusedIn(to).forEach { chat.retry(it.key) }
            "outbox" -> return named("waiting", chat.unsent.value.count { it.refusal == null })
            "close_window" -> windows.remove(chat.idOf(to) to x.number("thread"))?.close()
            "read" -> chat.markRead(to, seq).also { onQueued() }.await()
            "window" -> return windowOf(to, x).states.first().asJson(watching(to))
            "move" -> when (x.text("where")) {
                "older" -> windowOf(to, x).older()
                "newer" -> windowOf(to, x).newer()
                else -> windowOf(to, x).jump(x.number("where"))
            }
            "cancel" -> {
                val unsent = windowOf(to, x).states.first().rows.find { it.key == x.text("key") }?.unsent
                return named("cancelled", unsent != null && chat.cancel(unsent.key))
            }
            "network" -> chat.networkChanged()
            "push_token" -> chat.setPushToken(x.text("app"), x.text("token"))
            "notification" -> {
                val data = x.getValue("payload").jsonObject.mapValues { (it.value as? JsonPrimitive)?.content }
                return chat.placeOf(data).let { jsonOf(mapOf("conversation" to it?.conversation, "seq" to it?.seq)) }
            }
            "request" -> {
                val frame = chat.request(x.text("name"), x["fields"]?.jsonObject ?: empty)
                return (parleyJson.encodeToJsonElement(frame).jsonObject - "id").values.firstOrNull() ?: empty
            }
            "refused" -> return named("messages", refusedIn(to).map { it.asRefused() })
            "discard" -> refusedIn(to).forEach { chat.discard(it.key) }
            "view" -> return present(key, chat.view(to).map { named("messages", it) })
            "list" -> return listed(filterOf(x["filter"]?.jsonObject ?: empty)).asJson()
            "media" -> return jsonOf(mapOf("base64" to media(to, x)?.toByteString()?.base64()))
            "presence" -> {
                chat.watch(x.texts("names"))
                return named("states", x.texts("names").associateWith { chat.presence.value[it]?.state ?: "offline" })
            }
            "watch" -> {
                val state = watches.getOrPut(to) { chat.watchRoom(to) }.state.first { it != WatchState() }
                state.error?.let { throw it.also { watches.remove(to)?.close() } }
            }
            "unwatch" -> watches.remove(to)?.close()
            "find_members" -> {
                val people = chat.findMembers(to, x.text("prefix")).people.orEmpty()
                return named("names", people.map { it.displayName }.sorted())
            }
            "can" -> return present(key, chat.can(to.ifEmpty { null }).map { named("can", it) })
            "growing" -> return present(key, chat.growing(to).map { all -> named("texts", all.map { it.text }) })
            "grow" -> {
                pieces = Channel(Channel.UNLIMITED)
                return parleyJson.encodeToJsonElement(chat.grow(to, pieces.receiveAsFlow()))
            }
            "piece" -> if ("text" in x) pieces.send(x.text("text")) else pieces.close()
            "background" -> chat.setBackground(x.text("on").toBoolean())
            "stall" -> isStalled.value = x.text("on").toBoolean()
        }
        return empty
    }
}

private suspend fun answer(id: JsonElement, command: suspend (onQueued: () -> Unit) -> JsonElement) {
    var isQueued = false
    try {
        val result = command {
            isQueued = true
            write(mapOf("id" to id, "queued" to JsonPrimitive(true)))
        }
        write(mapOf("id" to id, "ok" to result))
    } catch (e: ParleyException) {
        if (e is ClosedException && isQueued) return // The next chat sends it.
        write(named("error", mapOf("code" to e.code, "text" to e.text)) + ("id" to id))
    }
}

fun main(): Unit = runBlocking {
    val features = """["store", "views", "grow", "growing", "background", "stall", "surrogates", "can",
        "cache", "outbox", "windows", "life", "media", "filters", "presence", "watch"]"""
    write(Json.parseToJsonElement("""{"adapter": {"name": "Kotlin", "features": $features}}""").jsonObject)
    val input = System.`in`.bufferedReader()
    var adapter: Adapter? = null
    var job = Job()
    while (true) {
        val line = Json.parseToJsonElement(withContext(Dispatchers.IO) { input.readLine() } ?: break).jsonObject
        val id = line.getValue("id")
        val name = (line.keys - "id").single()
        val x = line.getValue(name).jsonObject
        when (name) {
            "open" -> answer(id) {
                val options = ChatOptions().apply { maxBacklog = x.number("max_backlog")?.toInt() ?: 0 }
                x.number("media_cache_bytes")?.let { options.mediaCacheBytes = it }
                val chat = Chat.connect(x.text("url"), x.text("user"), FileStore(File(x.text("store"))), options) {
                    if ("tokens" in x) Token(URI("${x.text("tokens")}/$it").toURL().readText()) else Jwt(x.text("jwt"))
                }
                job = Job()
                adapter = Adapter(chat, this + job)
                empty
            }
            "close", "logout" -> answer(id) {
                if (name == "logout") adapter?.chat?.logout() else adapter?.chat?.close()
                job.cancel()
                empty
            }
            else -> checkNotNull(adapter).run {
                scope.launch(start = CoroutineStart.UNDISPATCHED) { answer(id) { carryOut(name, x, it) } }
            }
        }
    }
    adapter?.chat?.close()
}
