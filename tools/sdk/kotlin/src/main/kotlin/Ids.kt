package parley.chat

import okio.ByteString
import okio.ByteString.Companion.encodeUtf8
import okio.ByteString.Companion.toByteString
import java.nio.ByteBuffer
import java.nio.ByteOrder

/** [to] is the id of a conversation, or "@bob" for the user's chat with bob (docs/build/clients.md, "Ids"). */
internal fun conversationId(user: String, to: String): String {
    if (!to.startsWith("@")) return to.lowercase()
    val (a, b) = listOf(user, to.drop(1)).map(::hashOfUser).sorted()
    return hash("direct:".toByteArray() + a.toByteArray() + b.toByteArray()).hex()
}

internal fun userNameOf(text: String) = text.removePrefix("@").lowercase()

internal fun userId(name: String): String = hashOfUser(name).hex()

private fun hashOfUser(name: String) = hash("user:$name".encodeUtf8().toAsciiLowercase().toByteArray())

private val iv = listOf(
    0x6a09e667f3bcc908uL,
    0xbb67ae8584caa73buL,
    0x3c6ef372fe94f82buL,
    0xa54ff53a5f1d36f1uL,
    0x510e527fade682d1uL,
    0x9b05688c2b3e6c1fuL,
    0x1f83d9abfb41bd6buL,
    0x5be0cd19137e2179uL,
).map { it.toLong() }.toLongArray()

/** The order of a block's words in each of ten rounds, in hexadecimal digits. */
private const val SIGMA = "0123456789abcdefea489fd61c02b753b8c052fdae3671947931dcbe265a40f8905724afe1bc683d" +
    "2c6a0b834d75fe19c51fed4a0763928bdb7ec13950f4862a6fe9b308c2d714a5a2847615fb9e3cd0"

/** Returns 16 bytes of BLAKE2b (RFC 7693). [bytes] must not be empty. */
private fun hash(bytes: ByteArray): ByteString {
    val state = iv.copyOf().also { it[0] = it[0] xor 0x01010010 }
    for (start in bytes.indices step 128) {
        val end = minOf(start + 128, bytes.size)
        val block = ByteBuffer.wrap(bytes.copyOfRange(start, end).copyOf(128)).order(ByteOrder.LITTLE_ENDIAN)
        val v = state + iv
        v[12] = v[12] xor end.toLong()
        if (end == bytes.size) v[14] = v[14].inv()
        // Each step is half of the function G. A round has eight on columns, and then eight on diagonals.
        for (step in 0 until 12 * 16) {
            val (a, b, c, d) = List(4) { row -> 4 * row + (step / 2 + if (step % 16 < 8) 0 else row) % 4 }
            v[a] += v[b] + block.getLong(8 * SIGMA[step % 160].digitToInt(16))
            v[d] = (v[d] xor v[a]).rotateRight(if (step % 2 == 0) 32 else 16)
            v[c] += v[d]
            v[b] = (v[b] xor v[c]).rotateRight(if (step % 2 == 0) 24 else 63)
        }
        for (i in state.indices) state[i] = state[i] xor v[i] xor v[i + 8]
    }
    val digest = ByteBuffer.allocate(16).order(ByteOrder.LITTLE_ENDIAN).putLong(state[0]).putLong(state[1])
    return digest.array().toByteString()
}
