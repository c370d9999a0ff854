package parley.chat

import kotlinx.coroutines.Dispatchers
import kotlinx.coroutines.withContext
import java.io.File
import java.io.FileOutputStream
import java.io.IOException

private const val PREFIX = "parley-media-"
private const val PARTIAL = ".part"

/** Keeps files of up to [limit] bytes in all, and evicts the least recently used. A disk error is only a miss. */
internal class DiskCache(private val folder: File?, private val limit: Long) {
    private val sizes = LinkedHashMap<String, Long>() // The least recently used is first.
    private var total = 0L
    val names: Set<String> get() = sizes.keys

    init {
        val files = folder?.listFiles().orEmpty().filter { it.name.startsWith(PREFIX) }
        for ((file, _) in files.map { it to it.lastModified() }.sortedBy { it.second }) {
            if (file.name.endsWith(PARTIAL)) file.delete() else add(file.name.removePrefix(PREFIX), file.length())
        }
    }

    suspend fun read(name: String): ByteArray? {
        sizes[name] = sizes.remove(name) ?: return null
        return onDisk { fileOf(name).apply { setLastModified(System.currentTimeMillis()) }.readBytes() }
    }

    /** Stores the bytes if [isWanted] still holds once they are on the disk. One call at a time may use a name. */
    suspend fun write(name: String, bytes: ByteArray, isWanted: () -> Boolean = { true }) {
        if (folder == null || bytes.size > limit / 4 || !isWanted()) return
        val partial = fileOf(name + PARTIAL)
        try {
            onDisk {
                folder.mkdirs()
                FileOutputStream(createPrivate(partial)).use {
                    it.write(bytes)
                    it.fd.sync()
                }
            } ?: return
            remove(name)
            if (isWanted() && partial.renameTo(fileOf(name))) add(name, bytes.size.toLong())
        } finally {
            partial.delete()
        }
    }

    fun remove(name: String) {
        total -= sizes.remove(name) ?: return
        fileOf(name).delete()
    }

    private fun add(name: String, size: Long) {
        sizes[name] = size
        total += size
        while (total > limit) remove(names.first())
    }

    private fun fileOf(name: String) = File(folder, PREFIX + name)

    private suspend fun <T> onDisk(work: () -> T): T? = try {
        withContext(Dispatchers.IO) { work() }
    } catch (_: IOException) {
        null
    }
}
