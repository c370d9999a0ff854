package parley.chat.testing

import kotlinx.coroutines.runBlocking
import kotlinx.serialization.SerialName
import kotlinx.serialization.Serializable
import kotlinx.serialization.json.JsonElement
import kotlinx.serialization.json.jsonObject
import kotlinx.serialization.json.jsonPrimitive
import okhttp3.HttpUrl.Companion.toHttpUrl
import parley.chat.Fields
import parley.chat.Http
import parley.chat.defaultClient
import parley.chat.jsonBody
import parley.chat.jsonOf
import parley.chat.parleyJson
import parley.chat.parse
import java.io.IOException
import java.time.Instant
import java.util.concurrent.LinkedBlockingQueue
import java.util.concurrent.TimeUnit
import kotlin.concurrent.thread

private const val START_SECONDS = 120L
private const val END_SECONDS = 30L

/** Another program may take a published port between its choice and its use. */
private const val START_ATTEMPTS = 3
private val portIsTaken = Regex("in use|already allocated")

@Serializable
data class Webhook(val id: Long, val secret: String)

@Serializable
data class Feed(val id: Long)

/** The line that `parleyd --fixture` prints. */
@Serializable
internal data class Ready(
    val url: String,
    @SerialName("operator_url") val operatorUrl: String,
    @SerialName("admin_address") val adminAddress: String,
    @SerialName("data_dir") val dataDir: String,
    @SerialName("admin_key") val adminKey: String,
    @SerialName("api_key") val apiKey: String,
    val keys: Map<String, String>,
    val webhooks: Map<String, Webhook>,
    val feeds: Map<String, Feed>,
)

/** The process of a test's node. It ends when its standard input closes, and so with the test's process. */
internal class Server(command: Command, env: Map<String, String>) {
    val log = StringBuffer()
    private val failed = "${command.words.joinToString(" ")} did not start"
    private val process = try {
        ProcessBuilder(command.words).apply { environment() += env }.redirectErrorStream(true).start()
    } catch (e: IOException) {
        error("$failed: ${e.message}. Put parleyd on the PATH, or set PARLEYD_COMMAND")
    }
    val ready = runCatching(::awaitReady).onFailure { close() }.getOrThrow()
        .run { copy(url = command.url ?: url, operatorUrl = command.operatorUrl ?: operatorUrl) }
    private val http = Http(ready.operatorUrl.toHttpUrl(), defaultClient, { ready.adminKey })

    fun read(route: String, query: Fields) = runBlocking { http.call("GET", "/v1/dev/$route", query = query) }

    fun advance(seconds: Long): Instant {
        val body = jsonBody(JsonElement.serializer(), jsonOf(mapOf("seconds" to seconds)))
        val answer = parse(JsonElement.serializer(), runBlocking { http.call("POST", "/v1/dev/clock", body = body) })
        return Instant.parse(answer.jsonObject.getValue("now").jsonPrimitive.content)
    }

    fun close() {
        process.outputStream.close()
        if (!process.waitFor(END_SECONDS, TimeUnit.SECONDS)) process.destroyForcibly()
    }

    private fun awaitReady(): Ready {
        val readyLine = LinkedBlockingQueue<String>()
        thread(name = "parleyd", isDaemon = true) {
            process.inputStream.reader().forEachLine {
                if (it.startsWith("{") && "\"operator_url\"" in it) readyLine.put(it) else log.append("$it\n")
            }
            process.waitFor()
            readyLine.put("")
        }
        return when (val line = readyLine.poll(START_SECONDS, TimeUnit.SECONDS)) {
            null -> error("$failed: it was not ready after $START_SECONDS s\n$log")
            "" -> error("$failed: it ended with status ${process.exitValue()}\n$log")
            else -> parleyJson.decodeFromString(line)
        }
    }
}

internal fun startServer(env: Map<String, String>, nextCommand: () -> Command): Server {
    repeat(START_ATTEMPTS - 1) {
        try {
            return Server(nextCommand(), env)
        } catch (e: IllegalStateException) {
            if (portIsTaken !in e.message.orEmpty()) throw e
        }
    }
    return Server(nextCommand(), env)
}
