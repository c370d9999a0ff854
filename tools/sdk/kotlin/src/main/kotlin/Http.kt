package parley.chat

import kotlinx.coroutines.CoroutineScope
import kotlinx.coroutines.CoroutineStart
import kotlinx.coroutines.Dispatchers
import kotlinx.coroutines.delay
import kotlinx.coroutines.future.future
import kotlinx.coroutines.suspendCancellableCoroutine
import kotlinx.serialization.DeserializationStrategy
import kotlinx.serialization.Serializable
import kotlinx.serialization.SerializationStrategy
import okhttp3.Call
import okhttp3.Callback
import okhttp3.Dispatcher
import okhttp3.Headers
import okhttp3.HttpUrl
import okhttp3.MediaType.Companion.toMediaType
import okhttp3.OkHttpClient
import okhttp3.Request
import okhttp3.RequestBody
import okhttp3.RequestBody.Companion.toRequestBody
import okhttp3.Response
import okio.BufferedSink
import java.io.IOException
import java.net.URLEncoder
import java.util.UUID
import java.util.concurrent.CompletableFuture
import java.util.concurrent.Executors
import java.util.concurrent.TimeUnit
import kotlin.coroutines.resumeWithException

/** Its threads keep no program alive. Each chat holds one of its calls, so their number has no limit. */
internal val defaultClient: OkHttpClient by lazy {
    val dispatcher = Dispatcher(Executors.newCachedThreadPool { Thread(it, "parley").apply { isDaemon = true } })
    dispatcher.maxRequests = Int.MAX_VALUE
    dispatcher.maxRequestsPerHost = MAX_IN_FLIGHT
    OkHttpClient.Builder().dispatcher(dispatcher).readTimeout(HTTP_TIMEOUT, TimeUnit.MILLISECONDS).build()
}

/**
 * Carries out the generated calls: authenticates, repeats what is safe, and throws refusals.
 *
 * [key] gets null, or a key that the node has refused. If it returns another one then, the call is repeated.
 */
internal data class Http(
    val url: HttpUrl,
    val client: OkHttpClient,
    val key: suspend (refused: String?) -> String,
    val user: String? = null,
    val guard: GuardedRoutes? = null,
    val tenant: String? = null,
) {
    suspend fun call(
        method: String,
        template: String,
        path: Fields = emptyMap(),
        query: Fields = emptyMap(),
        header: Map<String, String?> = emptyMap(),
        body: RequestBody? = null,
    ): ByteArray {
        val isSafe = (method == "GET" || "Idempotency-Key" in header) && body?.isOneShot() != true
        val content = (body ?: ByteArray(0).toRequestBody()).let { if (isSafe) it else OneShot(it) }
        val request = Request.Builder().url(urlOf(template, path, query)).headers(headersOf(header))
            .method(method, content.takeIf { method != "GET" }).build()
        val send: suspend () -> ByteArray = { sendWithKey(request, isSafe, body?.isOneShot() == true) }
        return guard?.call("$method $template", path, body, send) ?: send()
    }

    private suspend fun sendWithKey(request: Request, isSafe: Boolean, isOneShot: Boolean): ByteArray {
        val first = key(null)
        return try {
            sendRepeatedly(request, first, isSafe)
        } catch (e: RefusedException) {
            if (e.code !in setOf("token_expired", "wrong_credentials") || isOneShot) throw e
            sendRepeatedly(request, key(first).takeIf { it != first } ?: throw e, isSafe)
        }
    }

    private suspend fun sendRepeatedly(request: Request, key: String, isSafe: Boolean): ByteArray {
        val signed = request.newBuilder().apply { if (key.isNotEmpty()) header("Authorization", "Bearer $key") }.build()
        var attempts = 0
        while (true) {
            try {
                return send(signed)
            } catch (e: ParleyException) {
                if (!isSafe || !e.isRetryable || ++attempts == HTTP_ATTEMPTS || e.retryAfterMs > LONGEST_WAIT) throw e
                delay(e.retryAfterMs + backoff(attempts))
            }
        }
    }

    private fun urlOf(template: String, path: Fields, query: Fields) = url.newBuilder().apply {
        for (part in template.split("/").drop(1)) {
            val segment = path[part.removeSurrounding("{", "}")].takeIf { part.startsWith("{") }?.toString() ?: part
            require(segment !in setOf("", ".", "..")) { "$part must not be '$segment'" } // It would be another route.
            addPathSegment(segment)
        }
        for ((name, value) in query.filterValues { it != null }) {
            if (value is List<*>) addEncodedQueryParameter(name, inQuery(value)) else addQueryParameter(name, "$value")
        }
    }.build()

    /** A plain colon tells the node that an encoded comma is a part of an app's id, and separates nothing. */
    private fun inQuery(items: List<*>) = items.joinToString(",") { percentEncoded("$it").replace("id%3A", "id:") }

    private fun percentEncoded(text: String) = URLEncoder.encode(text, "UTF-8").replace("+", "%20")

    private fun headersOf(given: Map<String, String?>) = Headers.Builder().apply {
        for ((name, value) in given + mapOf("Parley-As" to user, "Parley-Tenant" to tenant?.let(::percentEncoded))) {
            val text = value ?: "${UUID.randomUUID()}".takeIf { name == "Idempotency-Key" } ?: continue
            require(text.none(Char::isISOControl)) { "$name must have no control characters" }
            addUnsafeNonAscii(name, text)
        }
    }.build()

    private suspend fun send(request: Request): ByteArray = suspendCancellableCoroutine { waiting ->
        val callback = object : Callback {
            override fun onFailure(call: Call, e: IOException) =
                waiting.resumeWithException(NetworkException("$url: $e", e))

            override fun onResponse(call: Call, response: Response) = try {
                val bytes = response.use { it.body.bytes() }
                val pause = (response.header("Retry-After")?.toIntOrNull() ?: 0) * 1000L
                val error = if (response.isSuccessful) null else errorOf(url.host, response.code, bytes, pause)
                waiting.resumeWith(error?.let { Result.failure(it) } ?: Result.success(bytes))
            } catch (e: IOException) {
                onFailure(call, e)
            }
        }
        val call = client.newCall(request)
        waiting.invokeOnCancellation { call.cancel() }
        call.enqueue(callback)
    }
}

/** The fields by which an error is Parley's own. */
@Serializable
private class Problem(val code: String, val title: String, val retryable: Boolean = false, val stopped: Boolean = false)

/** Decides what is retried (docs/build/clients.md, S15). [pause] is that of `Retry-After`. */
internal fun errorOf(host: String, status: Int, body: ByteArray, pause: Long): ParleyException = try {
    parse(Problem.serializer(), body).run { RefusedException(code, title, retryable, pause, stopped) }
} catch (_: NetworkException) { // A proxy has answered.
    val isRetryable = status == 408 || status == 429 || status in 500..599
    NetworkException("$host answers with HTTP $status", null, "bad_status", isRetryable, pause)
}

/** Keeps OkHttp from repeating a request by itself. */
private class OneShot(private val body: RequestBody) : RequestBody() {
    override fun contentType() = body.contentType()

    override fun contentLength() = body.contentLength()

    override fun writeTo(sink: BufferedSink) = body.writeTo(sink)

    override fun isOneShot() = true
}

internal fun <T> jsonBody(serializer: SerializationStrategy<T>, value: T): RequestBody =
    parleyJson.encodeToString(serializer, value).wellFormed().toByteArray()
        .toRequestBody("application/json".toMediaType())

internal fun <T> parse(serializer: DeserializationStrategy<T>, bytes: ByteArray): T = try {
    parleyJson.decodeFromString(serializer, bytes.decodeToString())
} catch (e: IllegalArgumentException) {
    throw NetworkException("the answer is not Parley's: ${e.message}", e, "malformed", isRetryable = false)
}

/** Begins in the caller's thread, so that the calls of one thread keep their order. */
internal fun <T> eagerly(block: suspend CoroutineScope.() -> T): CompletableFuture<T> =
    CoroutineScope(Dispatchers.IO).future(start = CoroutineStart.UNDISPATCHED, block = block)
