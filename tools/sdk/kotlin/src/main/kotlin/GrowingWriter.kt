package parley.chat

import kotlinx.coroutines.Dispatchers
import kotlinx.coroutines.channels.Channel
import kotlinx.coroutines.coroutineScope
import kotlinx.coroutines.delay
import kotlinx.coroutines.flow.Flow
import kotlinx.coroutines.flow.catch
import kotlinx.coroutines.flow.flowOn
import kotlinx.coroutines.flow.launchIn
import kotlinx.coroutines.flow.map
import kotlinx.coroutines.flow.onCompletion
import kotlinx.coroutines.flow.onEach
import kotlinx.coroutines.withTimeoutOrNull
import parley.chat.model.Sent
import parley.chat.model.ServerFrame
import kotlin.random.Random

/** Writes one message in pieces (docs/build/clients.md, "Streamed messages"). [place] has its reply and thread. */
internal class GrowingWriter(
    private val session: Session,
    private val sealed: SealedConversations,
    private val to: String,
    private val place: Fields,
    private val stoppable: Boolean,
) {
    private val counter = "${Random.nextLong(1, 1L shl 52)}"
    private val woken = Channel<Unit>(Channel.CONFLATED)
    private var text = ""
    private var held = 0 // The bytes that the node has.
    private var isOver = false
    private var failure: Throwable? = null

    suspend fun write(pieces: Flow<String>): Sent = coroutineScope {
        val listener = { frame: ServerFrame ->
            if (frame.session != null || frame.piece?.takeIf { it.over == true }?.counter == counter) wake()
        }
        // A failure travels behind the pieces, because an exception would discard those in the buffer.
        val results = pieces.map { Result.success(it) }.catch { emit(Result.failure(it)) }.flowOn(Dispatchers.IO)
        val feeder = results.onEach { append(it.getOrThrow()) }.catch { failure = it }.onCompletion {
            isOver = true
            wake()
        }.launchIn(this)
        session.listeners += listener
        try {
            repeatSteps().also { failure?.let { throw it } }
        } catch (e: ParleyException) {
            throw failure ?: e
        } finally {
            session.listeners -= listener
            feeder.cancel()
        }
    }

    private fun wake() {
        woken.trySend(Unit)
    }

    private fun append(piece: String) {
        if ((text + piece).wellFormed().toByteArray().size > MAX_TEXT_BYTES) {
            throw RefusedException("too_large", "a message has at most $MAX_TEXT_BYTES bytes")
        }
        text += piece
        wake()
    }

    /** Holds back the first half of an emoji. */
    private fun unsent(): String {
        val bytes = text.dropLastWhile(Char::isHighSurrogate).wellFormed().toByteArray()
        return bytes.decodeToString(minOf(held, bytes.size))
    }

    private suspend fun repeatSteps(): Sent {
        while (true) {
            if (!isOver && unsent().isEmpty()) withTimeoutOrNull(GROWING_KEEPALIVE) { woken.receive() }
            session.awaitOnline()
            woken.tryReceive()
            try {
                step()?.let { return it }
            } catch (e: ParleyException) {
                val hasLostText = failure != null && e.code == "unknown_message"
                if (hasLostText) {
                    held = 0
                } else if (!e.isRetryable || e.retryAfterMs > LONGEST_WAIT) {
                    throw e
                }
                wake()
                delay(e.retryAfterMs)
            }
            delay(SHORTEST_WAIT) // The next piece has all that came meanwhile.
        }
    }

    private suspend fun step(): Sent? {
        val unsent = unsent()
        val fields: Fields = when {
            isOver && failure == null -> place + mapOf("step" to "end", "text" to text)
            unsent.isNotEmpty() || (held > 0 && !isOver) ->
                place + mapOf("offset" to held, "text" to unsent, "stoppable" to stoppable.takeIf { it })
            !isOver -> return null
            held > 0 -> mapOf("step" to "interrupt")
            else -> throw RefusedException("bad_text", "nothing was written")
        }
        val answer = sealed.request("grow", fields + mapOf("to" to to, "counter" to counter))
        answer.grown?.let { held = it.held.toInt() }
        return answer.sent
    }
}
