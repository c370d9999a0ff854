package parley.chat

import kotlinx.serialization.builtins.MapSerializer
import kotlinx.serialization.builtins.nullable
import kotlinx.serialization.builtins.serializer
import java.io.File
import java.io.FileOutputStream
import java.io.IOException
import java.nio.channels.FileChannel
import java.nio.file.Files
import java.nio.file.StandardCopyOption.ATOMIC_MOVE
import java.util.Collections
import java.util.zip.CRC32

/**
 * Keeps a journal in a folder, which it creates.
 *
 * Each line has a checksum and a JSON object of changes. The first line is a snapshot. Only a last line without its
 * end is dropped, because a crash cut it before its write returned.
 */
class FileStore(private val folder: File) : Store {
    private val journal = File(folder, "journal")
    private val rows = HashMap<String, String>()
    private var claim: String? = null
    private var lock: FileChannel? = null
    private var room = 0L // The bytes that may be appended before the next snapshot.

    override fun open(): Map<String, String> {
        Files.createDirectories(folder.toPath())
        // Closing a second channel would drop this process's lock, so those of the process are known first.
        val path = folder.canonicalPath
        if (!claimed.add(path)) throw IOException("$folder is used by another chat")
        claim = path
        try {
            lock = FileOutputStream(File(folder, "lock")).channel
            lock?.tryLock() ?: throw IOException("$folder is used by another chat")
            rows.clear()
            if (journal.exists()) read()
            writeSnapshot()
        } catch (e: IOException) {
            close()
            throw e
        }
        return HashMap(rows)
    }

    override fun write(changes: Map<String, String?>) {
        merge(changes)
        val line = lineOf(changes)
        room -= line.size
        // A snapshot removes what a logout has deleted from the file.
        if (room < 0 || IDENTITY in changes && IDENTITY !in rows) writeSnapshot() else save(journal, line, true)
    }

    override fun close() {
        lock?.close()
        claimed.remove(claim)
        claim = null
    }

    private fun read() {
        val lines = journal.readText().split("\n").dropLast(1)
        if (lines.isEmpty()) throw IOException("$journal is damaged in line 1")
        lines.forEachIndexed { index, line ->
            val text = line.substringAfter(" ")
            if (line != "${checksumOf(text)} $text") throw IOException("$journal is damaged in line ${index + 1}")
            merge(parleyJson.decodeFromString(format, text))
        }
    }

    private fun merge(changes: Map<String, String?>) {
        for ((key, value) in changes) if (value == null) rows.remove(key) else rows[key] = value
    }

    private fun writeSnapshot() {
        val line = lineOf(rows)
        val next = File(folder, "journal.new")
        next.createNewFile()
        next.setReadable(false, false)
        next.setReadable(true, true)
        save(next, line, false)
        Files.move(next.toPath(), journal.toPath(), ATOMIC_MOVE)
        // Windows cannot open a folder.
        runCatching { FileChannel.open(folder.toPath()) }.getOrNull()?.use { it.force(true) }
        room = line.size.toLong() + JOURNAL_SLACK
    }

    private fun save(file: File, line: ByteArray, append: Boolean) = FileOutputStream(file, append).use {
        it.write(line)
        it.fd.sync()
    }

    private fun lineOf(changes: Map<String, String?>): ByteArray =
        parleyJson.encodeToString(format, changes).wellFormed().let { "${checksumOf(it)} $it\n" }.toByteArray()

    private fun checksumOf(text: String) = CRC32().apply { update(text.toByteArray()) }.value

    private companion object {
        val format = MapSerializer(String.serializer(), String.serializer().nullable)
        val claimed: MutableSet<String?> = Collections.synchronizedSet(HashSet())
    }
}
