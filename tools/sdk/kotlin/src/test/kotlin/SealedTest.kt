package parley.chat

import kotlinx.coroutines.awaitCancellation
import okhttp3.RequestBody.Companion.toRequestBody
import org.junit.jupiter.api.Assertions.assertEquals
import org.junit.jupiter.api.Assertions.assertFalse
import org.junit.jupiter.api.Assertions.assertTrue
import org.junit.jupiter.api.Test
import org.junit.jupiter.api.assertThrows
import org.junit.jupiter.api.fail
import org.junit.jupiter.api.io.TempDir
import parley.chat.model.CreateRoomBody
import parley.chat.model.EditMessageBody
import parley.chat.model.ScheduleMessageBody
import parley.chat.model.SearchMessagesBody
import parley.chat.model.SendMessageBody
import parley.chat.model.SendSignalBody
import parley.chat.model.VoteBody
import java.io.File

/** Tests HTTP routes, uploads and edits in sealed rooms, which the conformance suite lacks. */
class SealedTest {
    @TempDir
    lateinit var folder: File
    private val ada = Node.user()

    /** The node's own refusal has another text. */
    private suspend fun assertRefusedHere(call: suspend () -> Any) =
        assertEquals(sealedOnly().message, assertThrows<RefusedException> { fail("it returned ${call()}") }.message)

    @Test
    fun `no route takes plain content for a sealed room`() = scene {
        val room = Node.backend.createRoom(CreateRoomBody("tea", members = listOf(ada.name), sealed = true)).room
        ada.connect().use { chat ->
            assertRefusedHere { chat.api.sendMessage(room, SendMessageBody(text = "needle")) }
            assertRefusedHere { chat.api.editMessage(room, 1, EditMessageBody(text = "needle")) }
            assertRefusedHere { chat.api.searchMessages(room, SearchMessagesBody("needle")) }
            assertRefusedHere { chat.api.growMessage(room, "needle".toRequestBody()) }
            assertRefusedHere { chat.api.vote(room, 1, VoteBody(listOf(0))) }
            assertRefusedHere { chat.api.sendSignal(room, SendSignalBody("needle")) }
            assertRefusedHere { chat.api.scheduleMessage(room, ScheduleMessageBody(1, "needle")) }
            assertRefusedHere { chat.vote(room, 1, listOf(0)) }
            assertRefusedHere { chat.signal(room, "needle") }
            assertRefusedHere { chat.schedule(room, SendMessageBody(text = "needle"), 1) }
            assertRefusedHere { chat.upload(room, "needle".toRequestBody()) }
            assertRefusedHere { chat.edit(room, 1, SendMessageBody(text = "needle")) }
        }
    }

    @Test
    fun `a room that was created as sealed is known offline`() = scene {
        val room = ada.connect(FileStore(folder)).use { chat ->
            assertFalse(chat.isSealed(ada.to))
            assertEquals(4L, chat.upload(ada.to, "note".toRequestBody()).size)
            chat.api.createRoom(CreateRoomBody("tea", sealed = true)).room
        }
        Chat.connect("http://127.0.0.1:1", ada.name, FileStore(folder)) { awaitCancellation() }
            .use { assertTrue(it.isSealed(room)) }
    }
}
