package example

import parley.chat.Chat
import parley.chat.FileStore
import parley.chat.Password
import java.io.File

suspend fun runBot(url: String, password: String, folder: File) {
    Chat.connect(url, "helper", FileStore(folder)) { Password(password) }.use { chat ->
        chat.send("@ada", "Ask me anything")
        chat.messages.collect { chat.send(it.conversation, "You said: ${it.text}") }
    }
}
