package parley.chat

import parley.chat.model.ClientId
import parley.chat.model.Message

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
    fun pending() = (extent.answered + outbox.entriesOf(id)).filter { !it.isFolded }.sortedBy { it.order }

    /** Lets records take the places and keys of their entries. */
    fun recognise(records: List<Message>) {
        val own = records.filter { it.sender == session.me.user }.ifEmpty { return }
        val ids = own.mapTo(HashSet()) { it.clientId }
        for (entry in pending().filter { it.device.isNotEmpty() && it.clientId in ids }) {
            outbox.markFolded(entry)
            keys[entry.clientId] = entry.key
            if (keys.size > 2 * MAX_WINDOW_MESSAGES) keys.remove(keys.keys.first())
        }
    }

    fun rowOf(message: Message) = WindowRow(keys[message.clientId]?.let(::ownKey) ?: keyOf(message), message)
}
