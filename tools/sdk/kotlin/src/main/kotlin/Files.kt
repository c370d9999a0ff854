package parley.chat

import java.io.File
import java.nio.channels.FileChannel

/** Creates a file that only its owner can read. */
internal fun createPrivate(file: File) = file.apply {
    createNewFile()
    setReadable(false, false)
    setReadable(true, true)
}

/** Makes the names in a folder durable. Windows cannot open a folder. */
internal fun syncFolder(folder: File) {
    runCatching { FileChannel.open(folder.toPath()) }.getOrNull()?.use { it.force(true) }
}
