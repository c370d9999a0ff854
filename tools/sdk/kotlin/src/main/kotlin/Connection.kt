package parley.chat

import kotlinx.coroutines.CompletableDeferred
import kotlinx.coroutines.channels.Channel
import kotlinx.coroutines.channels.trySendBlocking
import kotlinx.coroutines.coroutineScope
import kotlinx.coroutines.launch
import kotlinx.serialization.json.JsonArray
import kotlinx.serialization.json.JsonElement
import kotlinx.serialization.json.JsonObject
import okhttp3.OkHttpClient
import okhttp3.Request
import okhttp3.Response
import okhttp3.WebSocket
import okhttp3.WebSocketListener
import parley.chat.model.ServerFrame

internal fun refusalOf(frame: ServerFrame): RefusedException? =
    frame.error?.run { RefusedException(code, text, retryable, retryAfterMs ?: 0, stopped == true) }
        ?: frame.closing?.run { RefusedException(code, text, retryable, retryAfterMs ?: 0) }

private fun depthOf(value: JsonElement): Int =
    ((value as? JsonObject)?.values ?: value as? JsonArray)?.let { 1 + (it.maxOfOrNull(::depthOf) ?: 0) } ?: 0

/** One WebSocket to a node: matches answers to requests, and stays within the node's credit. */
internal class Connection(client: OkHttpClient, url: String, private val onFrame: (ServerFrame) -> Unit) {
    private class Waiting(val id: Long, val text: String, val cost: Int)

    private val texts = Channel<String>(MAX_UNREAD_FRAMES)
    private val answers = HashMap<Long, CompletableDeferred<ServerFrame>>()
    private val queue = ArrayDeque<Waiting>()
    private val costs = HashMap<Long, Int>() // The requests that have left, and hold credit.
    private val probed = Signal()
    private var lastId = 0L
    private var maxRequests = 1L
    private var maxBytes = 1L
    private var receivedAt = steadyTime()
    private var deadline: Long? = null // The connection is dead unless a frame comes by then.
    private var hasAnswered = false
    private var isClosed = false

    private val socket = client.newWebSocket(
        Request.Builder().url("$url/v1/stream").header("Sec-WebSocket-Protocol", "parley.json.1").build(),
        object : WebSocketListener() {
            override fun onMessage(webSocket: WebSocket, text: String) {
                texts.trySendBlocking(text)
            }

            override fun onClosing(webSocket: WebSocket, code: Int, reason: String) {
                webSocket.close(1000, null) // Otherwise OkHttp keeps the connection.
                texts.close(NetworkException("$url has closed the connection with $code"))
            }

            override fun onFailure(webSocket: WebSocket, t: Throwable, response: Response?) {
                texts.close(NetworkException("the connection to $url has failed: $t", t))
            }
        },
    )

    /** Requests leave in the order of the calls. */
    suspend fun request(name: String, fields: Fields = emptyMap()): ServerFrame {
        if (isClosed) throw NetworkException("the connection broke")
        val body = jsonOf(fields)
        val text = jsonOf(mapOf("id" to ++lastId, name to body)).toString().wellFormed()
        val size = text.toByteArray().size
        if (size > MAX_REQUEST_BYTES) {
            throw RefusedException("too_large", "the request has $size bytes, and a node takes $MAX_REQUEST_BYTES")
        }
        if (depthOf(body) > MAX_FIELD_DEPTH) {
            throw RefusedException("malformed", "the request has over $MAX_FIELD_DEPTH levels")
        }
        val answer = CompletableDeferred<ServerFrame>().also { answers[lastId] = it }
        queue.add(Waiting(lastId, text, if (name in PAGED_REQUESTS) PAGE_CREDIT else size + 256))
        flush()
        return answer.await()
    }

    /** Sends a frame that takes no credit and gets no answer. */
    fun tell(name: String, fields: Fields = emptyMap()) {
        socket.send(jsonOf(mapOf(name to fields)).toString())
    }

    /** Ends the connection unless it answers soon. An attempt without any answer so far ends at once. */
    fun doubt() = if (hasAnswered) probe(PING_TIMEOUT_ON_WAKE) else drop()

    fun drop() = socket.cancel()

    /** Runs [logIn] beside the connection, and throws the error that has ended it. */
    suspend fun serve(logIn: suspend () -> Unit): Nothing = try {
        coroutineScope {
            launch { logIn() }
            launch { watch() }
            read()
        }
    } finally {
        isClosed = true
        socket.cancel()
        texts.cancel()
        answers.values.forEach { it.completeExceptionally(NetworkException("the connection broke")) }
    }

    private suspend fun read(): Nothing {
        while (true) {
            val text = texts.receive()
            receivedAt = steadyTime()
            deadline = null
            hasAnswered = true
            val frames = try {
                parleyJson.parseToJsonElement(text).let { it as? JsonArray ?: listOf(it) }
                    .map { parleyJson.decodeFromJsonElement(ServerFrame.serializer(), it) }
            } catch (e: IllegalArgumentException) {
                throw NetworkException("the node sent a malformed frame: ${e.message}", e)
            }
            frames.forEach(::receive)
            flush()
        }
    }

    private fun receive(frame: ServerFrame) {
        frame.welcome?.let {
            maxRequests = it.creditSends
            maxBytes = it.creditBytes
        }
        if (frame.ping != null) tell("pong")
        onFrame(frame)
        costs.remove(frame.id ?: return)
        answers.remove(frame.id)?.run { refusalOf(frame)?.let(::completeExceptionally) ?: complete(frame) }
    }

    private fun flush() {
        while (queue.isNotEmpty()) {
            val hasCredit = costs.size < maxRequests && costs.values.sum() + queue.first().cost <= maxBytes
            if (!hasCredit && costs.isNotEmpty()) return
            val next = queue.removeAt(0)
            costs[next.id] = next.cost
            socket.send(next.text)
        }
    }

    /** The ping does not wait for credit, because a refusal is a sign of life too. */
    private fun probe(patience: Long) {
        deadline = minOf(deadline ?: Long.MAX_VALUE, steadyTime() + patience)
        socket.send("""{"id":${++lastId},"ping":{}}""")
        probed.fire()
    }

    private suspend fun watch(): Nothing {
        while (true) {
            val left = (deadline ?: (receivedAt + MAX_SILENCE)) - steadyTime()
            when {
                left > 0 -> probed.await(left)
                deadline == null -> probe(PING_TIMEOUT)
                else -> throw NetworkException("the node has not answered a ping")
            }
        }
    }
}

/** Returns null if the request is refused or its connection breaks. */
internal inline fun <T> orNull(request: () -> T): T? = try {
    request()
} catch (_: ParleyException) {
    null
}
