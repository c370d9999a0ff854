package parley.chat

import kotlinx.coroutines.sync.Mutex
import kotlinx.coroutines.sync.withLock
import kotlinx.serialization.Serializable
import parley.chat.model.ClientId
import parley.chat.model.ContentMessage
import parley.chat.model.EventKind
import parley.chat.model.EventMessage
import parley.chat.model.HistoryPage
import parley.chat.model.Message
import parley.chat.model.RevisionKind
import parley.chat.model.RevisionMessage
import parley.chat.model.TombstoneWhy
import java.util.TreeMap

/** The stored state of a cached conversation, without its messages. */
@Serializable
internal class Extent(
    var from: Long = 1,
    var head: Long = 0,
    /** The highest seq that is known to exist. */
    var wanted: Long = 0,
    /** The time of the last activity. */
    var active: Long = 0,
    /** The time at which the first stored message disappears. */
    var expires: Long? = null,
    /** The user has left, so the store gets no messages. */
    var isLeft: Boolean = false,
    var needsPage: Boolean = false,
    var keepsPins: Boolean = false,
    var needsPins: Boolean = false,
    /** Only the node has the annotations, replies or reactions of these messages. */
    val outdated: MutableSet<Long> = HashSet(),
    /** The node has stored these own entries behind [head]. Windows show them until their records come. */
    val answered: MutableList<Entry> = ArrayList(),
)

/** The end of one conversation. It follows the node without a gap, and passes each record on to its [pagers]. */
internal class CachedConversation(
    val id: String,
    val extent: Extent,
    private val session: Session,
    private val rows: Rows,
    private val outbox: Outbox,
    private val onChange: (CachedConversation) -> Unit,
) {
    val tail by lazy { load(CACHED_MESSAGE, Timeline(extent.from, extent.head)) }
    val pins by lazy { load(CACHED_PIN, Timeline(1, Long.MAX_VALUE)) }
    val pagers = ArrayList<Pager>()

    /** The messages of a live room, while a window shows it. */
    val live = ArrayList<Message>()
    val keys = LinkedHashMap<ClientId, Long>()

    private var saved = HashMap<String, Message>()
    private val early = TreeMap<Long, Message>() // The pushes behind a gap.
    private val readers = HashMap<Any, MutableList<(Timeline) -> Unit>>() // The changes during each request.
    private val refreshing = Mutex()
    private var epoch = 0 // Rises when the answers that are on their way become void.
    private var pinEvents = 0
    private var outdatings = 0
    private var isUnchecked = false
    private var shortReads = 0
    private var gapClosesAt = 0L
    private val user get() = session.me.user

    /** The time of the last failed refresh. It lets other conversations go first. */
    var failedAt = 0L
    private val mustAsk get() = extent.needsPage || isUnchecked
    val isBehind get() = mustAsk || extent.head < extent.wanted
    private val isDue get() = mustAsk || isBehind && gapClosesAt <= steadyTime()
    val isStale get() = isDue || extent.needsPins || extent.outdated.isNotEmpty()

    /** Returns the own entries that [tail] does not reflect yet. */
    fun pending() = (extent.answered + outbox.entriesOf(id)).filter { !it.isFolded }.sortedBy { it.key }

    fun watch(pager: Pager, hasPins: Boolean) {
        pagers += pager
        check()
        if (hasPins && !extent.keepsPins) {
            extent.keepsPins = true
            extent.needsPins = true
        }
        changed()
    }

    /** Asks once for what follows the head. The answer also tells what retention has deleted. */
    fun check() {
        isUnchecked = true
    }

    fun unwatch(pager: Pager) {
        pagers -= pager
        if (pagers.isNotEmpty()) return
        live.clear()
        keys.clear()
        isUnchecked = false
        if (extent.isLeft) evict()
    }

    // -- news --------------------------------------------------------------------------------------------------------

    fun receive(record: Message) {
        if (record.seq <= extent.head) return
        if (!isBehind && extent.head > 0) gapClosesAt = steadyTime() + GAP_TIMEOUT
        if (early.size < MAX_CACHED_MESSAGES) early[record.seq] = record
        if (record.seq > extent.head + 1 && record is RevisionMessage && record.change == RevisionKind.RECALL) {
            everywhere { it.fold(record, user) }
        }
        extent.wanted = maxOf(extent.wanted, record.seq)
        extent.active = record.time
        advance()
    }

    fun receiveLive(record: Message) {
        if (pagers.isEmpty()) return
        recognise(listOf(record))
        live.removeAll { it.clientId != null && it.clientId == record.clientId }
        live += record
        if (live.size > MAX_WINDOW_MESSAGES) live.removeAt(0)
    }

    /** The node pushes nothing that this device has written, so history brings the record. */
    fun receiveAnswered(entry: Entry, seq: Long) {
        if (entry.isFolded) return
        if (seq > extent.head) {
            extent.answered += entry
            reach(seq)
        } else if (seq == 0L) {
            if (entry.unsent.request == "send") receiveLive(entry.draft(user)) else invalidate()
        }
    }

    /** The conversation goes up to [seq], which may not be pushed. */
    fun reach(seq: Long) {
        if (seq <= extent.head) return
        extent.wanted = maxOf(extent.wanted, seq)
        gapClosesAt = 0
        changed()
    }

    fun hide(seqs: List<Long>) {
        for (seq in seqs) {
            early.remove(seq)
            extent.answered.removeAll { it.sent?.seq == seq }
            everywhere { timeline -> timeline.change(seq) { it.erased(TombstoneWhy.HIDDEN) } }
        }
        changed()
    }

    /** Retention has deleted the messages before [first]. */
    fun trim(first: Long) {
        everywhere { it.records.headMap(first).clear() }
        changed()
    }

    /** Drops messages and pins, and reads them again. Windows show theirs until then. */
    fun invalidate() {
        early.clear()
        empty()
        extent.needsPage = pagers.isNotEmpty() || !extent.isLeft
        extent.needsPins = extent.keepsPins && extent.needsPage
        pagers.forEach(Pager::doubt)
        changed()
    }

    /** Drops messages and pins until a window asks for them. */
    fun evict() {
        tail.head = maxOf(tail.head, extent.wanted)
        empty()
        extent.answered.clear()
        extent.needsPage = false
        extent.keepsPins = false
        extent.needsPins = false
        changed()
    }

    /** Forgets all seqs, also in windows. */
    fun reset() {
        tail.head = 0
        extent.wanted = 0
        extent.answered.clear()
        live.clear()
        invalidate()
        pagers.forEach(Pager::restart)
    }

    // -- the node ----------------------------------------------------------------------------------------------------

    suspend fun refresh() = refreshing.withLock {
        val hasNoUse = tail.records.isEmpty() && (pagers.isEmpty() || tail.head == 0L)
        when {
            isDue && (hasNoUse || extent.wanted - tail.head > MAX_CACHED_MESSAGES) -> readEnd()
            extent.needsPage && tail.head >= extent.wanted -> readEnd()
            isDue -> readOn()
            extent.needsPins -> readPins()
            else -> extent.outdated.firstOrNull()?.let { readAgain(it) }
        }
        advance()
    }

    /** Reads one page of a range, at its start or from the [back]. Returns null if the answer has become void. */
    suspend fun read(from: Long, to: Long, back: Boolean, limit: Int, thread: Long? = null): Timeline? {
        val found = Timeline(from, to, thread)
        val fields = mapOf("from" to from, "to" to to, "back" to back, "limit" to limit, "thread" to thread)
        val page = ask(fields, found) ?: return null
        if (page.more && page.messages.isNotEmpty()) {
            if (back) found.from = page.messages.first().seqBefore + 1 else found.head = page.messages.last().seq
        }
        if (thread == null) extend(found)
        return found
    }

    private suspend fun readEnd() {
        val wanted = extent.wanted
        val found = Timeline(1, 0)
        val page = ask(mapOf("back" to true, "limit" to CACHED_PAGE), found) ?: return
        if (page.more) page.messages.firstOrNull()?.let { found.from = it.seqBefore + 1 }
        found.head = page.head
        extent.needsPage = false
        if (tail.head > 0 && found.from <= tail.head + 1) {
            appendAll(page.messages, found.head)
        } else if (found.head > tail.head) { // Unknown records may have changed all that came before.
            recognise(page.messages)
            tail.head = found.head
            empty()
            extent.needsPins = extent.keepsPins
            pagers.forEach(Pager::skip)
        }
        extend(found)
        noteEnd(wanted)
    }

    private suspend fun readOn() {
        val wanted = extent.wanted
        val page = ask(mapOf("from" to tail.head + 1, "limit" to PAGE), Timeline(1, 0)) ?: return
        val hasMore = page.more && page.messages.isNotEmpty()
        appendAll(page.messages, if (hasMore) 0 else page.head)
        if (hasMore) reach(page.head) else noteEnd(wanted)
    }

    /** History may lag behind a push for a moment, and never reaches a seq that the user may not read. */
    private fun noteEnd(wanted: Long) {
        isUnchecked = false
        shortReads = if (tail.head < wanted) shortReads + 1 else 0
        if (shortReads > 0) gapClosesAt = steadyTime() + GAP_TIMEOUT
        if (shortReads > 2) extent.wanted = tail.head
    }

    private suspend fun readPins() {
        val found = Timeline(1, Long.MAX_VALUE)
        var from = 1L
        val before = pinEvents
        while ("rich" in session.features) {
            val page = ask(mapOf("pinned" to true, "from" to from, "limit" to PAGE), found) ?: return
            from = (page.messages.lastOrNull()?.takeIf { page.more } ?: break).seq + 1
        }
        pins.renew(found)
        extent.needsPins = pinEvents != before
    }

    private suspend fun readAgain(seq: Long) {
        val before = outdatings
        val found = read(seq, seq, false, 1) ?: return
        found.records[seq]?.let { fresh -> timelines().forEach { it.change(seq) { fresh } } }
        if (outdatings == before) extent.outdated -= seq
    }

    /** Puts a page into [found], with the changes that have overtaken it. A refusal is an empty page. */
    private suspend fun ask(fields: Fields, found: Timeline): HistoryPage? {
        val before = epoch
        val changes = ArrayList<(Timeline) -> Unit>().also { readers[found] = it }
        val page = try {
            session.history(id, fields + ("shared" to true.takeIf { "apps" in session.features }))
                ?: HistoryPage(id, head = 0, messages = emptyList(), more = false, first = 0)
        } finally {
            readers.remove(found)
        }
        if (epoch != before) return null
        page.messages.forEach(found::put)
        changes.forEach { it(found) }
        if (page.first > 0) trim(page.first)
        recognise(page.messages.filter { it.seq <= tail.head })
        return page.copy(messages = page.messages.map { found.records[it.seq] ?: it })
    }

    // -- records -----------------------------------------------------------------------------------------------------

    private fun timelines() = listOf(tail, pins) + pagers.map { it.timeline }

    private fun everywhere(change: (Timeline) -> Unit) {
        timelines().forEach(change)
        readers.values.forEach { it += change }
    }

    /** Returns the timelines that get new messages. */
    private fun ends() = pagers.filter { it.isAtEnd }.map { it.timeline } + tail

    private fun advance() {
        early.headMap(tail.head, true).clear()
        while (true) append(early.remove(tail.head + 1) ?: break)
        extent.answered.removeAll { (it.sent?.seq ?: 0) <= tail.head }
        changed()
    }

    /** History has no other records up to [end]. */
    private fun appendAll(records: List<Message>, end: Long) {
        for (record in records) if (record.seq > tail.head) append(record)
        ends().forEach { it.head = maxOf(it.head, end) }
    }

    private fun append(record: Message) {
        recognise(listOf(record))
        if (record is RevisionMessage && record.change == RevisionKind.RECALL) outdate(record.message ?: record.thread)
        if (record is EventMessage) {
            if (record.annotation != null) outdate(record.target)
            if (record.eventKind == EventKind.PINNED || record.eventKind == EventKind.UNPINNED) {
                ++pinEvents
                extent.needsPins = extent.keepsPins
            }
        }
        everywhere { it.fold(record, user) }
        ends().forEach { it.append(record) }
        if (record is EventMessage && record.eventKind in visibilityEvents) invalidate()
    }

    private fun outdate(seq: Long?) {
        if (seq == null || readers.isEmpty() && timelines().none { seq in it.records }) return
        ++outdatings
        extent.outdated += seq
    }

    /** Lets records take the places and keys of their entries. */
    private fun recognise(records: List<Message>) {
        val own = records.mapNotNull { it.clientId }.filter { it.device in session.me.devices }.ifEmpty { return }
        for (entry in pending().filter { it.clientId in own }) {
            outbox.markFolded(entry)
            if (pagers.isNotEmpty()) keys[entry.clientId] = entry.key
            if (keys.size > 2 * MAX_WINDOW_MESSAGES) keys.remove(keys.keys.first())
        }
    }

    private fun extend(older: Timeline) {
        if (tail.from - 1 !in older.from..older.head) return
        older.records.headMap(tail.from).values.forEach(tail::put)
        tail.from = older.from
        changed()
    }

    private fun empty() {
        ++epoch
        tail.keepLast(0)
        tail.from = tail.head + 1
        pins.records.clear()
        extent.outdated.clear()
    }

    // -- the store ---------------------------------------------------------------------------------------------------

    /** Erases what has had its time, and lets the next commit call [save]. */
    fun changed() {
        tail.keepLast(MAX_CACHED_MESSAGES)
        tail.expire(session::hasPassed)
        pins.records.values.removeAll { it !is ContentMessage || session.hasPassed(it.expires) }
        extent.answered.removeAll { session.hasPassed(it.sent?.expires) }
        extent.head = tail.head
        onChange(this)
    }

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
        rows.put(CACHED_EXTENT + id, Extent.serializer(), extent)
    }

    private fun load(prefix: String, timeline: Timeline) = timeline.apply {
        for ((seq, record) in rows.load("$prefix$id/", Message.serializer())) {
            records[record.seq] = record
            saved["$prefix$id/$seq"] = record
        }
    }
}

/** These events change which earlier messages the user sees. */
private val visibilityEvents = setOf(EventKind.PAST_SHARED, EventKind.HISTORY_CLOSED)
