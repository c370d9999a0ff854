package parley.chat

import okio.ByteString
import okio.ByteString.Companion.decodeHex
import okio.ByteString.Companion.encodeUtf8
import parley.chat.model.ContentMessage
import parley.chat.model.Conversation
import parley.chat.model.File
import parley.chat.model.Message
import parley.chat.model.ServerFrame

private const val HALF_DAY = 43_200L
private const val MAX_SIGNED_LINKS = 10_000
private const val TICKET = "ticket="
private val ticketValue = Regex("(?<=[?&]$TICKET)[^&]*")
private val mediaPath = Regex("""/v1/(?:conversations/([0-9a-f]{32})/messages/(\d+)/file|users/@([^/]+)/avatar)""")

/** The address of a file, a thumbnail or a picture on the node. [owner] is the id of its conversation or user. */
internal class Link private constructor(val path: String, query: List<String>, val owner: String, val seq: String) {
    val parameters = query.filter { it.isNotEmpty() && !it.startsWith(TICKET) }

    /** The link without its ticket. */
    val key get() = if (parameters.isEmpty()) path else "$path?${parameters.joinToString("&")}"

    companion object {
        /** Returns null for any other address. */
        fun of(text: String): Link? {
            val path = text.substringBefore("?")
            val (conversation, seq, user) = mediaPath.matchEntire(path)?.destructured ?: return null
            val query = text.substringAfter("?", "").split("&")
            return if (user.isEmpty()) Link(path, query, conversation, seq) else Link(path, query, userId(user), "1")
        }
    }
}

/** Gives links a current ticket (docs/build/clients.md, M1). [now] returns microseconds by the node's clock. */
internal class LinkSigner(private val user: String, private val now: () -> Long) {
    private val signed = HashMap<String, String>()
    private var key: ByteString? = null
    private var device = ""
    private var until = 0L
    private var lastRecordTime = 0L // It shows that the node's clock was moved forward.

    fun receive(frame: ServerFrame) {
        lastRecordTime = maxOf(lastRecordTime, frame.message?.time ?: frame.sent?.time ?: 0)
        val session = frame.session ?: return
        key = session.ticketKey?.ifEmpty { null }?.decodeHex()
        device = session.device
        lastRecordTime = 0
        signed.clear()
    }

    fun sign(link: String): String {
        val end = (maxOf(now(), lastRecordTime) / 1_000_000 / HALF_DAY + 2) * HALF_DAY
        if (end != until || signed.size > MAX_SIGNED_LINKS) signed.clear()
        until = end
        return signed.getOrPut(link) { withNewTicket(link) ?: link }
    }

    private fun withNewTicket(text: String): String? {
        val link = Link.of(text) ?: return null
        val proof = "${link.owner}/${link.seq}/$until".encodeUtf8().hmacSha256(key ?: return null).substring(0, 16)
        return text.replace(ticketValue) { "$user~$device~$until~${proof.hex()}" }
    }
}

private fun File.mapLinks(change: (String) -> String) =
    copy(url = url?.let(change), thumbnail = thumbnail?.run { copy(url = url?.let(change)) })

internal fun Message.mapLinks(change: (String) -> String): Message {
    if (this !is ContentMessage || (file ?: attachments ?: annotations) == null) return this
    return copy(
        file = file?.mapLinks(change),
        attachments = attachments?.map { it.mapLinks(change) },
        annotations = annotations?.map { it.copy(pictureUrl = it.pictureUrl?.let(change)) },
    )
}

internal fun Conversation.mapLinks(change: (String) -> String) =
    copy(pictureUrl = pictureUrl?.let(change), last = last?.mapLinks(change))

internal val Message.links: List<String> get() = ArrayList<String>().also { all -> mapLinks { it.also(all::add) } }
