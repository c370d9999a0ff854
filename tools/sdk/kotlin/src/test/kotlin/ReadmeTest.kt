package parley.chat

import example.runBot
import kotlinx.coroutines.flow.first
import kotlinx.coroutines.launch
import org.junit.jupiter.api.Assertions.assertTrue
import org.junit.jupiter.api.AutoClose
import org.junit.jupiter.api.Test
import org.junit.jupiter.api.io.TempDir
import parley.chat.model.RegisterBody
import parley.chat.testing.DevNode
import java.io.File

class ReadmeTest {
    @AutoClose
    val parley = DevNode.Builder().start()

    @Test
    fun `the readme shows the examples as they are`() {
        val readme = File("README.md").readText()
        assertTrue(File("src/test/kotlin/Bot.kt").readText().substringAfter("\n\n") in readme)
        val java = File("src/test/java/JavaTest.java").readText().substringAfter("// README\n").substringBefore("//")
        assertTrue(java.trimIndent() in readme)
    }

    @Test
    fun `the bot answers`(@TempDir folder: File) = scene {
        for (name in listOf("ada", "helper")) parley.backend.register(RegisterBody(name, "correct horse"))
        Chat.connect(parley.url, "ada", NoStore()) { Password("correct horse") }.use { chat ->
            chat.awaitOnline()
            val bot = launch { runBot(parley.url, "correct horse", folder) }
            chat.messages.first { it.text == "Ask me anything" }
            chat.send("@helper", "Why?")
            chat.messages.first { it.text == "You said: Why?" }
            bot.cancel()
        }
    }
}
