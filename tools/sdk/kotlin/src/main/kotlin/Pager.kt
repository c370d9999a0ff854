package parley.chat

/** Keeps the range of a window. It takes pages from the cache if it can, and otherwise from the node. */
internal class Pager(
    session: Session,
    private val conversation: CachedConversation,
    private val pageSize: Int,
    val thread: Long?,
) : Live(session) {
    var timeline = Timeline(1, 0, thread)
        private set
    private val capacity = maxOf(MAX_WINDOW_MESSAGES.toLong(), 2L * pageSize).coerceAtMost(1L shl 30).toInt()
    private val tail get() = conversation.tail

    /** The cached part of the conversation, or that of the thread unless it must be read again. */
    private val cached
        get() = if (thread == null) tail else conversation.threads[thread].takeIf { thread !in staleThreads }
    private val staleThreads get() = conversation.extent.staleThreads
    private val reader get() = conversation.reader
    private var anchor: Long? = null // The window moves here once the cache has come so far.
    private var wantsOlder = 0
    private var wantsNewer = 0
    private var doubted = 0L // The records up to here must be read again.
    private var limit = 0 // It grows while pages have little to show.
    private var wasAtEnd = true

    val isAtEnd get() = timeline.head >= tail.head
    private val isShort get() = timeline.records.size < if (thread == null) 1 else pageSize
    val isLoading get() = wantsOlder > 0 || wantsNewer > 0 || ((reader.isBehind || doubted > 0) && isShort)
    val isCurrent get() = !isLoading && !reader.isBehind && !reader.mustRenew && doubted == 0L

    override val isStale: Boolean get() {
        fill()
        return reader.isStale || wantsOlder > 0 || wantsNewer > 0 || doubted > 0
    }

    /** Moves to a message, or with null to the end. */
    fun jump(seq: Long?) {
        anchor = seq?.takeIf { it > tail.head }
        if (anchor != null) reader.isUnchecked = true
        val at = minOf(seq ?: tail.head, tail.head)
        timeline = Timeline(at + 1, at, thread)
        wantsNewer = minOf(pageSize / 2L, tail.head - at).toInt()
        wantsOlder = pageSize - wantsNewer
        doubted = 0
        limit = 0
    }

    fun older() {
        wantsOlder = pageSize
        anchor = null
        limit = 0
    }

    fun newer() {
        wantsNewer = pageSize
        limit = 0
    }

    fun restart() = jump(anchor)

    /** The cache has jumped over records that nobody has read. */
    fun skip() = if (wasAtEnd) restart() else doubt()

    fun doubt() {
        if (timeline.records.isEmpty() && isAtEnd) restart() else doubted = timeline.head
    }

    /** Takes what the cache has of the wanted pages. */
    fun fill() {
        anchor?.takeIf { it <= tail.head }?.let(::jump)
        if (!reader.isBehind) anchor = null // No message has that seq.
        if (thread == null) take(tail) else takeReplies(thread)
        timeline.expire(session::hasPassed)
    }

    override suspend fun refresh() {
        if (reader.isStale) return reader.refresh()
        limit = minOf(maxOf(pageSize, 2 * limit), PAGE)
        when {
            wantsOlder > 0 -> reader.read(1, timeline.from - 1, true, limit, thread)?.let(::take)
            wantsNewer > 0 -> reader.read(timeline.head + 1, tail.head, false, limit, thread)?.let(::take)
            else -> readAgain()
        }
    }

    private fun take(source: Timeline) {
        val older = timeline.takeOlder(source, wantsOlder)
        wantsOlder = if (timeline.isAtStart) 0 else wantsOlder - older
        wantsNewer -= timeline.takeNewer(source, wantsNewer)
        if (isAtEnd) wantsNewer = 0
        if (older > 0) timeline.keepFirst(capacity) else timeline.keepLast(capacity)
        wasAtEnd = isAtEnd
    }

    /** The tail may lack thread-only replies, because folded history has none. */
    private fun takeReplies(root: Long) {
        for (source in listOfNotNull(conversation.threads[root], tail)) {
            val range = timeline.from to timeline.head
            take(source)
            if (source !== cached && range != timeline.from to timeline.head) doubted = timeline.head
        }
    }

    private suspend fun readAgain() {
        val (before, end) = timeline to doubted
        val page = cached?.takeIf { doubted in it.from..it.head } ?: reader.read(1, doubted, true, limit, thread)
        if (page == null || timeline !== before || doubted != end) return
        val first = if (isShort) timeline.from else timeline.records.firstKey()
        if (page.from <= first) timeline.from = page.records.lowerKey(first)?.let { it + 1 } ?: page.from
        timeline.renew(page)
        doubted = if (page.from <= first) 0 else page.from - 1
    }
}
