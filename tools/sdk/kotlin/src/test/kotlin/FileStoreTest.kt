package parley.chat

import org.junit.jupiter.api.Assertions.assertEquals
import org.junit.jupiter.api.Assertions.assertFalse
import org.junit.jupiter.api.Assertions.assertTrue
import org.junit.jupiter.api.Test
import org.junit.jupiter.api.assertThrows
import org.junit.jupiter.api.io.TempDir
import java.io.File
import java.io.IOException

class FileStoreTest {
    @TempDir
    lateinit var folder: File
    private val journal get() = File(folder, "journal")

    private fun write(vararg changes: Pair<String, String?>) = FileStore(folder).use { store ->
        store.open()
        changes.forEach { store.write(mapOf(it)) }
    }

    private fun read() = FileStore(folder).use { it.open() }

    @Test
    fun `a write that a crash has cut is dropped, and later ones stay`() {
        write("a" to "1", "b" to "2")
        journal.writeText(journal.readText().dropLast(3))
        write("c" to "3")
        assertEquals(mapOf("a" to "1", "c" to "3"), read())
    }

    @Test
    fun `a changed byte is reported, and the file stays`() {
        write("a" to "one", "b" to "two")
        val damaged = journal.readText().replace("one", "ode").also(journal::writeText)
        assertTrue(assertThrows<IOException> { read() }.message!!.endsWith("is damaged in line 2"))
        assertEquals(damaged, journal.readText())
    }

    @Test
    fun `the journal does not grow with its writes`() {
        write(*Array(20) { "a" to "$it".padEnd(50_000) })
        assertTrue(journal.length() < 500_000)
        assertEquals("19", read().getValue("a").trim())
    }

    @Test
    fun `a deleted identity takes all deleted rows out of the file`() {
        write(IDENTITY to "secret", "a" to "secret", "a" to null, IDENTITY to null)
        assertFalse("secret" in journal.readText())
    }

    @Test
    fun `a second store of this process cannot open the folder`() {
        FileStore(folder).use {
            it.open()
            repeat(2) { assertThrows<IOException> { read() } }
        }
    }
}
