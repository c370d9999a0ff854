package parley.chat

import kotlinx.coroutines.withTimeoutOrNull
import kotlinx.serialization.json.jsonObject
import okhttp3.RequestBody
import okio.Buffer
import parley.chat.model.Change

/** The routes that matter for sealed conversations, with the requests that they stand for. */
private val requestsOfRoutes = mapOf(
    "POST /v1/conversations/{conversation}/messages" to "send",
    "PATCH /v1/conversations/{conversation}/messages/{seq}" to "revise",
    "POST /v1/conversations/{conversation}/growing" to "grow",
    "POST /v1/conversations/{conversation}/search" to "search",
    "PUT /v1/conversations/{conversation}/messages/{seq}/annotations/{annotation}" to "annotate",
    "PUT /v1/conversations/{conversation}/messages/{seq}/vote" to "vote",
    "POST /v1/conversations/{conversation}/signals" to "signal",
    "POST /v1/conversations/{conversation}/scheduled" to "schedule",
    "POST /v1/contacts/{name}/{change}" to "change_contact",
    "POST /v1/rooms" to "create_room",
)

private fun fieldsOf(body: RequestBody): Fields =
    parleyJson.parseToJsonElement(Buffer().also(body::writeTo).readUtf8()).jsonObject

/** Keeps the HTTP calls of a chat from sending plain content for a sealed conversation. */
internal class GuardedRoutes(
    private val session: Session,
    private val sealed: SealedConversations,
    private val tasks: Tasks,
) {
    suspend fun call(route: String, path: Fields, body: RequestBody?, send: suspend () -> ByteArray): ByteArray {
        val request = requestsOfRoutes[route] ?: return send()
        // The text of a growing message is a stream, which can be read only once.
        val content = if (request == "grow") mapOf("text" to "") else body?.let(::fieldsOf).orEmpty()
        val fields = jsonOf(path + content).jsonObject
        return tasks.call {
            val conversation = sealed.addressee(request, fields)
            val answer = sealed.guard(conversation) {
                if (conversation != null && isSealed(conversation)) throw sealedOnly()
                send()
            }
            if (request == "create_room") sealed.noteCreated(fields, parse(Change.serializer(), answer).room)
            answer
        }
    }

    /** Only the stream can ask. A call waits for it as long as for an answer over HTTP. */
    private suspend fun isSealed(conversation: String): Boolean {
        session.key(null)
        val connection = withTimeoutOrNull(HTTP_TIMEOUT) { session.awaitOnline() }
        return sealed.check(connection ?: throw NetworkException("the chat is offline"), conversation)
    }
}
