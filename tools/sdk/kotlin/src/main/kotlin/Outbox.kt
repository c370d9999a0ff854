package parley.chat

import kotlinx.coroutines.CompletableDeferred
import kotlinx.coroutines.Deferred
import kotlinx.coroutines.delay
import kotlinx.coroutines.flow.MutableStateFlow
import kotlinx.serialization.Serializable
import kotlinx.serialization.json.JsonObject
import kotlinx.serialization.json.JsonPrimitive
import parley.chat.model.ClientId
import parley.chat.model.Error
import parley.chat.model.Sent

/** A message or a revision that the node has not stored. */
@Serializable
data class Unsent(
    val key: Long,
    val conversation: String,
    /** The name of the request: `send` or `revise`. */
    val request: String,
    val fields: JsonObject,
    /** The node has refused it while no call was waiting. It stays until [Chat.discard]. */
    val refusal: Error? = null,
) {
    val text: String? get() = (fields["text"] as? JsonPrimitive)?.content
}

/** A counter holds only for the device under whose id the entry has left. */
@Serializable
private class Entry(var unsent: Unsent, var device: String = "", var counter: Long = 0, var tried: Long = 0) {
    val key get() = unsent.key
    val conversation get() = unsent.conversation
    val isPlain get() = isPlain(unsent.request, unsent.fields)
    val row get() = OUTBOX + "$key".padStart(16, '0')
}

/** Sends each entry until it is stored or refused for good (docs/build/clients.md, "Sending"). */
internal class Outbox(
    private val session: Session,
    private val rows: Rows,
    private val tasks: Tasks,
    private val sealed: SealedConversations,
    private val onStored: (Sent) -> Unit,
) {
    private val entries = rows.load(OUTBOX, Entry.serializer()).values.associateByTo(LinkedHashMap()) { it.key }
    private val inFlight = HashSet<Long>()
    private val notBefore = HashMap<String, Long>() // The conversations that wait after an error.
    private val asking = HashSet<String>() // The conversations that wait to learn whether they are sealed.
    private val askedOn = HashMap<String, Connection>() // A refusal holds only for the entries that are waiting.
    private val outcomes = HashMap<Long, CompletableDeferred<Sent>>()
    private var lastKey = entries.keys.lastOrNull() ?: 0
    val unsent = MutableStateFlow(entries.values.map { it.unsent })

    init {
        session.listeners += { frame -> if (frame.session != null) pump() }
    }

    /** The entry is durable after the next commit. */
    fun add(conversation: String, request: String, fields: JsonObject): Deferred<Sent> {
        if (entries.size >= MAX_OUTBOX) throw RefusedException("outbox_full", "$MAX_OUTBOX messages are waiting", true)
        val entry = Entry(Unsent(++lastKey, conversation, request, fields))
        entries[entry.key] = entry
        save(entry)
        publish()
        pump()
        return CompletableDeferred<Sent>().also { outcomes[entry.key] = it }
    }

    fun discard(key: Long) {
        entries[key]?.takeIf { it.unsent.refusal != null }?.let(::remove)
    }

    /** Tells whether entries wait for the conversation, and none of them can be `apart`. */
    fun writesToTimeline(conversation: String): Boolean {
        val waiting = unsent.value.filter { it.conversation == conversation && it.refusal == null }
        return waiting.isNotEmpty() && waiting.all { it.request == "send" && "thread" !in it.fields }
    }

    fun abandon(error: ParleyException) = outcomes.values.forEach { it.completeExceptionally(error) }

    private fun pump() {
        val connection = session.online ?: return
        val device = session.me.devices.first()
        notBefore.values.removeAll { it <= steadyTime() }
        val blocked = HashSet(notBefore.keys + asking)
        val counters = HashMap<String, Long>()
        for (entry in entries.values) {
            if (entry.unsent.refusal != null || entry.conversation in blocked) continue
            if (askedOn[entry.conversation] !== connection && sealed.needsAsking(entry.conversation) && entry.isPlain) {
                asking += entry.conversation
                blocked += entry.conversation
                tasks.spawn { ask(connection, entry.conversation) }
                continue
            }
            if (entry.key !in inFlight) {
                if (inFlight.size >= MAX_IN_FLIGHT) return
                inFlight += entry.key
                if (entry.device in setOf("", device) && !isBarred(entry)) stamp(entry, device)
                val previous = counters[entry.conversation] ?: 0
                tasks.spawn { attempt(connection, entry, device, previous) }
            }
            // The outcome of such an entry decides what the next one follows.
            if (entry.device != device || isBarred(entry)) blocked += entry.conversation
            counters[entry.conversation] = entry.counter
        }
    }

    private fun isBarred(entry: Entry) = entry.conversation in sealed && entry.isPlain

    private suspend fun ask(connection: Connection, conversation: String) {
        try {
            sealed.check(connection, conversation)
            askedOn[conversation] = connection
        } catch (e: ParleyException) {
            delay(maxOf(e.retryAfterMs, SHORTEST_WAIT))
        }
        asking -= conversation
        pump()
    }

    private fun stamp(entry: Entry, device: String) {
        entry.tried = session.now()
        if (entry.device.isEmpty()) {
            entry.device = device
            entry.counter = maxOf(session.me.counter + 1, entry.tried)
            session.me.counter = entry.counter
            session.save()
        }
        save(entry)
    }

    private suspend fun attempt(connection: Connection, entry: Entry, device: String, previous: Long) {
        rows.commit()
        var pause = 0L
        try {
            val fields = entry.unsent.fields + mapOf("counter" to entry.counter, "previous" to previous)
            val plainFor = entry.conversation.takeIf { entry.isPlain }
            val sent = when {
                entry.device.isEmpty() -> throw sealedOnly()
                entry.device != device || isBarred(entry) -> find(entry, device)
                else -> sealed.guard(plainFor) { connection.request(entry.unsent.request, fields).sent }
            }
            if (sent != null) {
                onStored(sent)
                remove(entry)
                outcomes.remove(entry.key)?.complete(sent)
            }
        } catch (e: ParleyException) {
            if (e.isRetryable && !(e.code == "too_fast" && e.retryAfterMs > LONGEST_WAIT)) {
                pause = maxOf(e.retryAfterMs, SHORTEST_WAIT)
                notBefore[entry.conversation] = maxOf(notBefore[entry.conversation] ?: 0, steadyTime() + pause)
            } else {
                refuse(entry, e)
            }
        }
        inFlight -= entry.key
        if (entries.values.none { it.conversation == entry.conversation && it.unsent.refusal == null }) {
            askedOn -= entry.conversation
        }
        pump()
        rows.commit()
        if (pause > 0) {
            delay(pause)
            pump()
        }
    }

    /** Looks in history for an entry that left as another device, or before the sealing. If missing, it is new. */
    private suspend fun find(entry: Entry, device: String): Sent? {
        if (entry.device != device) delay(LATE_ARRIVAL - (session.now() - entry.tried) / 1000)
        val wanted = ClientId(entry.device, "${entry.counter}")
        val fields = mutableMapOf<String, Any>("since" to entry.counter - CLOCK_SKEW * 1000, "limit" to PAGE)
        while (true) {
            val page = session.history(entry.conversation, fields) ?: break
            page.messages.find { it.clientId == wanted }?.run { return Sent(conversation, seq, time, repeated = true) }
            if (!page.more) break
            fields["from"] = page.messages.last().seq + 1
        }
        entry.device = ""
        return null
    }

    private fun refuse(entry: Entry, error: ParleyException) {
        if (outcomes.remove(entry.key)?.completeExceptionally(error) == true) return remove(entry)
        entry.unsent = entry.unsent.copy(refusal = Error(error.code, error.text, error.isRetryable))
        save(entry)
        publish()
    }

    private fun save(entry: Entry) = rows.put(entry.row, Entry.serializer(), entry)

    private fun remove(entry: Entry) {
        entries.remove(entry.key)
        rows.delete(entry.row)
        publish()
    }

    private fun publish() {
        unsent.value = entries.values.map { it.unsent }
    }
}
