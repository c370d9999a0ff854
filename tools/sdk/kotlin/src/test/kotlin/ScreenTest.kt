package parley.chat

import kotlinx.coroutines.flow.first
import org.junit.jupiter.api.Assertions.assertArrayEquals
import org.junit.jupiter.api.Assertions.assertEquals
import org.junit.jupiter.api.Assertions.assertFalse
import org.junit.jupiter.api.Assertions.assertNull
import org.junit.jupiter.api.Test
import org.junit.jupiter.api.io.TempDir
import parley.chat.model.ContentMessage
import parley.chat.model.CreateRoomBody
import parley.chat.model.PutRoomTypeBody
import parley.chat.model.SendMessageBody
import java.io.File

/** The parts of media, threads, lists and watches that the conformance suite does not reach. */
class ScreenTest {
    @TempDir
    lateinit var folder: File
    private val ada = Node.user()
    private val bob = Node.user()
    private val picture = "GIF89a".toByteArray() + ByteArray(20)

    private val WindowState.texts get() = rows.mapNotNull { (it.message as? ContentMessage)?.text }

    private suspend fun write(room: String, text: String, thread: Long? = null) =
        Node.backend.actingFor(bob.name).sendMessage(room, SendMessageBody(text = text, thread = thread)).seq

    private fun cachedMedia() = folder.walk().count { it.isFile && it.readBytes().contentEquals(picture) }

    @Test
    fun `a picture loads offline, and a chat without a cache deletes it`() = scene {
        val row = ada.connect(FileStore(folder)).use { chat ->
            chat.setPicture(chat.api.createRoom(CreateRoomBody("tea")).room, picture)
            chat.list.first { it.firstOrNull()?.pictureUrl != null }.single().also { chat.media(it.conversation) }
        }
        ada.offline(FileStore(folder)).use { chat ->
            assertArrayEquals(picture, chat.media(row.pictureUrl))
            assertNull(chat.media("https://example.org/avatar.gif"))
        }
        Chat.connect(Node.url, ada.name, FileStore(folder), ChatOptions().apply { cacheSize = 0 }) { ada.token }
            .use { assertArrayEquals(picture, it.media(row.conversation)) }
        assertEquals(0, cachedMedia())
    }

    @Test
    fun `a damaged media cache is only a miss`() = scene {
        ada.connect(FileStore(folder)).use { chat ->
            chat.sendFile(ada.to, OutgoingFile("a.gif", "image/gif", picture::inputStream))
            val file = checkNotNull((chat.view(ada.to).first().single() as ContentMessage).file)
            chat.media(file)
            File(folder, "uploads").deleteRecursively()
            assertArrayEquals(picture, chat.media(file, thumbnail = true))
            assertEquals(1, cachedMedia())
        }
    }

    @Test
    fun `the thread that was shown last keeps its replies`() = scene {
        Node.backend.putRoomType("team", PutRoomTypeBody(threadsApart = true))
        val room = Node.backend.createRoom(CreateRoomBody("tea", listOf(ada.name, bob.name), type = "team")).room
        val (short, long) = listOf("short", "long").map { write(room, it) }
        write(room, "needle", short)
        val texts = List(200) { "$it" }.onEach { write(room, it, long) }
        ada.connect(FileStore(folder)).use { chat ->
            chat.window(room, thread = short).use { window -> window.state.first { it.texts == listOf("needle") } }
            chat.window(room, 200, long).state.first { it.texts == texts && it.isAtStart }
        }
        assertFalse("needle" in File(folder, "journal").readText())
        ada.offline(FileStore(folder)).use { assertEquals(texts, it.window(room, 200, long).states.first().texts) }
    }

    @Test
    fun `the totals of a live list follow a read mark while offline`() = scene {
        val room = Node.backend.createRoom(CreateRoomBody("tea", listOf(ada.name, bob.name))).room
        val seq = write(room, "hello")
        ada.connect(FileStore(folder)).use { chat -> chat.liveList().state.first { it.totals.unread == 1L } }
        ada.offline(FileStore(folder)).use { chat ->
            val list = chat.liveList(ListFilter(unread = true))
            assertEquals(ListTotals(total = 1, unread = 1), list.state.first { it.isLoaded }.totals)
            chat.markRead(room, seq)
            list.state.first { it == ListState(isLoaded = true) }
        }
    }

    @Test
    fun `a watch lasts until the last of its handles is closed`() = scene {
        val type = """{"roles": [{"name": "audience", "can": ["write"]}], "watcher_role": "audience"}"""
        Node.backend.putRoomType("stream", parleyJson.decodeFromString(type))
        val body = CreateRoomBody("show", listOf(bob.name), access = "open", history = "shared", type = "stream")
        val room = Node.backend.createRoom(body).room.also { write(it, "before") }
        ada.connect(FileStore(folder)).use { chat ->
            val window = chat.window(room)
            val (first, second) = List(2) { chat.watchRoom(room) }
            second.state.first { it.watching?.member == false }
            first.close()
            chat.send(room, "own")
            write(room, "needle")
            window.state.first { it.texts == listOf("before", "own", "needle") && it.can == listOf("write") }
            val refused = chat.watchRoom("1".repeat(32)).state.first { it.error != null }
            assertEquals("unknown_conversation", refused.error?.code)
        }
        assertFalse("needle" in File(folder, "journal").readText())
    }

    @Test
    fun `a bad name does not spoil the presence of others`() = scene {
        bob.connect().use { other ->
            other.request("set_presence", mapOf("visibility" to "everyone"))
            ada.connect().use { chat ->
                chat.watch(listOf("not a name", bob.to))
                chat.presence.first { it[bob.name]?.state == "online" }
                chat.unwatch(listOf(bob.name))
                chat.presence.first { bob.name !in it }
            }
        }
    }
}
