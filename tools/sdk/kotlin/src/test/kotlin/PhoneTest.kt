package parley.chat

import kotlinx.coroutines.channels.Channel
import kotlinx.coroutines.flow.first
import kotlinx.coroutines.flow.last
import kotlinx.coroutines.future.await
import org.junit.jupiter.api.Assertions.assertArrayEquals
import org.junit.jupiter.api.Assertions.assertEquals
import org.junit.jupiter.api.Assertions.assertFalse
import org.junit.jupiter.api.Assertions.assertTrue
import org.junit.jupiter.api.Test
import org.junit.jupiter.api.assertThrows
import org.junit.jupiter.api.io.TempDir
import parley.chat.model.ContentMessage
import parley.chat.model.CreateRoomBody
import parley.chat.model.IssueTokenBody
import parley.chat.model.PutUserBody
import parley.chat.model.RegisterBody
import parley.chat.model.SendMessageBody
import parley.chat.testing.DevNode
import java.io.ByteArrayOutputStream
import java.io.File
import java.io.IOException
import kotlin.random.Random

/** The parts of cache, outbox and windows that the conformance suite does not reach. */
class PhoneTest {
    @TempDir
    lateinit var folder: File
    private val ada = Node.user()
    private val bob = Node.user()
    private val journal get() = File(folder, "journal")

    private val WindowState.texts get() = rows.mapNotNull { (it.message as? ContentMessage)?.text }

    private suspend fun Window.shows(vararg texts: String) = states.first { it.texts == texts.toList() }

    private suspend fun room(live: Boolean? = null) =
        Node.backend.createRoom(CreateRoomBody("tea", listOf(ada.name, bob.name), live = live)).room

    private suspend fun write(room: String, text: String) =
        Node.backend.actingFor(bob.name).sendMessage(room, SendMessageBody(text = text)).seq

    @Test
    fun `a store of release 0-3-0 opens with its token and its outbox`() = scene {
        File("src/test/resources/store-0.3.0/journal").copyTo(journal)
        val token = Regex("""token\W+([\w-]+)""").find(journal.readText())?.groupValues?.get(1)
        val keys = Channel<String>(Channel.UNLIMITED)
        val client = defaultClient.newBuilder().addInterceptor {
            it.request().header("Authorization")?.let(keys::trySend)
            throw IOException("no network")
        }.build()
        Chat.connect(Node.url, "ada", FileStore(folder), ChatOptions(client = client)) { error("asked") }.use {
            it.window("@ada").shows("unsent")
            assertThrows<NetworkException> { it.api.logOut() }
            assertEquals("Bearer ada~$token", keys.receive())
        }
        Node.backend.register(RegisterBody("ada", "correct horse"))
        Chat.connect(Node.url, "ada", FileStore(folder)) { Password("correct horse") }.use { chat ->
            assertEquals("unsent", (chat.view("@ada").first { it.isNotEmpty() }.single() as ContentMessage).text)
        }
    }

    @Test
    fun `a store of release 0-4-0 opens with its token, its cache and its outbox`() = scene {
        File("src/test/resources/store-0.4.0/journal").copyTo(journal)
        val offline = ChatOptions(client = Node.noNetwork)
        Chat.connect(Node.url, "old", FileStore(folder), offline) { error("asked") }.use { chat ->
            assertTrue("no network" in "${chat.state.first { it.error != null }.error}")
            assertEquals(setOf("yes"), chat.window("@old").shows("cached", "unsent").rows.first().reacted)
            assertEquals("cached", (chat.conversations.first().single().last as ContentMessage).text)
        }
        Node.backend.register(RegisterBody("old", "correct horse"))
        Chat.connect(Node.url, "old", FileStore(folder)) { Password("correct horse") }.use { chat ->
            chat.window("@old").states.first { it.texts == listOf("unsent") && it.rows.single().message.seq == 1L }
        }
    }

    @Test
    fun `the list shows a waiting edit and a waiting recall`() = scene {
        suspend fun Chat.lists(text: String?) =
            list.first { it.isNotEmpty() && (it.single().conversation.last as ContentMessage?)?.text == text }
        val room = room()
        val seq = ada.connect().use { it.send(room, "needle").seq }
        ada.connect(FileStore(folder)).use { it.lists("needle") }
        ada.offline(FileStore(folder)).use { chat ->
            chat.enqueueEdit(room, seq, SendMessageBody(text = "edited"))
            chat.lists("edited")
            assertThrows<RefusedException> { chat.enqueueRecall(room, 0) }
            chat.enqueueRecall(room, seq)
            chat.lists(null)
        }
    }

    @Test
    fun `a full cache drops the oldest conversation, and a window reads it again`() = scene {
        val rooms = List(4) { room() }
        val options = ChatOptions().apply { cacheSize = 35_000 }
        Chat.connect(Node.url, ada.name, FileStore(folder), options) { ada.token }.use { chat ->
            for ((index, room) in rooms.withIndex()) {
                write(room, "long$index".padEnd(10_000, '.'))
                val seq = write(room, "last")
                chat.view(room).first { it.last().seq == seq }
            }
        }
        assertEquals(listOf(false, true), listOf("long0", "long3").map { it in journal.readText() })
        ada.connect(FileStore(folder)).use { chat -> chat.window(rooms[0]).states.first { it.texts.size == 2 } }
    }

    @Test
    fun `without a cache windows work, and the store loses all messages`() = scene {
        val room = room().also { write(it, "needle") }
        ada.connect(FileStore(folder)).use { it.window(room).shows("needle") }
        Chat.connect(Node.url, ada.name, FileStore(folder), ChatOptions().apply { cacheSize = 0 }) { ada.token }
            .use { it.window(room).shows("needle") }
        assertFalse("needle" in journal.readText())
    }

    @Test
    fun `files go up and come down in parts`() = scene {
        val contents = listOf(Random.nextBytes(2 * PART_BYTES + 1), byteArrayOf(1))
        ada.connect().use { chat ->
            chat.sendFile(ada.to, *contents.map { OutgoingFile("a.bin", null, it::inputStream) }.toTypedArray())
            val message = chat.view(ada.to).first().single() as ContentMessage
            for ((index, bytes) in contents.withIndex()) {
                assertArrayEquals(
                    bytes,
                    ByteArrayOutputStream().also {
                        chat.download(message, it, index)
                    }.toByteArray(),
                )
            }
        }
    }

    @Test
    fun `a file that cannot be read, or whose copy is lost, holds nothing back`() = scene {
        ada.offline(FileStore(folder)).use { chat ->
            assertThrows<IOException> { chat.sendFile(ada.to, OutgoingFile(File(folder, "missing"))) }
            chat.enqueueFile(ada.to, OutgoingFile("lost", null) { "lost".byteInputStream() })
            chat.filesOf(chat.unsent.value.single().key).single().delete()
            assertEquals(0, File(folder, "uploads").list()?.size)
        }
        ada.connect(FileStore(folder)).use { chat ->
            assertEquals(1, chat.send(ada.to, "next").seq)
            assertEquals("bad_file", chat.unsent.value.single().refusal?.code)
        }
    }

    @Test
    fun `a refusal stays in the window until its outcome is awaited`() = scene {
        ada.connect().use { chat ->
            val window = chat.window("@nobody-here")
            val outcome = chat.enqueue("@nobody-here", SendMessageBody(text = "hi"))
            window.states.first { it.rows.singleOrNull()?.unsent?.refusal != null }
            assertThrows<RefusedException> { outcome.await() }
            window.shows()
        }
    }

    @Test
    fun `a live room shows each message once, and stores none`() = scene {
        val room = room(live = true)
        ada.connect(FileStore(folder)).use { chat ->
            val window = chat.window(room)
            chat.conversations.first { it.isNotEmpty() }
            chat.send(room, "own")
            write(room, "needle")
            window.shows("own", "needle")
        }
        assertFalse("needle" in journal.readText())
    }

    @Test
    fun `a message that this device hides leaves the cache, and a logout empties the window`() = scene {
        val room = room().also { write(it, "stays") }
        val seq = write(room, "needle")
        ada.connect(FileStore(folder)).use { chat ->
            val window = chat.window(room).apply { shows("stays", "needle") }
            chat.request("hide", mapOf("conversation" to room, "seqs" to listOf(seq)))
            window.shows("stays")
            chat.logout()
            assertEquals(emptyList<String>(), window.states.last().texts)
        }
    }

    @Test
    fun `a logout takes waiting messages off the screen`() = scene {
        ada.offline(FileStore(folder)).use { chat ->
            chat.enqueue("@somebody", SendMessageBody(text = "waiting"))
            val window = chat.window("@somebody").apply { shows("waiting") }
            chat.logout()
            assertEquals(emptyList<String>(), window.states.last().texts)
        }
    }

    @Test
    fun `a row has the user's own reactions, and a second one changes no count`() = scene {
        val room = room()
        val seq = write(room, "hello")
        ada.connect().use { it.react(room, seq, "yes") }
        ada.connect(FileStore(folder)).use { it.window(room).shows("hello") }
        ada.offline(FileStore(folder)).use { chat ->
            for (reaction in listOf("yes", "no")) chat.enqueueReaction(room, seq, reaction)
            val row = chat.window(room).states.first().rows.last()
            assertEquals(setOf("yes", "no"), row.reacted)
            assertEquals(mapOf("yes" to 1L, "no" to 1L), (row.message as ContentMessage).reactions)
        }
    }

    @Test
    fun `a confined user sees display names`() = scene {
        val room = room().also { write(it, "hello") }
        ada.connect().use { it.send(bob.to, "hello") }
        Node.backend.putUser(bob.to, PutUserBody(displayName = "Bob B."))
        Node.backend.putUser(ada.to, PutUserBody(confined = true))
        ada.connect().use { chat -> chat.window(room).states.first { it.rows.lastOrNull()?.name == "Bob B." } }
        ada.connect().use { chat -> chat.list.first { it.first().title == "Bob B." } }
    }

    @Test
    fun `a short token that has expired leaves the cache`() = scene {
        DevNode.Builder().room("tea", "ada").start().use { node ->
            val (room, token) = node.roomId("tea") to node.token("ada")
            node.backend.sendMessage(room, SendMessageBody(text = "kept"))
            Chat.connect(node.url, token.name, FileStore(folder)) { Token(token.token) }
                .use { it.window(room).shows("kept") }
            node.advance(40 * 86_400)
            Chat.connect(node.url, token.name, FileStore(folder)) { error("no backend") }.use { chat ->
                chat.state.first { "no backend" in "${it.error}" }
                assertEquals(listOf("kept"), chat.window(room).states.first().texts)
            }
        }
    }

    @Test
    fun `a new device reads only the most recent conversations`() = scene {
        val rooms = List(PRELOADED_CONVERSATIONS + 2) { room() }
        val token = Token(Node.backend.issueToken(ada.to, IssueTokenBody(device = "new")).token)
        Chat.connect(Node.url, ada.name, FileStore(folder)) { token }.use { chat ->
            val skipped = Regex("""$CACHED_EXTENT${rooms[0]}[^}]*head""")
            while (skipped !in journal.readText()) chat.request("ping")
        }
        val keys = FileStore(folder).use { it.open().keys }
        assertEquals(rooms.drop(2), rooms.filter { room -> keys.any { it.startsWith(CACHED_MESSAGE + room) } })
    }

    @Test
    fun `a long window drops its far end, and pages back to it`() = scene {
        val texts = List(MAX_WINDOW_MESSAGES + 100) { "$it" }
        ada.connect().use { chat ->
            texts.map { chat.sendAsync(ada.to, it) }.forEach { it.await() }
            val window = chat.window(ada.to, 200).apply { states.first { it.rows.size == 200 } }
            while (!window.states.first().isAtStart) window.older()
            assertEquals(texts.take(MAX_WINDOW_MESSAGES), window.states.first().texts)
            window.newer()
            assertEquals(texts.takeLast(MAX_WINDOW_MESSAGES), window.states.first().texts)
        }
    }
}
