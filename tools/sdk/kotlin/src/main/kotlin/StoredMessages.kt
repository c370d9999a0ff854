package parley.chat

import kotlinx.serialization.Serializable
import kotlinx.serialization.builtins.SetSerializer
import kotlinx.serialization.builtins.serializer
import parley.chat.model.Message

private val namesFormat = SetSerializer(String.serializer())

/** The store has all replies to [root] from the seq [from] on. */
@Serializable
internal class ThreadExtent(val root: Long, val from: Long)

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
    var threads: List<ThreadExtent> = emptyList(),
    /** The threads of these roots must be read again. */
    val staleThreads: MutableSet<Long> = HashSet(),
)

/** The rows of one conversation in the store. Its messages are decoded at their first use. */
internal class StoredMessages(private val id: String, private val extent: Extent, private val rows: Rows) {
    val tail by lazy { load("$CACHED_MESSAGE$id/", Timeline(extent.from, extent.head)) }
    val pins by lazy { load("$CACHED_PIN$id/", Timeline(1, Long.MAX_VALUE)) }

    /** The last replies of the threads that were shown, by their roots. The one that was shown last is last. */
    val threads by lazy {
        extent.threads.associateTo(LinkedHashMap()) {
            it.root to load("$CACHED_REPLY$id/${it.root}/", Timeline(it.from, extent.head, it.root))
        }
    }
    private var saved = HashMap<String, Message>()
    private var savedNames = rows.get(CACHED_NAMES + id, namesFormat)

    /** The records that the store has after the next [save]. */
    val records: List<Message>
        get() = if (extent.isLeft) emptyList() else (threads.values + tail + pins).flatMap { it.records.values }

    /** The users whom the stored records name. A store before release 0.6.0 has no row for them. */
    val names: Set<String> get() = savedNames ?: saveNames()

    /** Returns whether the store has lost a name. */
    fun save(): Boolean {
        val next = HashMap<String, Message>()
        val timelines = threads.mapKeys { "$CACHED_REPLY$id/${it.key}/" } +
            mapOf("$CACHED_MESSAGE$id/" to tail, "$CACHED_PIN$id/" to pins)
        if (!extent.isLeft) timelines.forEach { (prefix, x) -> x.records.mapKeysTo(next) { prefix + it.key } }
        (saved.keys - next.keys).forEach(rows::delete)
        for ((key, record) in next) if (saved[key] !== record) rows.put(key, Message.serializer(), record)
        saved = next
        extent.from = if (extent.isLeft) tail.head + 1 else tail.from
        extent.threads = if (extent.isLeft) emptyList() else threads.map { ThreadExtent(it.key, it.value.from) }
        extent.expires = (next.values.map { it.expiry } + extent.answered.map { it.sent?.expires })
            .filterNotNull().minOrNull()
        extent.reacted = emptyMap()
        rows.put(CACHED_EXTENT + id, Extent.serializer(), extent)
        val before = savedNames.orEmpty()
        return !saveNames().containsAll(before)
    }

    private fun saveNames() = records.flatMapTo(HashSet()) { it.names }.also {
        if (it != savedNames) rows.put(CACHED_NAMES + id, namesFormat, it)
        savedNames = it
    }

    private fun load(prefix: String, timeline: Timeline) = timeline.apply {
        for ((seq, record) in rows.load(prefix, Message.serializer())) {
            val own = extent.reacted[record.seq]?.filterValues { it > 0 }?.keys
            records[record.seq] = own?.let(record::withOwnReactions) ?: record
            saved[prefix + seq] = record
        }
    }
}
