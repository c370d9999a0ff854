package parley.chat

import kotlinx.serialization.Serializable
import parley.chat.model.Message

/** The stored state of a cached conversation, without its messages. */
@Serializable
internal class Extent(
    var from: Long = 1,
    var head: Long = 0,
    /** The highest seq that is known to exist. */
    var wanted: Long = 0,
    /** The messages up to here must be read again. */
    var doubted: Long = 0,
    /** The time of the last activity. */
    var active: Long = 0,
    /** The time at which the first stored message disappears. */
    var expires: Long? = null,
    /** The user has left, so the store gets no messages. */
    var isLeft: Boolean = false,
    var needsPage: Boolean = false,
    var keepsPins: Boolean = false,
    var needsPins: Boolean = false,
    /** These messages must be read again. */
    val outdated: MutableSet<Long> = HashSet(),
    /** The node has stored these own entries behind [head]. Windows show them until their records come. */
    val answered: MutableList<Entry> = ArrayList(),
    /** Release 0.4.0 kept the user's reactions here, by message. A negative value stands for `unreact`. */
    var reacted: Map<Long, Map<String, Long>> = emptyMap(),
)

/** The rows of one conversation in the store. Its messages are decoded at their first use. */
internal class StoredMessages(private val id: String, private val extent: Extent, private val rows: Rows) {
    val tail by lazy { load(CACHED_MESSAGE, Timeline(extent.from, extent.head)) }
    val pins by lazy { load(CACHED_PIN, Timeline(1, Long.MAX_VALUE)) }
    private var saved = HashMap<String, Message>()

    fun save() {
        val next = HashMap<String, Message>()
        if (!extent.isLeft) {
            tail.records.mapKeysTo(next) { "$CACHED_MESSAGE$id/${it.key}" }
            pins.records.mapKeysTo(next) { "$CACHED_PIN$id/${it.key}" }
        }
        (saved.keys - next.keys).forEach(rows::delete)
        for ((key, record) in next) if (saved[key] !== record) rows.put(key, Message.serializer(), record)
        saved = next
        extent.from = if (extent.isLeft) tail.head + 1 else tail.from
        extent.expires = (next.values.map { it.expiry } + extent.answered.map { it.sent?.expires })
            .filterNotNull().minOrNull()
        extent.reacted = emptyMap()
        rows.put(CACHED_EXTENT + id, Extent.serializer(), extent)
    }

    private fun load(prefix: String, timeline: Timeline) = timeline.apply {
        for ((seq, record) in rows.load("$prefix$id/", Message.serializer())) {
            val own = extent.reacted[record.seq]?.filterValues { it > 0 }?.keys
            records[record.seq] = own?.let(record::withOwnReactions) ?: record
            saved["$prefix$id/$seq"] = record
        }
    }
}
