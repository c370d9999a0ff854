package parley.chat

import kotlinx.serialization.json.longOrNull
import parley.chat.model.Conversation
import java.text.Normalizer

/** Chooses the rows of a [LiveList]. A row must pass all conditions. */
data class ListFilter @JvmOverloads constructor(
    /** Only rooms with all of these tags. */
    val tags: List<String> = emptyList(),
    /** Only conversations whose title contains each of these words, whatever their case and accents. */
    val title: String = "",
    /** Only conversations that have unread messages, or are marked as unread. */
    val unread: Boolean = false,
    /** The hidden conversations instead of the shown ones. */
    val hidden: Boolean = false,
)

/** The sums over the rows of a list, for a badge. */
data class ListTotals @JvmOverloads constructor(
    /** The number of rows. */
    val total: Long = 0,
    /** The unread messages of the conversations that are not muted. */
    val unread: Long = 0,
    val mutedUnread: Long = 0,
    val mentions: Long = 0,
    /** The unread thread-only replies that mention the user. */
    val threadMentions: Long = 0,
)

private val accents = Regex("[\u0300-\u036f]")

private fun folded(text: String) = Normalizer.normalize(text, Normalizer.Form.NFKD).replace(accents, "").lowercase()

/** Returns the rows that pass: pinned ones first, and then by their last messages (docs/build/clients.md, V7). */
internal fun ListFilter.select(rows: Collection<Conversation>): List<Conversation> {
    val words = folded(title).split(Regex("\\s+")).filter { it.isNotEmpty() }
    return rows.filter { row ->
        row.hidden == hidden &&
            row.tags.orEmpty().containsAll(tags) &&
            (!unread || row.unread > 0 || (row.unreadFrom ?: 0) > 0) &&
            words.all { it in folded(row.title) }
    }.sortedWith(compareByDescending<Conversation> { it.pinned }.thenByDescending { it.sortTime ?: it.active })
}

/** [now] is in microseconds. A mute that is no number lasts forever. */
internal fun totalsOf(rows: List<Conversation>, now: Long): ListTotals {
    val (muted, others) = rows.partition { (it.mutedUntil.longOrNull ?: Long.MAX_VALUE) > now }
    return ListTotals(
        total = rows.size.toLong(),
        unread = others.sumOf { it.unread },
        mutedUnread = muted.sumOf { it.unread },
        mentions = rows.sumOf { it.mentions },
        threadMentions = rows.sumOf { it.threadMentions ?: 0 },
    )
}
