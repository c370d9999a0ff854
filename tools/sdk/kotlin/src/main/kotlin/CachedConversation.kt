package parley.chat

import parley.chat.model.ContentMessage
import parley.chat.model.Conversation
import parley.chat.model.EventKind
import parley.chat.model.EventMessage
import parley.chat.model.Message
import parley.chat.model.RevisionKind
import parley.chat.model.RevisionMessage
import parley.chat.model.Tally
import parley.chat.model.TombstoneMessage
import parley.chat.model.TombstoneWhy
import java.util.TreeMap

/** The end of one conversation. It follows the node without a gap, and passes each record on to its [pagers]. */
internal class CachedConversation(
    val id: String,
    val extent: Extent,
    private val session: Session,
    rows: Rows,
    outbox: Outbox,
    private val onChange: (CachedConversation) -> Unit,
) {
    private val stored = StoredMessages(id, extent, rows)
    val own = OwnRecords(id, extent, session, outbox)
    val reader = HistoryReader(session, this)
    val tail get() = stored.tail
    val pins get() = stored.pins
    val threads get() = stored.threads
    val storedLinks get() = stored.records.filter { !session.hasPassed(it.expiry) }.flatMap { it.links }

    /** The users whom the store or a window names. */
    val names get() = stored.names + (pagers.flatMap { it.timeline.records.values } + live).flatMap { it.names }
    val hasReplies get() = timelines().any { x -> x.records.values.any { (it.replyCount ?: 0) > 0 } }
    val pagers = ArrayList<Pager>()

    /** The messages of a live room, while a window shows it. */
    val live = ArrayList<Message>()
    private val early = TreeMap<Long, Message>() // The pushes behind a gap.

    /** The watch of a non-member brings all records behind this seq, so the holes among them are no gaps. */
    var watchedAfter: Long? = null
    private val user get() = session.me.user

    fun watch(pager: Pager, hasPins: Boolean) {
        pagers += pager
        reader.isUnchecked = true
        pager.thread?.let { root -> threads[root] = threads.remove(root) ?: newThread(root) }
        if (hasPins && (!extent.keepsPins || extent.isLeft)) {
            extent.keepsPins = true
            extent.needsPins = true
        }
        changed()
    }

    fun unwatch(pager: Pager) {
        pagers -= pager
        if (pagers.isNotEmpty()) return
        live.clear()
        reader.isUnchecked = false
        if (extent.isLeft) evict()
    }

    // -- news --------------------------------------------------------------------------------------------------------

    fun receive(record: Message) {
        watchedAfter = null
        take(record)
    }

    /** Takes all that a non-member sees behind the seq [after]. */
    fun receiveWatched(records: List<Message>, after: Long) {
        watchedAfter = watchedAfter ?: after
        records.forEach(::take)
    }

    /** Treats the room like one that the user has left, of which the store gets nothing. */
    fun beginWatch() {
        extent.isLeft = true
        extent.needsPage = true
        invalidate()
    }

    private fun take(record: Message) {
        if (record.seq <= extent.head) return
        if (!reader.isBehind && extent.head > 0) reader.gapClosesAt = steadyTime() + GAP_TIMEOUT
        if (early.size < MAX_CACHED_MESSAGES) early[record.seq] = record else watchedAfter = null
        if (record.seq > extent.head + 1 && record is RevisionMessage && record.change == RevisionKind.RECALL) {
            everywhere { it.fold(record, user) }
        }
        extent.wanted = maxOf(extent.wanted, record.seq)
        extent.active = record.time
        advance()
    }

    fun receiveRow(row: Conversation, hasNewStay: Boolean) {
        val hasMoved = hasNewStay || extent.isLeft != (row.lastSeq > 0)
        extent.isLeft = row.lastSeq > 0
        extent.active = row.active
        if (hasMoved) extent.needsPage = true
        catchUp(row.head, isSkipped = session.skips(row.head - extent.head))
        row.keptFrom?.takeIf { it > 1 }?.let(::trim)
        if (extent.isLeft && pagers.isEmpty()) return evict()
        if (hasMoved || (row.revised == true && row.revisedSeqs == null)) return invalidate()
        row.revisedSeqs?.let {
            it.forEach(reader::outdate)
            reader.doubtPins()
            changed()
        }
    }

    fun receiveAnnouncement(row: Conversation) {
        if (row.trimmed == true) trim(row.firstSeq)
        catchUp(checkNotNull(row.next) - 1, isSkipped = row.skipped == true)
    }

    private fun catchUp(seq: Long, isSkipped: Boolean) {
        reach(seq)
        if (!isSkipped || extent.head == 0L || seq <= extent.head) return
        skipTo(seq)
        advance()
    }

    fun receiveLive(record: Message) {
        if (pagers.isEmpty()) return
        own.recognise(listOf(record))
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

    /** The refusal of a repeated reaction tells of one that this device has not seen. */
    fun receiveUnchanged(entry: Entry) {
        val draft = entry.draft(user) as? RevisionMessage ?: return
        everywhere { timeline -> timeline.change(draft.target) { it.withOwnReaction(draft) } }
        changed()
    }

    fun receiveTally(seq: Long, tally: Tally) {
        everywhere { timeline -> timeline.change(seq) { it.tallied(tally, isOwn = true) } }
        changed()
    }

    /** The conversation goes up to [seq], which may not be pushed. */
    fun reach(seq: Long) {
        if (seq <= extent.head) return
        extent.wanted = maxOf(extent.wanted, seq)
        reader.gapClosesAt = 0
        changed()
    }

    fun hide(seqs: List<Long>) {
        for (seq in seqs) {
            early.remove(seq)
            if (seq > tail.head) reader.outdate(seq) // Its push may still come.
            extent.answered.removeAll { it.sent?.seq == seq }
            everywhere { timeline -> timeline.change(seq) { it.erased(TombstoneWhy.HIDDEN) } }
        }
        changed()
    }

    /** Retention or a backend has deleted the messages before [first]. */
    fun trim(first: Long) {
        everywhere { it.records.headMap(first).clear() }
        extent.answered.removeAll { (it.sent?.seq ?: 0) < first }
        changed()
    }

    /** Reads all messages and pins again. They stay until their replacements have come. */
    fun invalidate() {
        reader.voidAnswers()
        reader.doubtPins()
        val end = maxOf(tail.head, extent.wanted)
        if (tail.from <= end) extent.doubted = end
        extent.staleThreads += threads.keys
        pagers.forEach(Pager::doubt)
        changed()
    }

    /** Drops messages and pins until a window asks for them. */
    fun evict() {
        tail.head = maxOf(tail.head, extent.wanted)
        early.clear()
        threads.keys.retainAll(::isShown)
        empty()
        pins.records.clear()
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
        watchedAfter = null
        val keepsPins = extent.keepsPins
        evict()
        extent.needsPage = true
        extent.keepsPins = keepsPins
        reader.doubtPins()
        live.clear()
        pagers.forEach(Pager::restart)
    }

    // -- records -----------------------------------------------------------------------------------------------------

    fun timelines() = listOf(tail, pins) + threads.values + pagers.map { it.timeline }

    private fun everywhere(change: (Timeline) -> Unit) {
        timelines().forEach(change)
        reader.overtake(change)
    }

    /** Returns the timelines that get new messages. */
    private fun ends() = pagers.filter { it.isAtEnd }.map { it.timeline } + threads.values + tail

    fun advance() {
        early.headMap(tail.head, true).clear()
        while (early.isNotEmpty()) {
            if (early.firstKey() != tail.head + 1 && tail.head < (watchedAfter ?: Long.MAX_VALUE)) break
            append(early.pollFirstEntry().value)
        }
        extent.answered.removeAll { (it.sent?.seq ?: 0) <= tail.head }
        changed()
    }

    /** History has no other records up to [end]. */
    fun appendAll(records: List<Message>, end: Long) {
        for (record in records) if (record.seq > tail.head) append(record)
        ends().forEach { it.head = maxOf(it.head, end) }
    }

    private fun append(record: Message) {
        own.recognise(listOf(record))
        if (record is RevisionMessage &&
            record.change == RevisionKind.RECALL
        ) {
            reader.outdate(record.message ?: record.thread)
        }
        if (record is EventMessage) {
            if (record.annotation != null) reader.outdate(record.target)
            if (record.eventKind == EventKind.PINNED || record.eventKind == EventKind.UNPINNED) reader.doubtPins()
        }
        everywhere { it.fold(record, user) }
        ends().forEach { it.append(record) }
        if (record is EventMessage && record.eventKind in visibilityEvents) invalidate()
        if (record !is TombstoneMessage || record.seq !in tail.records) return
        if (record.why == TombstoneWhy.HIDDEN) {
            invalidate() // It may be a reply, which its root counts.
        } else if (record.seq - 1 !in tail.records) {
            reader.outdate(record.seq) // Only the ordinal before it would tell whether it was an edit.
        }
    }

    /** Jumps over unknown records, which may have changed all that came before. */
    fun skipTo(head: Long) {
        tail.head = head
        empty()
        reader.doubtPins()
        pagers.forEach(Pager::skip)
    }

    fun extend(older: Timeline) {
        val newer = if (older.thread == null) tail else threads[older.thread] ?: return
        if (newer.from - 1 !in older.from..older.head) return
        older.records.headMap(newer.from).values.forEach(newer::put)
        newer.from = older.from
        changed()
    }

    private fun empty() {
        reader.voidAnswers()
        tail.keepLast(0)
        tail.from = tail.head + 1
        extent.outdated.clear()
        extent.doubted = 0
        extent.staleThreads.clear()
        threads.replaceAll { root, _ -> newThread(root) }
    }

    private fun newThread(root: Long) = Timeline(tail.head + 1, tail.head, root).also { extent.staleThreads += root }

    private fun isShown(root: Long) = pagers.any { it.thread == root }

    /** The threads that were shown last keep their replies. */
    private fun limitThreads() {
        var room = MAX_CACHED_MESSAGES
        for ((root, replies) in threads.toList().asReversed()) {
            replies.keepLast(room)
            replies.expire(session::hasPassed)
            room -= replies.records.size
            if (replies.records.isNotEmpty() || isShown(root) || (room > 0 && root in extent.staleThreads)) continue
            threads -= root
            extent.staleThreads -= root
        }
    }

    /** Erases what has had its time, and lets the next commit call [save]. */
    fun changed() {
        tail.keepLast(MAX_CACHED_MESSAGES)
        tail.expire(session::hasPassed)
        limitThreads()
        pins.records.values.removeAll { it !is ContentMessage || session.hasPassed(it.expires) }
        extent.answered.removeAll { session.hasPassed(it.sent?.expires) }
        extent.head = tail.head
        if (pagers.isEmpty()) own.keys.clear()
        onChange(this)
    }

    /** Returns whether the store has lost a user's name. */
    fun save() = stored.save()
}

/** These events change which earlier messages the user sees. */
private val visibilityEvents = setOf(EventKind.PAST_SHARED, EventKind.HISTORY_CLOSED)
