package parley.chat

import java.io.Closeable
import java.io.File
import java.io.FileOutputStream
import java.io.IOException
import java.nio.channels.FileChannel
import java.nio.file.Files
import java.util.Collections

/** Closing a second channel would drop this process's lock, so those of the process are known first. */
private val claimed: MutableSet<String?> = Collections.synchronizedSet(HashSet())

/** Keeps all other chats out of a store's folder. */
internal class FolderLock(private val folder: File) : Closeable {
    private var claim: String? = null
    private var channel: FileChannel? = null

    /** Creates the folder and locks it. The lock stays unless [open] throws. */
    fun <T> acquire(open: () -> T): T {
        Files.createDirectories(folder.toPath())
        val path = folder.canonicalPath
        if (!claimed.add(path)) throw IOException("$folder is used by another chat")
        claim = path
        return runCatching {
            channel = FileOutputStream(File(folder, "lock")).channel
            channel?.tryLock() ?: throw IOException("$folder is used by another chat")
            open()
        }.onFailure { close() }.getOrThrow()
    }

    override fun close() {
        channel?.close()
        claimed.remove(claim)
        claim = null
    }
}
