package parley.chat

import okio.Buffer
import okio.ByteString
import okio.ByteString.Companion.encodeUtf8
import parley.chat.model.Piece
import parley.chat.model.ServerFrame

/** A message that is being written. [senderId] and [counter] name it in [Routes.stopGrowing]. */
data class GrowingText(
    val sender: String,
    val senderId: String,
    val counter: String,
    val text: String,
    val isStoppable: Boolean,
)

/** Puts the pieces of one conversation together (docs/build/clients.md, "Streamed messages"). */
internal class GrowingReader(session: Session, private val id: String) : Live(session) {
    private class Text(val first: Piece) {
        var bytes = ByteString.EMPTY
        var receivedAt = 0L
        var askAt = 0L
        var isMissing = false
    }

    private val texts = LinkedHashMap<Pair<String, String?>, Text>()

    override val isStale get() = texts.values.any { it.isMissing }

    fun items(): List<GrowingText> {
        texts.values.removeAll { it.receivedAt + GROWING_FORGOTTEN_AFTER <= steadyTime() }
        return texts.values.filter { it.bytes.size > 0 }
            .map { it.first.run { GrowingText(sender, senderId, counter, it.bytes.utf8(), stoppable == true) } }
    }

    override fun receive(frame: ServerFrame) {
        frame.message?.run { texts.remove(senderId to clientId?.counter) }
        val piece = frame.piece?.takeIf { it.conversation == id } ?: return
        val key = piece.senderId to piece.counter
        if (piece.over == true || ((frame.id ?: 0) > 0 && key !in texts)) { // An answer may come after the end.
            texts.remove(key)
            return
        }
        val x = texts.getOrPut(key) { Text(piece) }
        val bytes = piece.text.encodeUtf8()
        val offset = piece.offset
        x.receivedAt = steadyTime()
        if (offset == x.bytes.size.toLong()) {
            x.bytes = Buffer().write(x.bytes).write(bytes).readByteString()
        } else if (offset == 0L) {
            if (!x.bytes.startsWith(bytes)) x.bytes = bytes
        } else if (offset + bytes.size > x.bytes.size && x.receivedAt >= x.askAt) {
            x.isMissing = true
        }
    }

    override suspend fun refresh() {
        for (x in texts.values.filter { it.isMissing }) {
            x.isMissing = false
            x.askAt = steadyTime() + GROWING_ASK_AGAIN_AFTER
            val name = mapOf("sender_id" to x.first.senderId, "counter" to x.first.counter)
            session.request("growing", name + ("conversation" to id))
        }
    }
}
