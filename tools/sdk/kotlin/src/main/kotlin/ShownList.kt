package parley.chat

import parley.chat.model.ContentMessage
import parley.chat.model.Conversation
import parley.chat.model.Message
import parley.chat.model.Profile
import parley.chat.model.RevisionMessage

/** A row of the user's list, with the names that a screen shows. */
data class ListRow @JvmOverloads constructor(
    /** Its `last` is the last message that the user can see, and never an event or a revision. */
    val conversation: Conversation,
    /** The title of a room, or the display name of the other user. */
    val title: String = conversation.title,
    /** The profiles of that user, and of those whom the last message names. */
    val people: Map<String, Profile> = emptyMap(),
) {
    /** The link to the room's picture, or to the other user's avatar. */
    val pictureUrl: String? get() = conversation.pictureUrl ?: people[conversation.partner]?.avatarUrl
}

/** Shows the list as it will be once the node has the read [marks] and the outbox. */
internal class ShownList(private val session: Session, private val cache: Cache, private val marks: Map<String, Long>) {
    private val user get() = session.me.user

    fun items(pending: Map<String, List<Entry>>, filter: ListFilter): List<Conversation> {
        cache.list.expire()
        val ahead = pending.mapNotNull { (id, entries) -> foreseen(id, entries) }.associateBy { it.conversation }
        val rows = (cache.list.all + ahead).values
            .map { row -> marks[row.conversation]?.let { cache.readUpTo(row, it).copy(unreadFrom = null) } ?: row }
        return filter.select(rows).map { it.mapLinks(session.links::sign) }
    }

    fun named(row: Conversation): ListRow {
        val people = cache.people.show(row.conversation, listOfNotNull(row.last), listOfNotNull(row.partner))
        return ListRow(row, people[row.partner]?.shownName ?: row.title, people)
    }

    private fun foreseen(id: String, entries: List<Entry>): Conversation? {
        fun isListed(x: Message) = x is ContentMessage && !(x.mayBeApart && cache.rows.marksOf(id).threadsApart)
        val index = entries.indexOfLast { isListed(it.draft(user)) }
        var row = cache.list[id] ?: newChat(entries.first()) ?: return null
        entries.getOrNull(index)?.let {
            val draft = it.draft(user)
            row = cache.readUpTo(row, (it.unseenFrom ?: 1) - 1).copy(last = draft, hidden = false).movedUp(draft.time)
        }
        for (draft in entries.drop(index + 1).map { it.draft(user) }.filterIsInstance<RevisionMessage>()) {
            row = row.revisedBy(draft.after(row.last as? ContentMessage ?: break))
        }
        return row
    }
}
