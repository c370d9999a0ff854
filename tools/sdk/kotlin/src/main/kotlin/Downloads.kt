package parley.chat

import kotlinx.coroutines.Dispatchers
import kotlinx.coroutines.withContext
import parley.chat.model.ContentMessage
import java.io.OutputStream

internal suspend fun Backend.downloadInParts(message: ContentMessage, target: OutputStream, index: Int) {
    val file = (message.attachments ?: listOfNotNull(message.file)).getOrNull(index)
    requireNotNull(file) { "the message has no file with the index $index" }
    requireSeq("the message's seq", message.seq)
    for (from in 0 until file.size step PART_BYTES.toLong()) {
        val size = minOf(file.size - from, PART_BYTES.toLong())
        val range = "bytes=$from-${from + size - 1}"
        val part = downloadFile(message.conversation, message.seq, index = index.toLong(), range = range)
        if (part.size.toLong() != size) throw NetworkException("the answer to $range has ${part.size} bytes")
        withContext(Dispatchers.IO) { target.write(part) }
    }
}

/** Uses the device's token instead of a ticket. */
internal suspend fun Http.download(link: Link): ByteArray =
    call("GET", link.path, query = link.parameters.associate { it.substringBefore("=") to it.substringAfter("=") })
