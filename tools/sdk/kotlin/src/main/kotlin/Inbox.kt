package parley.chat

import kotlinx.coroutines.delay
import kotlinx.coroutines.withTimeoutOrNull
import kotlinx.serialization.Serializable
import kotlinx.serialization.Transient
import parley.chat.model.Message
import parley.chat.model.Sent
import parley.chat.model.ServerFrame
import java.util.TreeMap

@Serializable
private class Position(
    var handled: Long = 0,
    var head: Long = 0,
    /** The first seq that the node has offered. Earlier ones count since the first login. */
    var start: Long = 0,
    /** The time of the last handled message, which outlasts a restore. Older stores lack it. */
    var latest: Long = System.currentTimeMillis() * 1000,
    /** Null stands for an own message. */
    @Transient val buffer: TreeMap<Long, Message?> = TreeMap(),
    /** Up to here, the buffer has all that history has. */
    @Transient var complete: Long = 0,
    /** The time at which a gap is read from history. */
    @Transient var readAt: Long = 0,
    /** The reads in a row that have not narrowed the gap. */
    @Transient var fruitlessReads: Int = 0,
) {
    /** Returns the end of the gap behind [handled], or [limit] if that is lower. */
    fun gapEnd(limit: Long) = minOf(limit, (buffer.higherKey(handled) ?: Long.MAX_VALUE) - 1)
}

/**
 * Hands over each message once and in order (docs/build/clients.md, "Receiving").
 *
 * A push is acknowledged once the store has the conversation's head. Whatever lies between the last handled
 * message and that head can be read from history, so the buffer may drop it.
 */
internal class Inbox(private val session: Session, private val rows: Rows) {
    private val positions = // The most recent one is last.
        rows.load(CURSOR, Position.serializer()).toList().sortedBy { it.second.latest }.toMap(LinkedHashMap())
    private val due = LinkedHashMap(positions.filterValues { it.head > it.handled }) // They take turns.
    private val live = ArrayDeque<Message>()
    private val pushed = HashMap<String, Long>() // The highest seqs of this connection.
    private val unacknowledged = HashSet<String>()
    private var gathered = 0 // The messages since the last acknowledgement.
    private val changed = Signal()
    private var buffered = 0

    init {
        session.listeners += ::receive
        session.resume = {
            positions.filterValues { it.handled > 0 }.map { cursorOf(it.key, it.value.head) }.takeLast(MAX_RESUMED)
        }
    }

    fun headOf(id: String) = positions[id]?.head ?: 0

    /** Returns the next message, and the same one until it is [handled]. */
    suspend fun peek(): Message {
        while (true) {
            (live.firstOrNull() ?: firstReady())?.let { return it }
            val gap = due.entries.filter { it.value.fruitlessReads < MAX_FRUITLESS_READS }
                .minByOrNull { it.value.readAt }?.takeIf { session.online != null }
            val left = gap?.let { it.value.readAt - steadyTime() } ?: Long.MAX_VALUE
            if (gap != null && left <= 0) read(gap.key, gap.value) else changed.await(left)
        }
    }

    fun handled(message: Message) {
        if (live.firstOrNull() === message) live.removeAt(0)
        // A reset empties the buffers.
        val x = positions[message.conversation]?.takeIf { it.buffer[message.seq] === message } ?: return
        x.latest = message.time
        pass(x, message.seq)
        due.remove(message.conversation) // Its next turn is the last.
        save(message.conversation, x)
    }

    /** Fills the place of a message of this device. */
    fun fill(sent: Sent) {
        if (sent.seq > 0) add(sent.conversation, sent.seq, null)
    }

    suspend fun acknowledge(): Nothing {
        while (true) {
            while (unacknowledged.isEmpty()) changed.await()
            sendAcks()
            withTimeoutOrNull(ACK_PAUSE) { while (gathered < ACK_MESSAGES && !session.isAway) changed.await() }
        }
    }

    /** Sends the acknowledgements that wait. The answer to a ping shows that they have left. */
    suspend fun flush() {
        if (unacknowledged.isEmpty()) return
        sendAcks()
        withTimeoutOrNull(LAST_ACK_TIMEOUT) { session.online?.request("ping", emptyMap()) }
    }

    private suspend fun sendAcks() {
        val connection = session.online
        val cursors = unacknowledged.map { cursorOf(it, pushed.getValue(it)) }
        unacknowledged.clear()
        gathered = 0
        rows.commit()
        cursors.chunked(MAX_CURSORS).forEach { connection?.tell("ack", mapOf("cursors" to it)) }
    }

    /** Turns what was written while the device was logged out into gaps. */
    suspend fun catchUp(): Nothing {
        while (true) {
            while (!session.me.isBehind) changed.await()
            orNull { reachAll(session.awaitOnline()) } ?: delay(GAP_TIMEOUT)
        }
    }

    private suspend fun reachAll(connection: Connection) {
        var next: String? = null
        do {
            val fields = mapOf("which" to "all", "limit" to PAGE, "page" to next)
            val page = connection.request("conversations", fields).conversations
            page?.conversations?.forEach { if (it.active >= session.me.since) reach(it.conversation, it.head) }
            next = page?.next
        } while (next != null)
        session.me.isBehind = false
        session.save()
    }

    private fun isOwn(message: Message) = message.clientId?.device in session.me.devices

    private fun cursorOf(id: String, seq: Long): Fields = mapOf("conversation" to id, "seq" to seq)

    private fun receive(frame: ServerFrame) {
        frame.message?.run {
            offer(conversation, seq)
            add(conversation, seq, this)
            pushed[conversation] = maxOf(pushed[conversation] ?: 0, seq)
            unacknowledged += conversation
            ++gathered
        }
        frame.live?.takeUnless(::isOwn)?.let {
            if (live.size >= MAX_BUFFERED) live.removeAt(0)
            live += it
        }
        frame.conversation?.run {
            if (next != null && next > 0) {
                offer(conversation, next)
                reach(conversation, next - 1, isSkipped = skipped == true)
            }
        }
        frame.change?.run { if (seq > 0) reach(room, seq) }
        frame.welcome?.let {
            pushed.clear()
            unacknowledged.clear()
            due.values.forEach { it.fruitlessReads = 0 }
        }
        frame.conversations?.removed?.forEach(::remove)
        if (session.isReset(frame)) reset()
        changed.fire()
    }

    /** Forgets all seqs. Each conversation goes on behind the time of its last message. */
    private fun reset() {
        buffered = 0
        for (entry in positions.entries) {
            entry.setValue(Position(latest = entry.value.latest))
            save(entry.key, entry.value)
        }
    }

    private fun remove(id: String) {
        buffered -= positions.remove(id)?.buffer?.size ?: return
        due -= id
        rows.delete(CURSOR + id)
    }

    private fun touch(id: String) = (positions.remove(id) ?: Position(latest = 0)).also {
        positions[id] = it
        it.fruitlessReads = 0
    }

    private fun offer(id: String, seq: Long) = touch(id).run { if (start == 0L || seq < start) start = seq }

    private fun add(id: String, seq: Long, message: Message?) {
        val x = touch(id)
        if (seq > x.head + 1 && x.readAt <= steadyTime()) x.readAt = steadyTime() + GAP_TIMEOUT
        x.head = maxOf(x.head, seq)
        if (buffered < MAX_BUFFERED) keep(x, seq, message)
        save(id, x)
    }

    /** The conversation goes up to [head], and what is missing up to there is not pushed. */
    private fun reach(id: String, head: Long, isSkipped: Boolean = false) {
        val x = touch(id)
        if (isSkipped || (x.head > 0 && session.skips(head - x.head))) {
            x.buffer.headMap(head, true).keys.toList().forEach { pass(x, it) }
            x.handled = maxOf(x.handled, head)
        }
        x.head = maxOf(x.head, head)
        if (head > x.handled) x.readAt = 0
        save(id, x)
    }

    private fun keep(x: Position, seq: Long, message: Message?) {
        if (seq <= x.handled || seq in x.buffer) return
        x.buffer[seq] = message
        ++buffered
    }

    private fun pass(x: Position, seq: Long) {
        x.handled = seq
        if (x.buffer.keys.remove(seq)) --buffered
    }

    private fun save(id: String, x: Position) {
        rows.put(CURSOR + id, Position.serializer(), x)
        if (x.head > x.handled) due[id] = x else due.remove(id)
        changed.fire()
    }

    /** Passes own messages, and places that history has shown to be empty. */
    private fun firstReady(): Message? {
        for ((id, x) in due.toList()) {
            while (x.handled + 1 in x.buffer || x.handled < x.complete) {
                val seq = x.handled + 1
                x.buffer[seq]?.takeUnless(::isOwn)?.let { return it }
                pass(x, if (seq in x.buffer) seq else x.gapEnd(x.complete))
                save(id, x)
            }
        }
        return null
    }

    private suspend fun read(id: String, x: Position) {
        val isBeforeStart = x.handled == 0L && x.start != 1L
        var end = x.gapEnd(if (isBeforeStart && x.start > 0) minOf(x.head, x.start - 1) else x.head)
        val size = if (buffered < MAX_BUFFERED) PAGE else SMALL_PAGE
        val since = maxOf(session.me.since, x.latest + 1).takeIf { isBeforeStart }
        val from = if (isBeforeStart && session.skips(end)) end - session.maxBacklog + 1 else x.handled + 1
        val page = try {
            session.history(id, mapOf("from" to from, "to" to end, "since" to since, "limit" to size))
        } catch (e: ParleyException) {
            x.readAt = steadyTime() + maxOf(e.retryAfterMs, REFRESH_PAUSE)
            return
        }
        if (page != null && positions[id] === x) {
            page.messages.forEach { keep(x, it.seq, it) }
            end = page.messages.lastOrNull()?.seq?.takeIf { page.more } ?: minOf(end, page.head)
        }
        x.complete = end
        x.fruitlessReads = if (end <= x.handled) x.fruitlessReads + 1 else 0
        if (end <= x.handled) x.readAt = steadyTime() + GAP_TIMEOUT // The node's history does not reach so far yet.
    }
}
