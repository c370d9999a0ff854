package parley.chat

import kotlinx.coroutines.delay
import org.junit.jupiter.api.Assertions.assertEquals
import org.junit.jupiter.api.Assertions.assertFalse
import org.junit.jupiter.api.Assertions.assertTrue
import org.junit.jupiter.api.AutoClose
import org.junit.jupiter.api.Test
import org.junit.jupiter.api.TestInstance
import org.junit.jupiter.api.assertThrows
import org.junit.jupiter.api.io.TempDir
import parley.chat.model.AddMembersBody
import parley.chat.model.MessageCreatedEvent
import parley.chat.model.SendMessageBody
import parley.chat.model.SetPushBody
import parley.chat.model.WebhookEvent
import parley.chat.testing.DevNode
import parley.chat.testing.wordsOf
import java.io.File

private const val SHARED = "../../../tests/web/"

object KilledTestProcess {
    @JvmStatic
    fun main(arguments: Array<String>) {
        println(DevNode.Builder().start().dataDir)
        System.`in`.read()
    }
}

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class DevNodeTest {
    @AutoClose
    val parley = withSetup().users("ada", "bob", "cleo").start()

    private fun withSetup() = DevNode.Builder().setup("${SHARED}parley-setup.toml")

    private fun textOf(event: WebhookEvent) = (event as MessageCreatedEvent).data.text

    private fun assertFails(words: String, call: () -> Unit) {
        val error = assertThrows<Throwable>(call)
        assertTrue(Regex(words) in "$error", "$error")
    }

    @Test
    fun `events are found by the ids of the app, each once`() = scene {
        val room = parley.addRoom("a/b c", "ada", "bob")
        for ((user, text) in listOf("bob" to "1", "ada" to "2", "ada" to "3")) {
            parley.device(user).sendMessage(room, SendMessageBody(text = text))
        }
        assertEquals(listOf("1", "2", "3"), parley.events("message.created", room = "a/b c").map(::textOf))
        assertEquals(listOf("2", "3"), List(2) { textOf(parley.waitForEvent("message.created", "ada")) })
        assertFails("no event .* user=ada") { parley.waitForEvent("message.created", "ada", seconds = 0) }
        parley.backend.addMembers(room, AddMembersBody(listOf("id:cleo")))
        parley.waitForEvent("member.added", "cleo", webhook = "orders")
        assertEquals(0, parley.events("member.added", webhook = "archive").size)
    }

    @Test
    fun `only a wait accepts an unknown id`() {
        assertFails("came within 0 s \\(") { parley.waitForPush(room = "later", seconds = 0) }
        assertFails("unknown_user") { parley.pushes("adda") }
        assertFails("no event has the type message.made") { parley.waitForEvent("message.made") }
        assertFails("has no webhook order") { parley.events(webhook = "order") }
    }

    @Test
    fun `the clock makes a push due, in a tenant`() = scene {
        val north = parley.inTenant("north")
        north.device("bob").setPush(SetPushBody("ios", "0a1b2c3d"))
        north.backend.sendMessage(north.addRoom("order-17", "bob"), SendMessageBody(text = "Shipped"))
        assertTrue(north.advance(0).plusSeconds(600) <= north.advance(600))
        assertEquals(north.pushes("bob"), listOf(north.waitForPush("bob", "order-17")))
        assertEquals(0, parley.pushes("bob").size)
        assertFails("seconds") { north.advance(-1) }
    }

    @Test
    fun `a command publishes ports, and is tried again if one is taken`(@TempDir folder: File) {
        val words = wordsOf("'${SHARED}like_a_container.sh' \"{setup_dir}\"\n {port} {operator_port}")
        val node = withSetup().command(*words.toTypedArray()).env("MARK", "$folder/mark").users("ada").start()
        node.use { it.advance(0) }
        assertTrue("shop/backend" in node.keys && "assistant" in node.feeds)
        assertFalse(File(node.dataDir).exists())
    }

    @Test
    fun `a failed start names its cause`() {
        assertFails("No such file.*PARLEYD_COMMAND") { DevNode.Builder().command("./missing").start() }
        assertFails("missing.toml does not exist") { DevNode.Builder().setup("missing.toml").start() }
        assertFails("status 2\n.*--serch") { DevNode.Builder().options("--serch").start() }
    }

    @Test
    fun `the node ends after a SIGKILL of its test`() = scene {
        val java = "${System.getProperty("java.home")}/bin/java"
        val classes = System.getProperty("java.class.path")
        val test = ProcessBuilder(java, "-cp", classes, KilledTestProcess::class.java.name).start()
        val dataDir = File(test.inputStream.bufferedReader().readLine())
        assertTrue(dataDir.exists())
        test.destroyForcibly()
        while (dataDir.exists()) delay(10)
    }

    @Test
    fun `the manual shows the test in Java as it is`() {
        val source = File("src/test/java/JavaFixtureTest.java").readText().replace(SHARED, "")
        val body = source.substringAfter("{\n").substringBeforeLast("}").trimIndent()
        assertTrue(body in File("../../../docs/build/testing.md").readText())
    }
}
