package parley.chat

import kotlinx.coroutines.Dispatchers
import kotlinx.coroutines.ensureActive
import kotlinx.coroutines.sync.Semaphore
import kotlinx.coroutines.sync.withPermit
import kotlinx.coroutines.withContext
import okhttp3.RequestBody.Companion.toRequestBody
import okio.ByteString.Companion.toByteString
import parley.chat.model.FileInput
import java.io.File
import java.io.FileOutputStream
import java.io.IOException
import java.io.InputStream
import java.io.RandomAccessFile
import java.security.MessageDigest
import java.util.concurrent.Callable

/** A file for [Chat.sendFile]. The chat calls [open] once, closes the stream, and sets `size` and `sha256`. */
class OutgoingFile(val details: FileInput, internal val open: Callable<InputStream>) {
    constructor(name: String, type: String?, open: Callable<InputStream>) : this(FileInput(name, 0, type), open)

    @JvmOverloads
    constructor(file: File, type: String? = null) : this(file.name, type, { file.inputStream() })
}

/** Keeps a copy of each file of the outbox, and uploads it in parts. Without a folder it uses the temporary one. */
internal class Uploads(private val ownFolder: File?, private val api: () -> Backend) {
    private val folder = ownFolder ?: File(System.getProperty("java.io.tmpdir"))
    private val slots = Semaphore(MAX_UPLOADS)

    fun fileOf(copy: String) = File(folder, copy)

    /** Returns the file's details when the copy is durable. */
    suspend fun copy(file: OutgoingFile, copy: String): FileInput = withContext(Dispatchers.IO) {
        val digest = MessageDigest.getInstance("SHA-256")
        val buffer = ByteArray(DEFAULT_BUFFER_SIZE)
        folder.mkdirs()
        FileOutputStream(createPrivate(fileOf(copy))).use { target ->
            file.open.call().use { source ->
                while (true) {
                    ensureActive()
                    val count = source.read(buffer).takeIf { it >= 0 } ?: break
                    digest.update(buffer, 0, count)
                    target.write(buffer, 0, count)
                }
            }
            target.fd.sync()
        }
        syncFolder(folder)
        file.details.copy(size = fileOf(copy).length(), sha256 = digest.digest().toByteString().hex())
    }

    /** Goes on from what the node holds. [onHeld] gets that number before each part, and may throw. */
    suspend fun upload(copy: String, sha256: String, size: Long, onHeld: (Long) -> Unit) = slots.withPermit {
        var state = api().uploadPart(sha256, size, ByteArray(0).toRequestBody(), 0) // An empty part only asks.
        while (!state.stored) {
            val held = state.held.also(onHeld)
            val part = read(copy, held, minOf(size - held, PART_BYTES.toLong()).toInt())
            state = api().uploadPart(sha256, size, part.toRequestBody(), held)
            if (!state.stored && state.held == held) throw NetworkException("the node has not taken a part of the file")
        }
    }

    fun delete(copies: List<String>) = copies.forEach { fileOf(it).delete() }

    /** Deletes the copies that a crash has left behind. */
    fun keepOnly(copies: Set<String>) = delete(ownFolder?.list().orEmpty().filter { it.startsWith(COPY) } - copies)

    private suspend fun read(copy: String, offset: Long, size: Int) = withContext(Dispatchers.IO) {
        try {
            RandomAccessFile(fileOf(copy), "r").use { ByteArray(size).also(it.apply { seek(offset) }::readFully) }
        } catch (e: IOException) {
            throw RefusedException("bad_file", "the outbox cannot read its copy of the file: $e")
        }
    }
}

/** The name of each copy begins with this. */
internal const val COPY = "parley-upload-"
