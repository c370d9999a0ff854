package parley.chat

import kotlinx.coroutines.CompletableDeferred
import kotlinx.coroutines.async
import kotlinx.coroutines.delay
import kotlinx.coroutines.flow.MutableStateFlow
import kotlinx.coroutines.supervisorScope
import kotlinx.serialization.json.JsonObject
import parley.chat.model.Error
import parley.chat.model.Sent
import parley.chat.model.ServerFrame
import parley.chat.model.Tally
import java.util.UUID

private const val RESTORED = "restored"

/** Sends each entry until it is stored or refused for good (docs/build/clients.md, "Sending"). */
internal class Outbox(
    private val session: Session,
    private val rows: Rows,
    private val tasks: Tasks,
    private val sealed: SealedConversations,
    private val uploads: Uploads,
    private val onStored: (Entry, Sent) -> Unit,
) {
    private val entries = rows.load(OUTBOX, Entry.serializer()).values.sortedBy { it.order }
        .associateByTo(LinkedHashMap()) { it.key }
    private val inFlight = HashSet<Long>()
    private val notBefore = HashMap<String, Long>() // The conversations that wait after an error.
    private val asking = HashSet<String>() // The conversations that wait to learn whether they are sealed.
    private val askedOn = HashMap<String, Connection>() // A refusal holds only for the entries that are waiting.
    private val outcomes = HashMap<Long, Outcome<*>>()
    private val obsolete = HashSet<String>() // These copies wait until the store has lost their entries.
    private var lastKey = entries.values.lastOrNull()?.order ?: 0
    var onUnchanged: (Entry) -> Unit = {}
    var onVoted: (conversation: String, seq: Long, Tally) -> Unit = { _, _, _ -> }
    val unsent = MutableStateFlow(entries.values.map { it.unsent })

    init {
        uploads.keepOnly(entries.values.flatMapTo(HashSet()) { it.copies })
        session.listeners += { frame ->
            if (session.isReset(frame)) forgetSeqs(isNewAccount = frame.session != null)
            if (frame.session != null) {
                entries.values.filter { !it.isCopying }.forEach { it.work?.cancel() } // Its network may be gone.
                pump()
            }
        }
    }

    val all: Collection<Entry> get() = entries.values

    fun entriesOf(conversation: String) = entries.values.filter { it.conversation == conversation }

    fun filesOf(key: Long) = entries[key]?.takeIf { !it.isCopying }?.copies.orEmpty().map(uploads::fileOf)

    /** The entry takes its place at once, and is durable when this returns. */
    suspend fun <T> add(
        conversation: String,
        request: String,
        fields: JsonObject,
        files: List<OutgoingFile>,
        unseenFrom: Long,
        answerIn: (ServerFrame) -> T?,
    ): Outcome<T> {
        if (entries.size >= MAX_OUTBOX) throw RefusedException("outbox_full", "$MAX_OUTBOX messages are waiting", true)
        val unsent = Unsent(nextKey(), conversation, request, fields)
        val copies = files.map { "$COPY${UUID.randomUUID()}" }
        val entry = Entry(unsent, written = session.now(), copies = copies, unseenFrom = unseenFrom)
        val outcome = Outcome(CompletableDeferred(), answerIn) { tasks.spawn { discard(entry.key) } }
        entries[entry.key] = entry
        outcomes[entry.key] = outcome
        if (files.isNotEmpty()) copy(entry, files)
        dropSuperseded(entry)
        save(entry)
        publish()
        session.hurry()
        pump()
        rows.commit()
        return outcome
    }

    /** Returns false if the entry's request has left. */
    suspend fun cancel(key: Long): Boolean {
        val entry = entries[key]?.takeIf { it.device.isEmpty() || it.unsent.refusal != null } ?: return false
        outcomes.remove(key)?.result?.completeExceptionally(RefusedException("cancelled", "the entry was cancelled"))
        entry.work?.cancel()
        remove(entry)
        pump()
        rows.commit()
        return true
    }

    suspend fun discard(key: Long) {
        if (entries[key]?.unsent?.refusal != null) cancel(key)
    }

    /** Puts a refused entry at the end, where it gets a new counter. Returns false for any other entry. */
    suspend fun retry(key: Long): Boolean {
        val entry = entries[key]?.takeIf { (it.unsent.refusal?.code ?: RESTORED) != RESTORED } ?: return false
        entries -= key
        entries[key] = entry
        entry.unsent = entry.unsent.copy(refusal = null)
        entry.retried = nextKey()
        entry.device = ""
        entry.uploadedOn = null
        save(entry)
        publish()
        pump()
        rows.commit()
        return true
    }

    /** Forgets all entries for a logout, which then empties the store. */
    fun clear() {
        entries.values.flatMapTo(obsolete) { it.copies }
        entries.clear()
        publish()
    }

    fun markFolded(entry: Entry) {
        entry.isFolded = true
        save(entry)
    }

    /** Deletes the copies of removed entries, or those of all. Call it after a commit. */
    fun deleteCopies(ofAll: Boolean) =
        uploads.delete(obsolete.toList() + if (ofAll) entries.values.flatMap { it.copies } else emptyList())

    fun abandon(error: ParleyException) = outcomes.values.forEach { it.result.completeExceptionally(error) }

    /** The cache may have keys of an earlier chat. */
    private fun nextKey() = maxOf(lastKey + 1, session.now()).also { lastKey = it }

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
            // A later entry must not overtake a file that has to be uploaded again.
            if (entry.copies.isNotEmpty()) blocked += entry.conversation
            if (entry.vote != null) { // It has no counter, so it goes alone.
                blocked += entry.conversation
                if (entry.conversation in counters) continue
            }
            if (entry.work != null) continue
            if (entry.key !in inFlight) {
                if (entry.copies.isNotEmpty() && entry.uploadedOn !== connection && !isBarred(entry)) {
                    beginUpload(connection, entry)
                    continue
                }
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

    private suspend fun copy(entry: Entry, files: List<OutgoingFile>) = supervisorScope {
        val uploaded = entry.attachments
        val work = async { files.zip(entry.copies) { file, copy -> uploads.copy(file, copy) } }
        entry.attachments = files.map { it.details } + uploaded
        entry.isCopying = true
        entry.work = work
        publish()
        try {
            entry.attachments = work.await() + uploaded
        } catch (e: Exception) {
            uploads.delete(entry.copies)
            if (cancel(entry.key)) throw e
        }
        entry.isCopying = false
        entry.work = null
    }

    private fun beginUpload(connection: Connection, entry: Entry) {
        val work = tasks.launch { upload(connection, entry) }
        entry.work = work
        tasks.spawn {
            work.join()
            entry.work = null
            pump()
            rows.commit()
        }
    }

    private suspend fun upload(connection: Connection, entry: Entry) {
        val files = entry.attachments.zip(entry.copies)
        val total = maxOf(1, files.sumOf { it.first.size }).toDouble()
        var done = 0L
        try {
            for ((file, copy) in files) {
                uploads.upload(copy, file.sha256.orEmpty(), file.size) { held ->
                    if (isBarred(entry)) throw sealedOnly()
                    entry.progress = (done + held) / total
                    session.changed.fire()
                }
                done += file.size
            }
            entry.progress = 1.0
        } catch (e: ParleyException) {
            if (isTransient(e)) return session.backOff(entry.failures++, e.retryAfterMs)
            if (entry.device.isEmpty()) return refuse(entry, e) // Otherwise the message may have arrived.
        }
        entry.uploadedOn = connection
    }

    private fun isTransient(e: ParleyException) =
        e.isRetryable && !(e.code == "too_fast" && e.retryAfterMs > LONGEST_WAIT)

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
            if (entry.device.isEmpty()) throw sealedOnly()
            val vote = entry.vote
            val answer = if (vote != null) vote(connection, entry, vote) else send(connection, entry, device, previous)
            if (answer != null) {
                remove(entry)
                outcomes.remove(entry.key)?.complete(answer)
            }
        } catch (e: ParleyException) {
            if (isTransient(e)) {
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

    private suspend fun send(connection: Connection, entry: Entry, device: String, previous: Long): ServerFrame? {
        val unseenFrom = entry.unseenFrom.takeIf { session.isExact }
        val fields = mapOf("counter" to entry.counter, "previous" to previous, "unseen_from" to unseenFrom)
        val mayHaveArrived = entry.device != device || isBarred(entry)
        val sent = (if (mayHaveArrived) find(entry, device) else request(connection, entry, fields).sent) ?: return null
        entry.sent = sent
        onStored(entry, sent)
        return ServerFrame(sent = sent)
    }

    /** A vote replaces the earlier one, so repeating it is harmless. */
    private suspend fun vote(connection: Connection, entry: Entry, vote: Vote): ServerFrame? =
        request(connection, entry, emptyMap()).tally?.let {
            onVoted(entry.conversation, vote.seq, it)
            ServerFrame(tally = it)
        }

    private suspend fun request(connection: Connection, entry: Entry, more: Fields): ServerFrame =
        sealed.guard(entry.conversation.takeIf { entry.isPlain }) {
            connection.request(entry.unsent.request, entry.unsent.fields + more)
        }

    /** Looks in history for an entry that left as another device, or before the sealing. If missing, it is new. */
    private suspend fun find(entry: Entry, device: String): Sent? {
        if (entry.device != device) delay(LATE_ARRIVAL - (session.now() - entry.tried) / 1000)
        val wanted = entry.clientId
        val fields = mutableMapOf<String, Any>("since" to entry.counter - CLOCK_SKEW * 1000, "limit" to PAGE)
        while (true) {
            val page = session.history(entry.conversation, fields) ?: break
            page.messages.find { it.clientId == wanted }?.run { return Sent(conversation, seq, time, repeated = true) }
            if (!page.more || page.messages.isEmpty()) break
            fields["from"] = page.messages.last().seq + 1
        }
        entry.device = ""
        entry.isFolded = false
        return null
    }

    /** It covers refused entries too, because of `retry`. A new account's rooms may have other members. */
    private fun forgetSeqs(isNewAccount: Boolean) {
        val error = RefusedException(RESTORED, "the node or the account was replaced, so seqs and members may differ")
        for (entry in entries.values.toList()) {
            entry.unseenFrom = 1
            if (isNewAccount || entry.namesSeq) refuse(entry, error) else save(entry)
        }
    }

    private fun refuse(entry: Entry, error: ParleyException) {
        if (entry.unsent.refusal?.code == RESTORED) return
        val outcome = outcomes.remove(entry.key)
        if (error.code == "unchanged") onUnchanged(entry)
        if (outcome?.isAwaited == true || error.code == "unchanged") remove(entry)
        outcome?.result?.completeExceptionally(error)
        entry.isFolded = false
        entry.unsent = entry.unsent.copy(refusal = Error(error.code, error.text, error.isRetryable))
        dropSuperseded(entry)
        save(entry)
        publish()
    }

    /** A retry of a refused revision or vote would undo a newer one. */
    private fun dropSuperseded(like: Entry) {
        val subject = like.subject ?: return
        val older = entriesOf(like.conversation).filter { it.subject == subject }.sortedBy { it.key }.dropLast(1)
        older.filter { (it.unsent.refusal?.code ?: RESTORED) != RESTORED }.forEach(::remove)
    }

    private fun save(entry: Entry) {
        if (entry.key in entries) rows.put(entry.row, Entry.serializer(), entry)
    }

    private fun remove(entry: Entry) {
        entries.remove(entry.key)
        rows.delete(entry.row)
        publish()
        if (!obsolete.addAll(entry.copies)) return
        tasks.spawn {
            rows.commit()
            uploads.delete(entry.copies)
            obsolete -= entry.copies.toSet()
        }
    }

    private fun publish() {
        unsent.value = entries.values.map { it.unsent }
        session.changed.fire()
    }
}
