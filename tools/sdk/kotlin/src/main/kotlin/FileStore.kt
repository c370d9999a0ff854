package parley.chat

import kotlinx.serialization.builtins.MapSerializer
import kotlinx.serialization.builtins.nullable
import kotlinx.serialization.builtins.serializer
import java.io.File
import java.io.FileOutputStream
import java.io.IOException
import java.nio.file.Files
import java.nio.file.StandardCopyOption.ATOMIC_MOVE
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
    private val lock = FolderLock(folder)
    private var room = 0L // The bytes that may be appended before the next snapshot.
    private var hasOldRows = false // The journal has replaced or deleted rows, and its last write has succeeded.

    override val uploadFolder: File = File(folder, "uploads")

    override fun open(): Map<String, String> = lock.acquire {
        rows.clear()
        if (journal.exists() && read()) room = journal.length() + JOURNAL_SLACK else writeSnapshot()
        HashMap(rows)
    }

    override fun write(changes: Map<String, String?>) {
        val replaces = hasOldRows || changes.keys.any { it in rows }
        hasOldRows = false
        merge(changes)
        val line = lineOf(changes)
        room -= line.size
        // A snapshot removes what a logout has deleted from the file.
        if (room < 0 || (IDENTITY in changes && IDENTITY !in rows)) return writeSnapshot()
        save(journal, line, true)
        hasOldRows = replaces
    }

    override fun close() {
        if (hasOldRows) runCatching(::writeSnapshot).getOrDefault(Unit) // After a failure, `open` writes it.
        hasOldRows = false
        lock.close()
    }

    /** Gives the rows to a store that has locked the folder, and then deletes the journal. */
    internal fun handOver(take: (Map<String, String>) -> Unit) {
        if (!journal.exists()) return
        read()
        take(rows)
        File(folder, "journal.new").delete()
        Files.delete(journal.toPath())
        syncFolder(folder)
    }

    /** Returns whether the journal has nothing but its snapshot. */
    private fun read(): Boolean {
        val lines = journal.readText().split("\n")
        if (lines.size == 1) throw IOException("$journal is damaged in line 1")
        lines.dropLast(1).forEachIndexed { index, line ->
            val text = line.substringAfter(" ")
            val isIntact = line.substringBefore(" ") == "${checksumOf(text)}"
            if (!isIntact) throw IOException("$journal is damaged in line ${index + 1}")
            merge(parleyJson.decodeFromString(format, text))
        }
        return lines.drop(1) == listOf("")
    }

    private fun merge(changes: Map<String, String?>) {
        for ((key, value) in changes) if (value == null) rows.remove(key) else rows[key] = value
    }

    private fun writeSnapshot() {
        val line = lineOf(rows)
        val next = createPrivate(File(folder, "journal.new"))
        save(next, line, false)
        Files.move(next.toPath(), journal.toPath(), ATOMIC_MOVE)
        syncFolder(folder)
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
    }
}
