package parley.chat

import kotlinx.serialization.builtins.ListSerializer
import kotlinx.serialization.builtins.serializer
import parley.chat.model.EventMessage
import parley.chat.model.ServerFrame

private val format = ListSerializer(String.serializer())

/** Tells whether the members of a conversation, or what they may do, must be read again. */
internal fun mayChangeMembers(frame: ServerFrame, id: String?): Boolean {
    val isPushed = frame.can?.let { it.conversation == null || it.conversation == id } == true
    val changed = (frame.message as? EventMessage)?.takeIf { it.target == null }?.conversation ?: frame.change?.room
        ?: frame.conversation?.takeIf { it.next != null }?.conversation ?: frame.watching?.conversation
        ?: frame.watchEnded?.conversation
    return frame.session != null || frame.conversations?.tooOld == true || isPushed || (id != null && id == changed)
}

/** The user's permissions in a conversation, or without one the user's rights (docs/build/clients.md). */
internal class Permissions(session: Session, private val rows: Rows, private val id: String?) : Live(session) {
    private val key = CACHED_CAN + id.orEmpty()
    private val doubt = Doubt()

    val can: List<String>? get() = rows.get(key, format)
    override val isStale get() = doubt.isRaised

    /** Asks again also after a push with a list, which an earlier answer could overwrite. */
    override fun receive(frame: ServerFrame) {
        if (mayChangeMembers(frame, id)) doubt.raise()
    }

    override suspend fun refresh() = doubt.settle { rows.put(key, format, ask().orEmpty()) }

    private suspend fun ask(): List<String>? {
        if (id == null) return session.ask("profile", mapOf("name" to session.me.user))?.profile?.can
        return try {
            session.request("members", mapOf("room" to id, "limit" to 1)).members?.permissions
        } catch (e: RefusedException) {
            if (e.isRetryable) throw e
            if (e.code == "forbidden") session.ask("get_room", mapOf("room" to id))?.room?.can else null
        }
    }
}
