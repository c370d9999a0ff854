package parley.chat

import kotlinx.serialization.builtins.serializer
import kotlinx.serialization.json.JsonObject
import kotlinx.serialization.json.JsonPrimitive
import kotlinx.serialization.json.contentOrNull
import kotlinx.serialization.json.jsonObject
import parley.chat.model.ContentMessage
import parley.chat.model.ErrorCode
import parley.chat.model.EventMessage
import parley.chat.model.Message
import parley.chat.model.RevisionMessage
import parley.chat.model.ServerFrame

private const val BEYOND_ALL_EPOCHS = (1L shl 53) - 1
private val contentFields =
    listOf("text", "file", "location", "kind", "body", "attachments", "data", "summary", "push", "poll")

private fun JsonObject.textOf(name: String): String? = (this[name] as? JsonPrimitive)?.contentOrNull

/** Tells whether a request shows the node what the user writes for a conversation. */
internal fun isPlain(request: String, fields: JsonObject): Boolean = when (request) {
    "change_contact" -> fields.textOf("change") == "request" && !fields.textOf("text").isNullOrEmpty()
    "vote", "signal", "schedule" -> true
    "send", "revise", "grow", "search", "annotate" -> contentFields.any { it in fields }
    else -> false
}

internal fun sealedOnly() =
    RefusedException(ErrorCode.SEALED_ONLY, "the conversation is encrypted end to end, and this library cannot encrypt")

private fun showsSealing(message: Message) = when (message) {
    is EventMessage -> message.eventKind == "sealed"
    is ContentMessage -> message.sealed != null
    is RevisionMessage -> message.sealed != null
    else -> false
}

/** Lets no plain content leave for a sealed conversation (docs/build/clients.md, S13). */
internal class SealedConversations(private val session: Session, private val rows: Rows, private val tasks: Tasks) {
    private val seen = HashSet(rows.load(SEALED, Boolean.serializer()).keys)
    private val plain = HashSet<String>() // The node has called these not sealed on this connection.

    init {
        session.listeners += ::receive
    }

    operator fun contains(conversation: String?) = conversation in seen

    /** Nothing but a logout takes this back, whatever a node answers later. */
    fun add(conversation: String) {
        if (!seen.add(conversation)) return
        rows.put(SEALED + conversation, Boolean.serializer(), true)
        tasks.spawn { rows.commit() }
    }

    fun needsAsking(conversation: String) =
        "sealing" in session.features && conversation !in seen && conversation !in plain

    /** Tells whether a conversation is sealed. It asks the node once for each connection. */
    suspend fun check(connection: Connection, conversation: String): Boolean {
        if (!needsAsking(conversation)) return conversation in seen
        try {
            val fields = mapOf("conversation" to conversation, "after" to BEYOND_ALL_EPOCHS)
            val epoch = connection.request("key_log", fields).keyLog?.epoch ?: 0
            if (epoch != 0L) add(conversation) else plain += conversation
        } catch (e: RefusedException) {
            if (e.isRetryable) throw e
            // A service may never ask. Other refusals end when the user joins, or the chat begins.
            if (e.code == ErrorCode.FORBIDDEN) plain += conversation
        }
        return conversation in seen
    }

    /** Returns the conversation for which a request has plain content, if it has any. */
    fun addressee(request: String, fields: JsonObject): String? {
        val to = when {
            !isPlain(request, fields) -> null
            request == "change_contact" -> fields.textOf("name")?.let { "@" + it.removePrefix("@") }
            else -> fields.textOf("to") ?: fields.textOf("conversation")
        }
        return to?.let { conversationId(session.me.user, it) }
    }

    /** Stands around a request with plain content for this conversation. */
    suspend fun <T> guard(conversation: String?, send: suspend () -> T): T {
        if (conversation in this) throw sealedOnly()
        try {
            return send()
        } catch (e: RefusedException) {
            if (conversation != null && e.code == ErrorCode.SEALED_ONLY) add(conversation)
            throw e
        }
    }

    fun noteCreated(fields: JsonObject, room: String) {
        if (fields.textOf("sealed") == "true") add(room)
    }

    /** Sends any request once, on the connection on which it was checked. */
    suspend fun request(name: String, fields: Fields): ServerFrame {
        val json = jsonOf(fields).jsonObject
        val conversation = addressee(name, json)
        val answer = guard(conversation) {
            val connection = session.awaitOnline()
            if (conversation != null && check(connection, conversation)) throw sealedOnly()
            connection.request(name, json)
        }
        if (name == "create_room") answer.change?.let { noteCreated(json, it.room) }
        return answer
    }

    private fun receive(frame: ServerFrame) {
        if (frame.welcome != null) plain.clear()
        val listed = frame.conversations?.conversations ?: listOfNotNull(frame.conversation)
        listed.filter { it.sealed == true }.forEach { add(it.conversation) }
        val messages = frame.history?.messages ?: frame.versions?.messages ?: listOfNotNull(frame.message)
        messages.filter(::showsSealing).forEach { add(it.conversation) }
    }
}
