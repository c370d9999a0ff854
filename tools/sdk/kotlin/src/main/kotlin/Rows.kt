package parley.chat

import kotlinx.coroutines.CoroutineScope
import kotlinx.coroutines.Deferred
import kotlinx.coroutines.Dispatchers
import kotlinx.coroutines.SupervisorJob
import kotlinx.coroutines.async
import kotlinx.coroutines.withContext
import kotlinx.coroutines.yield
import kotlinx.serialization.KSerializer

// The keys of a store, or their beginnings.
internal const val IDENTITY = "identity"
internal const val CURSOR = "cursor/"
internal const val OUTBOX = "outbox/"
internal const val REVOKE = "revoke/"
internal const val SEALED = "sealed/"
internal const val READ = "read/"
internal const val PUSH = "push"
internal const val CACHE = "cache/"
internal const val CACHED_LIST = "cache/list"
internal const val CACHED_IS_EXACT = "cache/exact"
internal const val CACHED_ROW = "cache/row/"
internal const val CACHED_EXTENT = "cache/extent/"
internal const val CACHED_MESSAGE = "cache/message/"
internal const val CACHED_REPLY = "cache/reply/"
internal const val CACHED_NAMES = "cache/names/"
internal const val CACHED_PIN = "cache/pin/"
internal const val CACHED_PROFILE = "cache/profile/"
internal const val PROFILES_CHECKED = "cache/profiles-checked"
internal const val CACHED_CAN = "cache/can/"
internal const val CACHED_MEMBERS = "cache/members/"

private val recordPrefixes = listOf(CACHED_MESSAGE, CACHED_REPLY, CACHED_PIN)

/** Collects changes of a store, and writes them in the order of the commits. A failed write is the last. */
internal class Rows(private val store: Store, loaded: Map<String, String>, private val tasks: Tasks) {
    private val rows = loaded.toSortedMap()
    private val scope = CoroutineScope(SupervisorJob() + tasks.dispatcher) // It outlasts the chat's tasks.
    private var staged = HashMap<String, String?>()
    private var writing: Deferred<Unit>? = null
    private var next: Deferred<Unit>? = null

    /** Stages changes that must be written together with all others. */
    var beforeCommit: () -> Unit = {}
    val hasChanges get() = staged.isNotEmpty()

    /** The characters of all cached messages and pins. */
    var cachedSize = loaded.entries.sumOf { sizeOf(it.key, it.value) }
        private set

    /** Returns the rows whose keys begin with [prefix], by the rest of their keys, sorted. */
    fun <T> load(prefix: String, format: KSerializer<T>): Map<String, T> =
        below(prefix).entries.associate { it.key.removePrefix(prefix) to decode(prefix, format, it.value) }

    fun <T> get(key: String, format: KSerializer<T>): T? = rows[key]?.let { decode(key, format, it) }

    fun <T> put(key: String, format: KSerializer<T>, value: T) = set(key, parleyJson.encodeToString(format, value))

    fun delete(key: String) = set(key, null)

    fun clear(vararg prefixes: String) = prefixes.flatMap { below(it).keys }.forEach(::delete)

    /** Returns when all changes so far are durable. */
    suspend fun commit() {
        beforeCommit()
        if (staged.isNotEmpty() && next == null) next = scope.async { flush() }
        (next ?: writing)?.await()
    }

    private fun below(prefix: String) = rows.subMap(prefix, prefix + Char.MAX_VALUE)

    private fun sizeOf(key: String, text: String?) =
        if (text != null && recordPrefixes.any(key::startsWith)) text.length.toLong() else 0

    private fun <T> decode(place: String, format: KSerializer<T>, text: String): T = try {
        parleyJson.decodeFromString(format, text)
    } catch (_: IllegalArgumentException) { // Its text would show the token.
        throw StoreException("the store has a damaged row in $place")
    }

    private fun set(key: String, text: String?) {
        val before = if (text == null) rows.remove(key) else rows.put(key, text)
        if (before != text) staged[key] = text
        cachedSize += sizeOf(key, text) - sizeOf(key, before)
    }

    private suspend fun flush() {
        writing?.await()
        beforeCommit()
        writing = next
        next = null
        val changes = staged
        staged = HashMap()
        yield() // Callers whose changes are in this write wait for it first, and so go on in their order.
        try {
            withContext(Dispatchers.IO) { store.write(changes) }
        } catch (e: Exception) {
            throw StoreException("the store cannot be written: ${e.message}", e).also(tasks::end)
        }
    }
}
