package parley.chat

import java.io.Closeable
import java.io.File
import java.io.IOException

/** Keeps token, cursors, outbox and cache of one device. Its methods may block, and are called one at a time. */
interface Store : Closeable {
    /**
     * The folder for the media cache and the outbox's copies of files. Without one no media are cached, and the copies
     * lie in the system's temporary folder.
     */
    val uploadFolder: File? get() = null

    /** Returns all rows. Throws if the store is damaged, or if another chat uses it. */
    @Throws(IOException::class)
    fun open(): Map<String, String>

    /** Makes all changes durable, or none. Null deletes a row. */
    @Throws(IOException::class)
    fun write(changes: Map<String, String?>)
}

/** Keeps nothing, so each chat is a new device, without a past. */
class NoStore : Store {
    override fun open(): Map<String, String> = emptyMap()

    override fun write(changes: Map<String, String?>) = Unit

    override fun close() = Unit
}
