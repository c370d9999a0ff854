package parley.chat

import kotlinx.coroutines.CancellationException
import kotlinx.coroutines.CompletableDeferred
import kotlinx.coroutines.CoroutineExceptionHandler
import kotlinx.coroutines.CoroutineScope
import kotlinx.coroutines.Dispatchers
import kotlinx.coroutines.SupervisorJob
import kotlinx.coroutines.async
import kotlinx.coroutines.currentCoroutineContext
import kotlinx.coroutines.ensureActive
import kotlinx.coroutines.launch
import kotlinx.coroutines.withTimeoutOrNull

private val origin = System.nanoTime()

/** Returns milliseconds by a clock that nobody can set. */
internal fun steadyTime(): Long = (System.nanoTime() - origin) / 1_000_000

/** Wakes all coroutines that are waiting at this moment. */
internal class Signal {
    var next = CompletableDeferred<Unit>()
        private set

    fun fire() {
        next.complete(Unit)
        next = CompletableDeferred()
    }

    suspend fun await() = next.await()

    suspend fun await(ms: Long) {
        withTimeoutOrNull(ms) { next.await() }
    }

    suspend fun until(holds: () -> Boolean) {
        while (!holds()) await()
    }
}

/** The coroutines of one chat. They run one at a time, so its state needs no locks, and they end together. */
internal class Tasks {
    val dispatcher = Dispatchers.IO.limitedParallelism(1)
    var onEnd: (ParleyException) -> Unit = {}

    /** The reason why the chat has ended. */
    @Volatile
    var error: ParleyException? = null
        private set

    private val job = SupervisorJob()
    private val onFailure = CoroutineExceptionHandler { _, e ->
        end(e as? ClosedException ?: e as? StoreException ?: ClosedException("failed", "the chat has failed: $e", e))
    }
    private val scope = CoroutineScope(job + dispatcher + onFailure)

    /** Runs [block] in the background. Its failure ends the chat. */
    fun spawn(block: suspend CoroutineScope.() -> Unit) {
        launch(block)
    }

    fun launch(block: suspend CoroutineScope.() -> Unit) = scope.launch(block = block)

    /** Awaits [block], or throws [error] if the chat ends first. */
    suspend fun <T> call(block: suspend CoroutineScope.() -> T): T {
        val work = scope.async(block = block)
        try {
            return work.await()
        } catch (e: CancellationException) {
            work.cancel()
            currentCoroutineContext().ensureActive()
            throw error ?: e
        }
    }

    fun end(reason: ParleyException) {
        if (error != null) return
        error = reason
        job.cancel()
        onEnd(reason)
    }

    suspend fun join() = job.join()
}
