package parley.chat

import kotlinx.coroutines.CoroutineScope
import kotlinx.coroutines.runBlocking
import kotlinx.coroutines.withTimeout
import kotlinx.serialization.json.Json
import kotlinx.serialization.json.jsonObject
import kotlinx.serialization.json.jsonPrimitive
import parley.chat.model.ImportAccountBody
import java.nio.file.Files
import java.util.UUID
import kotlin.concurrent.thread

/** A real node for all tests, from the folder in PARLEY_BIN. */
object Node {
    private val programs = System.getenv("PARLEY_BIN")
    private val folder = Files.createTempDirectory("parley-kotlin-").toFile()
    private val ports = HashMap<String, String>()

    init {
        val options = "--listen 127.0.0.1:0 --admin-listen 127.0.0.1:0 --http-listen none --sealed --search".split(" ")
        val process = ProcessBuilder(listOf("$programs/parleyd", "--data-dir", "$folder/data") + options)
            .redirectError(folder.resolve("log")).start()
        Runtime.getRuntime().addShutdownHook(
            thread(start = false) {
                process.destroyForcibly().waitFor()
                folder.deleteRecursively()
            },
        )
        val lines = process.inputStream.bufferedReader()
        while ("clients" !in ports || "parleyctl" !in ports) {
            val line = checkNotNull(lines.readLine()) { "parleyd did not start" }
            Regex("(\\w+) on .*127\\.0\\.0\\.1:(\\d+)").find(line)?.destructured?.let { (what, port) ->
                ports[what] =
                    port
            }
        }
    }

    @JvmField
    val url = "http://127.0.0.1:${ports["clients"]}"

    @JvmField
    val backend = Backend(url, addKey())

    class User(@JvmField val name: String, @JvmField val token: Token) {
        val to get() = "@$name"

        suspend fun connect(store: Store = NoStore()) = Chat.connect(url, name, store) { token }
    }

    @JvmStatic
    fun user(): User = runBlocking {
        val name = "u" + "${UUID.randomUUID()}".take(8)
        User(name, Token(checkNotNull(backend.importAccount("@$name", ImportAccountBody()).token)))
    }

    private fun addKey(): String {
        val command = listOf("$programs/parleyctl", "--key-file", "$folder/data/admin.key") +
            "--node 127.0.0.1:${ports["parleyctl"]} --timeout 120 --json key add shop test".split(" ") +
            listOf("send", "rooms", "read", "users", "act", "configure", "moderate").map { "--scope=$it" }
        val output = ProcessBuilder(command).start().inputStream.bufferedReader().readText()
        return Json.parseToJsonElement(output).jsonObject.getValue("key").jsonPrimitive.content
    }
}

/** Only a test that has failed reaches the timeout. */
fun scene(block: suspend CoroutineScope.() -> Unit) = runBlocking { withTimeout(120_000, block) }
