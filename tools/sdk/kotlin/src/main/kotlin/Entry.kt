package parley.chat

import kotlinx.coroutines.CompletableDeferred
import kotlinx.coroutines.Deferred
import kotlinx.coroutines.InternalForInheritanceCoroutinesApi
import kotlinx.coroutines.Job
import kotlinx.serialization.Serializable
import kotlinx.serialization.Transient
import kotlinx.serialization.json.JsonArray
import kotlinx.serialization.json.JsonElement
import kotlinx.serialization.json.JsonObject
import kotlinx.serialization.json.JsonPrimitive
import kotlinx.serialization.json.decodeFromJsonElement
import kotlinx.serialization.json.jsonObject
import parley.chat.model.ClientId
import parley.chat.model.Error
import parley.chat.model.FileInput
import parley.chat.model.Message
import parley.chat.model.Sent
import parley.chat.model.ServerFrame
import java.util.concurrent.atomic.AtomicInteger

/** A message, a revision or a vote that the node has not stored. */
@Serializable
data class Unsent(
    val key: Long,
    val conversation: String,
    /** The name of the request: `send`, `revise` or `vote`. */
    val request: String,
    val fields: JsonObject,
    /** The node has refused it while no call was waiting. It stays until [Chat.retry] or [Chat.discard]. */
    val refusal: Error? = null,
) {
    val text: String? get() = (fields["text"] as? JsonPrimitive)?.content
}

@Serializable
internal class Vote(val seq: Long, val options: List<Long>)

/** An entry of the outbox. A counter holds only for the device under whose id the entry has left. */
@Serializable
internal class Entry(
    var unsent: Unsent,
    var device: String = "",
    var counter: Long = 0,
    var tried: Long = 0,
    val written: Long = 0,
    /** The names of the copies of its first attachments. */
    val copies: List<String> = emptyList(),
    /** The cache has its record, so windows no longer show the entry. */
    var isFolded: Boolean = false,
    var sent: Sent? = null,
    /** The entry's place in the outbox after a retry. */
    var retried: Long? = null,
    /** The first seq that the device lacked when the entry was written. */
    var unseenFrom: Long? = null,
) {
    /** Copies or uploads the files. */
    @Transient var work: Job? = null

    @Transient var isCopying = false

    @Transient var failures = 0

    @Transient var uploadedOn: Connection? = null

    @Transient var progress: Double? = if (copies.isEmpty()) null else 0.0

    @Transient private var drafted: Triple<Unsent, Sent?, Message>? = null

    val key get() = unsent.key
    val conversation get() = unsent.conversation
    val order get() = retried ?: key
    val vote get() = if (unsent.request == "vote") parleyJson.decodeFromJsonElement<Vote>(unsent.fields) else null
    val namesSeq
        get() = unsent.request != "send" || listOf("reply_to", "thread").any { "${unsent.fields[it] ?: 0}" != "0" }
    val clientId get() = ClientId(device, "$counter")
    val isPlain get() = isPlain(unsent.request, unsent.fields)
    val row get() = OUTBOX + "$key".padStart(16, '0')

    /** Of two entries with the same subject, the newer one replaces the older. A message has none. */
    val subject
        get() = unsent.fields.takeIf { unsent.request != "send" }?.run {
            listOf(conversation, get("target") ?: get("seq"), get("reaction") ?: get("change"))
        }

    var attachments: List<FileInput>
        get() = (unsent.fields["attachments"] as? JsonArray).orEmpty()
            .map { parleyJson.decodeFromJsonElement(FileInput.serializer(), it) }
        set(files) {
            val list = JsonArray(files.map { parleyJson.encodeToJsonElement(FileInput.serializer(), it) })
            unsent = unsent.copy(fields = JsonObject(unsent.fields + ("attachments" to list)))
        }

    /** Returns the record that the node will probably make of the entry. */
    fun draft(user: String): Message {
        drafted?.takeIf { it.first === unsent && it.second === sent }?.let { return it.third }
        val header = mapOf(
            "type" to (mapOf("send" to "message", "revise" to "revision")[unsent.request] ?: "vote"),
            "conversation" to conversation, "seq" to (sent?.seq ?: 0), "ordinal" to 0,
            "time" to (sent?.time ?: written), "expires" to sent?.expires,
            "sender" to user, "sender_id" to userId(user),
            "client_id" to sent?.let { mapOf("device" to device, "counter" to "$counter") },
        )
        val decode = { fields: Fields ->
            parleyJson.decodeFromJsonElement(Message.serializer(), jsonOf(fields + header))
        }
        val draft = try {
            decode(unsent.fields + files())
        } catch (_: IllegalArgumentException) { // A request may leave out what a record must have.
            decode(unsent.fields.filterValues { it is JsonPrimitive })
        }
        return draft.also { drafted = Triple(unsent, sent, it) }
    }

    /** One attachment without a text is stored as `file`. */
    private fun files(): Fields {
        val complete = { file: JsonElement -> mapOf("type" to "", "sha256" to "") + file.jsonObject }
        val all = (unsent.fields["attachments"] as? JsonArray)?.map(complete)
        val single = all?.singleOrNull()?.takeIf { unsent.text.isNullOrEmpty() }
        return mapOf(
            "file" to (single ?: unsent.fields["file"]?.let(complete)),
            "attachments" to all.takeIf { single == null },
        )
    }
}

/** The result of an entry. A refusal counts as seen only if a caller awaits it, and [onSeen] then discards it. */
@OptIn(InternalForInheritanceCoroutinesApi::class)
internal class Outcome<T>(
    val result: CompletableDeferred<T>,
    private val answerIn: (ServerFrame) -> T?,
    private val onSeen: () -> Unit,
) : Deferred<T> by result {
    private val waiters = AtomicInteger()
    val isAwaited get() = waiters.get() > 0 && result.isActive

    fun complete(answer: ServerFrame) = answerIn(answer)?.let(result::complete)

    override suspend fun await(): T {
        waiters.incrementAndGet()
        try {
            return result.await()
        } catch (e: RefusedException) {
            onSeen()
            throw e
        } finally {
            waiters.decrementAndGet()
        }
    }
}
