package parley.chat

import kotlinx.coroutines.sync.Mutex
import kotlinx.coroutines.sync.withLock
import parley.chat.model.HistoryPage

/** Reads from the node what a cached conversation lacks. */
internal class HistoryReader(private val session: Session, private val conversation: CachedConversation) {
    private val extent get() = conversation.extent
    private val tail get() = conversation.tail
    private val readers = HashMap<Any, MutableList<(Timeline) -> Unit>>() // The changes during each request.
    private val refreshing = Mutex()
    private var epoch = 0 // Rises when the answers that are on their way become void.
    private var pinEvents = 0
    private var outdatings = 0
    private var shortReads = 0
    var gapClosesAt = 0L

    /** Asks once for what follows the head. The answer also tells what retention has deleted. */
    var isUnchecked = false

    /** The time of the last failed refresh. It lets other conversations go first. */
    var failedAt = 0L
    private val mustAsk get() = extent.needsPage || isUnchecked
    val isBehind get() = mustAsk || extent.head < extent.wanted
    private val isDue get() = mustAsk || (isBehind && gapClosesAt <= steadyTime())

    /** It waits for the missing pushes, because they have each message as it was written. */
    val mustRenew
        get() = !isBehind && (extent.doubted > 0 || extent.outdated.isNotEmpty() || extent.staleThreads.isNotEmpty())
    val isStale get() = isDue || extent.needsPins || mustRenew

    /** No message needs the records that follow the head. */
    private val hasNoUse get() = tail.records.isEmpty() && (conversation.pagers.isEmpty() || tail.head == 0L)

    /** Applies a change to the pages that are on their way. */
    fun overtake(change: (Timeline) -> Unit) = readers.values.forEach { it += change }

    fun voidAnswers() {
        ++epoch
    }

    fun doubtPins() {
        ++pinEvents
        extent.needsPins = extent.keepsPins
    }

    fun outdate(seq: Long?) {
        if (seq == null || (seq <= tail.head && readers.isEmpty() && known(seq) == null)) return
        ++outdatings
        extent.outdated += seq
    }

    suspend fun refresh() = refreshing.withLock {
        when {
            isDue && (hasNoUse || extent.wanted - tail.head > MAX_CACHED_MESSAGES) -> readEnd()
            extent.needsPage && tail.head >= extent.wanted -> readEnd()
            isDue -> readOn()
            extent.needsPins -> readPins()
            mustRenew && extent.doubted > 0 -> readDoubted()
            mustRenew && extent.outdated.isNotEmpty() -> readAgain(extent.outdated.first())
            mustRenew -> readThread(extent.staleThreads.first())
        }
        conversation.advance()
    }

    /** Reads one page of a range, at its start or from the [back]. Returns null if the answer has become void. */
    suspend fun read(from: Long, to: Long, back: Boolean, limit: Int, thread: Long? = null): Timeline? {
        val found = Timeline(from, to, thread)
        val fields = mapOf("from" to from, "to" to to, "back" to back, "limit" to limit, "thread" to thread)
        val page = ask(fields, found) ?: return null
        if (page.more && page.messages.isNotEmpty()) {
            if (back) found.from = page.messages.first().seqBefore + 1 else found.head = page.messages.last().seq
        }
        conversation.extend(found)
        return found
    }

    private fun known(seq: Long) = conversation.timelines().firstNotNullOfOrNull { it.records[seq] }

    private suspend fun readEnd() {
        val wanted = maxOf(extent.wanted, tail.head)
        val found = Timeline(1, 0)
        val page = ask(mapOf("back" to true, "limit" to CACHED_PAGE), found) ?: return
        if (page.more) page.messages.firstOrNull()?.let { found.from = it.seqBefore + 1 }
        found.head = page.end(wanted)
        extent.needsPage = false
        if (found.head > tail.head && (hasNoUse || found.from > tail.head + 1)) {
            conversation.own.recognise(page.messages)
            conversation.skipTo(found.head)
        } else if (found.head > tail.head) {
            conversation.appendAll(page.messages, found.head)
            conversation.invalidate() // The page lacks the revisions of earlier messages.
        }
        conversation.extend(found)
        noteEnd(wanted)
    }

    /** Reads the records that were not pushed, with revisions and thread-only replies. */
    private suspend fun readOn() {
        val wanted = extent.wanted
        val page = ask(mapOf("from" to tail.head + 1, "limit" to PAGE), Timeline(1, 0), folded = false) ?: return
        val hasMore = page.more && page.messages.isNotEmpty()
        conversation.appendAll(page.messages, if (hasMore) page.messages.last().seq else page.end(wanted))
        if (hasMore) isUnchecked = true else noteEnd(wanted)
    }

    /** `head` may name a message that came after the request. [wanted] was known before it. */
    private fun HistoryPage.end(wanted: Long) = maxOf(messages.lastOrNull()?.seq ?: 0, minOf(head, wanted))

    /** History may lag behind a push for a moment, and never reaches a seq that the user may not read. */
    private fun noteEnd(wanted: Long) {
        isUnchecked = false
        shortReads = if (tail.head < wanted) shortReads + 1 else 0
        if (shortReads > 0) gapClosesAt = steadyTime() + GAP_TIMEOUT
        if (shortReads >= MAX_FRUITLESS_READS) extent.wanted = tail.head
    }

    private suspend fun readPins() {
        val found = Timeline(1, Long.MAX_VALUE)
        var from = 1L
        val before = pinEvents
        while ("rich" in session.features) {
            val page = ask(mapOf("pinned" to true, "from" to from, "limit" to PAGE), found) ?: return
            from = (page.messages.lastOrNull()?.takeIf { page.more } ?: break).seq + 1
        }
        conversation.pins.renew(found)
        extent.needsPins = pinEvents != before
    }

    private suspend fun readDoubted() {
        val end = minOf(extent.doubted, tail.head)
        if (tail.from <= end) {
            val found = read(tail.from, end, true, PAGE) ?: return
            (conversation.pagers.map { it.timeline } + tail).filter { it.thread == null }.forEach { it.renew(found) }
            extent.doubted = found.from - 1
        }
        if (minOf(extent.doubted, tail.head) < tail.from) extent.doubted = 0
    }

    private suspend fun readThread(root: Long) {
        val replies = conversation.threads[root]
        if (replies != null && root < tail.head) {
            val found = read(1, tail.head, true, maxOf(CACHED_PAGE, replies.records.size), root) ?: return
            replies.renew(found)
            replies.records.headMap(found.from).clear()
            replies.from = maxOf(replies.from, found.from)
        }
        extent.staleThreads -= root
    }

    private suspend fun readAgain(seq: Long) {
        val before = outdatings
        val found = Timeline(seq, seq)
        ask(mapOf("from" to seq, "to" to seq), found, folded = known(seq)?.apart != true) ?: return
        conversation.timelines().forEach { it.replace(seq, found.records[seq]) }
        if (outdatings == before) extent.outdated -= seq
    }

    /** Puts a page into [found], with the changes that have overtaken it. A refusal is an empty page. */
    private suspend fun ask(fields: Fields, found: Timeline, folded: Boolean = true): HistoryPage? {
        val isFolded = folded && session.isExact
        val options = mapOf("folded" to isFolded, "shared" to ("apps" in session.features)).filterValues { it }
        val before = epoch
        val changes = ArrayList<(Timeline) -> Unit>().also { readers[found] = it }
        val page = try {
            session.history(conversation.id, fields + options)
                ?: HistoryPage(conversation.id, head = 0, messages = emptyList(), more = false, first = 0)
        } finally {
            readers.remove(found)
        }
        if (epoch != before) return null
        // Only folded history has the user's reactions.
        for (x in page.messages) found.put(if (isFolded) x else x.withOwnReactions(known(x.seq)?.reacted.orEmpty()))
        changes.forEach { it(found) }
        if (page.first > 0) conversation.trim(page.first)
        conversation.own.recognise(page.messages.filter { it.seq <= tail.head })
        return page.copy(messages = page.messages.map { found.records[it.seq] ?: it })
    }
}
