package parley.chat

import kotlinx.serialization.Serializable
import parley.chat.model.ContentMessage
import parley.chat.model.Message
import parley.chat.model.ServerFrame

/** The cursors of the furthest other member, and a setting of the room. */
@Serializable
internal data class Marks(val delivered: Long = 0, val read: Long = 0, val threadsApart: Boolean = false)

private fun Marks.raised(delivered: Long, read: Long) =
    copy(delivered = maxOf(this.delivered, delivered), read = maxOf(this.read, read))

internal fun Rows.marksOf(id: String) = get(CACHED_MEMBERS + id, Marks.serializer()) ?: Marks()

/** Follows the receipts and the typing of a conversation's other members. */
internal class Members(session: Session, private val rows: Rows, private val id: String) : Live(session) {
    private val doubt = Doubt()
    private val names = HashMap<String, String>() // By the users' ids.
    private val cursors = HashMap<String, Marks>() // The same. A push may be newer than a page.
    private val typingUntil = LinkedHashMap<String, Long>()
    private val ownId = userId(session.me.user)
    private var marks: Marks
        get() = rows.marksOf(id)
        set(value) = rows.put(CACHED_MEMBERS + id, Marks.serializer(), value)

    val keepsThreadsApart get() = marks.threadsApart
    override val isStale get() = doubt.isRaised

    fun typing(): List<String> {
        typingUntil.values.removeAll { it <= steadyTime() }
        return typingUntil.keys.mapNotNull(names::get)
    }

    fun receiptOf(message: Message): ReceiptState? = when {
        message !is ContentMessage || message.sender != session.me.user || message.seq == 0L -> null
        message.seq <= marks.read -> ReceiptState.READ
        message.seq <= marks.delivered -> ReceiptState.DELIVERED
        else -> ReceiptState.SENT
    }

    override fun receive(frame: ServerFrame) {
        if (mayChangeMembers(frame, id)) doubt.raise()
        frame.receipt?.run { if (conversation == id) raise(userId, delivered, read) }
        frame.typing?.takeIf { it.conversation == id && it.userId != ownId }?.run {
            typingUntil[userId] = steadyTime() + TYPING_LASTS
            name?.let { names[userId] = it }
        }
        ((frame.message ?: frame.live) as? ContentMessage)?.takeIf { it.conversation == id }?.run {
            typingUntil -= senderId
            // Writing counts as reading.
            if (apart != true && keepsUnread != true && senderId in names) raise(senderId, seq, seq)
        }
    }

    override suspend fun refresh() = doubt.settle {
        val page = session.ask("members", mapOf("room" to id, "limit" to MAX_MEMBERS_WITH_RECEIPTS))?.members
        names.clear()
        if (page != null) { // The furthest reader may have left.
            cursors.keys.retainAll(page.members.mapTo(HashSet()) { it.userId })
            marks = marks.copy(delivered = 0, read = 0)
        }
        for (member in page?.members.orEmpty()) {
            names[member.userId] = member.name
            raise(member.userId, member.delivered, member.read)
        }
        if ("additions" in session.features && (page == null || page.type != null)) {
            val room = session.ask("get_room", mapOf("room" to id))?.room
            marks = marks.copy(threadsApart = room?.threadsApart == true)
        }
    }

    private fun raise(user: String, delivered: Long, read: Long) {
        if (user == ownId) return
        val furthest = (cursors[user] ?: Marks()).raised(delivered, read).also { cursors[user] = it }
        marks = marks.raised(furthest.delivered, furthest.read)
    }
}
