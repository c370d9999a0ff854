package parley.chat

import kotlinx.coroutines.CoroutineScope
import kotlinx.coroutines.CoroutineStart
import kotlinx.coroutines.async
import kotlinx.coroutines.flow.first
import kotlinx.coroutines.flow.map
import kotlinx.coroutines.flow.mapNotNull
import kotlinx.coroutines.flow.stateIn
import kotlinx.serialization.json.jsonObject
import org.junit.jupiter.api.Assertions.assertArrayEquals
import org.junit.jupiter.api.Assertions.assertEquals
import org.junit.jupiter.api.Assertions.assertTrue
import org.junit.jupiter.api.Test
import parley.chat.model.AnnotateMessageBody
import parley.chat.model.ClientId
import parley.chat.model.ContentMessage
import parley.chat.model.CreateRoomBody
import parley.chat.model.FileFilter
import parley.chat.model.PollInput
import parley.chat.model.PutRoomTypeBody
import parley.chat.model.ScheduledState
import parley.chat.model.SendMessageBody

/** Tests polls, annotations, threads apart, signals, scheduled messages and queries. */
class AdditionsTest {
    /** Runs a scene with two members of a room that keeps threads apart. */
    private fun team(block: suspend CoroutineScope.(Chat, Chat, String) -> Unit) = scene {
        val users = List(2) { Node.user() }
        Node.backend.putRoomType("team", PutRoomTypeBody(threadsApart = true))
        val body = CreateRoomBody("Café", users.map { it.name }, tags = listOf("open", "billing"), type = "team")
        val room = Node.backend.createRoom(body).room
        users[0].connect().use { ada ->
            users[1].connect().use { bob ->
                ada.row().first()
                bob.row().first()
                block(this, ada, bob, room)
            }
        }
    }

    private fun Chat.row() = conversations.mapNotNull { it.firstOrNull() }

    private fun Chat.lastIn(room: String) = view(room, 1).map { it.single() as ContentMessage }

    @Test
    fun `votes change the poll and the head of the row, and nothing else`() = team { ada, bob, room ->
        val row = bob.row().stateIn(this)
        val seq = ada.send(room, SendMessageBody(text = "Lunch?", poll = PollInput(listOf("pizza", "ramen")))).seq
        val poll = ada.lastIn(room).stateIn(this)
        ada.vote(room, seq, listOf(0))
        val tally = bob.vote(room, seq, listOf(1))
        assertEquals(tally.copy(chosen = listOf(0)), poll.first { it.tally?.seq == tally.seq }.tally)
        assertEquals(1L, row.first { it.head == tally.seq && it.last?.seq == seq }.unread)
        assertEquals(listOf(1L), ada.votes(room, seq).reactions.single { it.user == bob.user }.chosen)
        assertEquals(ada.endPoll(room, seq), poll.first { it.tally?.ended == true }.tally)
        assertEquals(seq, bob.lastIn(room).first().seq)
    }

    @Test
    fun `an edit replaces the summary and keeps annotations`() = team { ada, _, room ->
        val seq = ada.send(room, SendMessageBody(text = "one", summary = "1")).seq
        val message = ada.lastIn(room).stateIn(this)
        val data = jsonOf(mapOf("title" to "One")).jsonObject
        Node.backend.annotateMessage(room, seq, "preview", AnnotateMessageBody(data))
        message.first { it.annotations != null }
        ada.edit(room, seq, SendMessageBody(text = "two", summary = "2"))
        assertEquals(data, message.first { it.summary == "2" }.annotations?.single()?.data)
        ada.removePreview(room, seq)
        message.first { it.annotations == null }
    }

    @Test
    fun `a reply apart counts only in its thread`() = team { ada, bob, room ->
        val root = ada.send(room, "root").seq
        val last = bob.lastIn(room).stateIn(this)
        val row = bob.row().stateIn(this)
        val reply = SendMessageBody(text = "reply", thread = root)
        val own = bob.send(room, reply).seq
        assertEquals(1L, row.first { it.head == own }.unread)
        val seq = ada.send(room, reply).seq
        assertEquals(1L, row.first { it.head == seq }.unread)
        assertEquals(root, last.first { it.replies == 2L }.seq)
        assertEquals(1L, bob.unreadThreads().threads.single().unread)
        ada.recall(room, seq)
        last.first { it.replies == 1L }
        ada.send(room, reply.copy(alsoInRoom = true))
        last.first { it.alsoInRoom == true }
        row.first { it.unread == 2L }
        bob.readAll()
        row.first { it.unread == 0L }
    }

    @Test
    fun `a signal reaches the other member`() = team { ada, bob, room ->
        val signal = async(start = CoroutineStart.UNDISPATCHED) { bob.signals.first() }
        ada.send(room, "hello")
        bob.messages.first() // The room pushes to Bob.
        ada.signal(room, "thinking", mapOf("step" to 1))
        assertEquals("""{"step":1}""", signal.await().data.toString())
    }

    @Test
    fun `a scheduled message is cancelled or sent`() = team { ada, _, room ->
        val tomorrow = ada.send(room, "hello").time + 86_400_000_000
        val later = ada.schedule(room, SendMessageBody(text = "later"), tomorrow)
        assertEquals(listOf(later), ada.scheduled().scheduled)
        assertEquals(ScheduledState.CANCELLED, ada.unschedule(room, later.scheduled).state)
        val sent = async(start = CoroutineStart.UNDISPATCHED) { ada.scheduledChanges.first { it.seq != null } }
        assertEquals(ada.schedule(room, SendMessageBody(text = "now"), 1).scheduled, sent.await().scheduled)
    }

    @Test
    fun `queries apply their filters`() = team { ada, bob, room ->
        val seq = bob.send(room, "invoice").seq
        ada.messages.first()
        assertEquals(seq, ada.search("invoice", sender = bob.user).messages.single().seq)
        assertTrue(ada.search("invoice", sender = ada.user).messages.isEmpty())
        assertTrue(ada.files(room, FileFilter.PICTURES).messages.isEmpty())
        assertEquals(room, ada.findConversations(listOf("open", "billing"), "cafe").conversations.single().conversation)
        assertTrue(ada.findConversations(title = "tea").conversations.isEmpty())
    }

    @Test
    fun `a picture keeps its bytes`() = scene {
        Node.user().connect().use { ada ->
            val room = ada.api.createRoom(CreateRoomBody("tea")).room
            val picture = "GIF89a".toByteArray() + byteArrayOf(-5, -1, -2)
            assertArrayEquals(picture, ada.api.downloadFile(room, ada.setPicture(room, picture).seq, picture = true))
            ada.setPicture(room, null)
            ada.row().first { it.picture == null }
        }
    }

    @Test
    fun `a released parameter keeps its position`() {
        val id = ClientId("device", "1")
        assertEquals(id, ContentMessage("room", 1, 1, 1, "id", "ada", "message", id).clientId)
    }
}
