package parley.chat

import parley.chat.model.ClientId
import parley.chat.model.ContentMessage
import parley.chat.model.Message
import parley.chat.model.RevisionKind
import parley.chat.model.RevisionMessage
import kotlin.math.abs

/** Follows the user's records in one conversation, from the outbox into the cache. */
internal class OwnRecords(
    private val id: String,
    private val extent: Extent,
    private val session: Session,
    private val outbox: Outbox,
) {
    /** The keys that messages had in the outbox. */
    val keys = LinkedHashMap<ClientId, Long>()

    /** Returns the own entries that the cache does not reflect yet. */
    fun pending() = (extent.answered + outbox.entriesOf(id)).filter { !it.isFolded }.sortedBy { it.key }

    /** Lets records take the places and keys of their entries. */
    fun recognise(records: List<Message>) {
        val own = records.filter { it.sender == session.me.user }.ifEmpty { return }
        own.forEach { noteReaction(it, it.seq) }
        val ids = own.mapTo(HashSet()) { it.clientId }
        for (entry in pending().filter { it.device.isNotEmpty() && it.clientId in ids }) {
            outbox.markFolded(entry)
            keys[entry.clientId] = entry.key
            if (keys.size > 2 * MAX_WINDOW_MESSAGES) keys.remove(keys.keys.first())
        }
    }

    fun noteReaction(record: Message, seq: Long) {
        val reaction = (record as? RevisionMessage)?.reaction ?: return
        val known = extent.reacted.getOrPut(record.target) { HashMap() }
        if (seq >= abs(known[reaction] ?: 0)) known[reaction] = if (record.change == RevisionKind.REACT) seq else -seq
        if (extent.reacted.size > MAX_CACHED_MESSAGES) extent.reacted -= extent.reacted.keys.first()
    }

    fun rowOf(message: Message): WindowRow {
        val counts = (message as? ContentMessage)?.reactions.orEmpty()
        val reacted = extent.reacted[message.seq].orEmpty().filter { it.value > 0 && it.key in counts }.keys
        return WindowRow(keys[message.clientId]?.let(::ownKey) ?: keyOf(message), message, reacted = reacted)
    }
}
