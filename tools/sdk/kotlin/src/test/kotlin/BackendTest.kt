package parley.chat

import mockwebserver3.MockResponse
import mockwebserver3.MockWebServer
import mockwebserver3.SocketEffect
import okhttp3.RequestBody.Companion.toRequestBody
import org.junit.jupiter.api.AfterEach
import org.junit.jupiter.api.Assertions.assertArrayEquals
import org.junit.jupiter.api.Assertions.assertEquals
import org.junit.jupiter.api.Assertions.assertTrue
import org.junit.jupiter.api.Test
import org.junit.jupiter.api.assertThrows
import parley.chat.model.ContentMessage
import parley.chat.model.ErrorCode
import parley.chat.model.FileInput
import parley.chat.model.PutRoomBody
import parley.chat.model.RosterEntryInput
import parley.chat.model.SendMessageBody
import parley.chat.model.UnknownMessage
import java.net.InetAddress

class BackendTest {
    private val server = MockWebServer()
    private val broken = MockResponse.Builder().onResponseStart(SocketEffect.CloseSocket()).build()

    private fun scripted(vararg answers: MockResponse): Backend {
        answers.forEach(server::enqueue)
        server.start(InetAddress.getByName("127.0.0.1"), 0)
        return Backend("http://127.0.0.1:${server.port}", "key")
    }

    @AfterEach
    fun stop() = server.close()

    @Test
    fun `a refusal has the code and text of the node`() = scene {
        val refusal = assertThrows<RefusedException> { Node.backend.getProfile("@nobody-here") }
        assertEquals(ErrorCode.UNKNOWN_USER, refusal.code)
        assertTrue(refusal.text.isNotEmpty())
    }

    @Test
    fun `names and members with roles are one list in JSON`() {
        val body = PutRoomBody("t", listOf("ada"), membersWithRoles = listOf(RosterEntryInput("bob", "admin")))
        val text = """{"title":"t","members":["ada",{"user":"bob","role":"admin"}]}"""
        assertEquals(text, parleyJson.encodeToString(PutRoomBody.serializer(), body))
        assertEquals(body, parleyJson.decodeFromString(PutRoomBody.serializer(), text))
    }

    @Test
    fun `a backend works in a tenant and its word list is a text`() = scene {
        val school = Node.backend.inTenant("École 1/2")
        school.putWords("refuse", "flûte\n".toRequestBody())
        assertEquals(listOf("flûte\n", ""), listOf(school.getWords("refuse"), school.getWords("mask")))
        assertThrows<IllegalArgumentException> { Node.backend.inTenant("") }
    }

    @Test
    fun `a send is repeated under one key`() = scene {
        val sent = MockResponse(body = """{"conversation": "00", "seq": 1, "time": 2}""")
        val backend = scripted(broken, MockResponse(code = 503), sent)
        assertEquals(1, backend.sendMessage("@ada", SendMessageBody(text = "hi")).seq)
        val requests = List(3) { server.takeRequest() }
        assertEquals(1, requests.map { it.headers["Idempotency-Key"]!! }.distinct().size)
        assertEquals("""{"text":"hi"}""", requests.last().body?.utf8())
    }

    @Test
    fun `a request without a key is not repeated, also on a reused connection`() = scene {
        val backend = scripted(MockResponse(), broken, MockResponse())
        backend.revokeDevice("a/b?c")
        assertThrows<NetworkException> { backend.revokeDevice("00") }
        assertThrows<IllegalArgumentException> { backend.revokeDevice("..") }
        assertEquals(2, server.requestCount)
        assertEquals("/v1/devices/a%2Fb%3Fc", server.takeRequest().target)
    }

    @Test
    fun `fields, values and kinds of a later release pass`() = scene {
        val header = """"conversation": "00", "seq": 1, "ordinal": 1, "time": 2, "sender": "a", "sender_id": "01""""
        val messages = """[{$header, "type": "hologram"}, {$header, "type": "message", "alert": "sing", "later": 1}]"""
        val page = """{"conversation": "00", "head": 2, "first": 0, "later": {}, "messages": $messages}"""
        val (unknown, known) = scripted(MockResponse(body = page)).listMessages("00").messages
        assertEquals("hologram", (unknown as UnknownMessage).type)
        assertEquals("sing", (known as ContentMessage).alert)
    }

    @Test
    fun `a file comes back as it was uploaded`() = scene {
        val bytes = byteArrayOf(0, -1, 7)
        val upload = Node.backend.uploadFile(bytes.toRequestBody())
        val file = FileInput("plan.bin", upload.size, sha256 = upload.sha256)
        val sent = Node.backend.sendMessage(Node.user().to, SendMessageBody(file = file))
        assertArrayEquals(bytes, Node.backend.downloadFile(sent.conversation, sent.seq))
    }
}
