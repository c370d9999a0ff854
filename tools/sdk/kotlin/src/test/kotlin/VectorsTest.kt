package parley.chat

import kotlinx.serialization.json.JsonElement
import kotlinx.serialization.json.JsonObject
import kotlinx.serialization.json.boolean
import kotlinx.serialization.json.decodeFromJsonElement
import kotlinx.serialization.json.encodeToJsonElement
import kotlinx.serialization.json.jsonArray
import kotlinx.serialization.json.jsonObject
import kotlinx.serialization.json.jsonPrimitive
import kotlinx.serialization.json.long
import org.junit.jupiter.api.Assertions.assertEquals
import org.junit.jupiter.api.Assertions.assertTrue
import org.junit.jupiter.api.Test
import org.junit.jupiter.api.io.TempDir
import parley.chat.model.ContentMessage
import parley.chat.model.Conversation
import parley.chat.model.Message
import parley.chat.model.ServerFrame
import java.io.File
import parley.chat.model.Session as Accepted

/** Runs the vectors that all SDKs share (tests/clients/README.md, "Test vectors"). */
class VectorsTest {
    private inline fun <reified T> JsonObject.field(name: String): T = parleyJson.decodeFromJsonElement(getValue(name))

    private inline fun each(file: String, name: String, check: (group: JsonObject, case: JsonObject) -> Unit) {
        val text = File("../../../tests/clients/vectors/$file.json").readText()
        val group = parleyJson.parseToJsonElement(text).jsonObject.getValue(name).jsonObject
        val cases = group.getValue("cases").jsonArray
        assertTrue(cases.isNotEmpty())
        cases.forEach { check(group, it.jsonObject) }
    }

    private fun summaryOf(x: Message): String {
        if (x !is ContentMessage) return "${x.seq}"
        val reactions = x.reactions.orEmpty().map { "${it.key}=${it.value}" }
        return (listOf(x.seq, x.text) + reactions + listOfNotNull(x.replies?.let { "replies=$it" })).joinToString(" ")
    }

    @Test
    fun lists() = each("list", "lists") { group, x ->
        val rows = filterOf(x.field("filter")).select(group.field<List<Conversation>>("rows"))
        assertEquals(x.texts("ids"), rows.map { it.conversation }, "$x")
        x["totals"]?.let { assertEquals(it, totalsOf(rows, group.field("now")).asJson(), "$x") }
    }

    @Test
    fun records() = each("list", "records") { group, x ->
        val record = x.field<Message>("record")
        val row = group.field<Conversation>("row").revisedBy(record).followedBy(record, "ada")
        val shown = parleyJson.encodeToJsonElement(row).jsonObject + ("last" to (row.last as ContentMessage).text)
        val expected = x.field<JsonObject>("expected")
        assertEquals(expected, jsonOf(shown.filterKeys { it in expected }), "$x")
    }

    @Test
    fun folding() = each("cache", "folding") { _, x ->
        val timeline = Timeline(1, 0, x["thread"]?.jsonPrimitive?.long)
        for (record in x.field<List<Message>>("records")) {
            timeline.fold(record, "ada")
            timeline.append(record)
        }
        assertEquals(x.texts("shown"), timeline.shown().map(::summaryOf), "${x["name"]}")
    }

    @Test
    fun links() = each("cache", "links") { group, x ->
        val signer = LinkSigner(group.field("user")) { x.field<Long>("seconds") * 1_000_000 }
        val session = Accepted("", group.field("device"), 0, ticketKey = group.field("ticket_key"))
        signer.receive(ServerFrame(session = session))
        assertEquals(x.field<String>("expected"), signer.sign(x.field("link")))
    }

    @Test
    fun mediaKeys() = each("cache", "media_keys") { _, x ->
        assertEquals(x.field<String>("key"), Link.of(x.field("link"))?.key)
    }

    @Test
    fun eviction(@TempDir folder: File) = scene {
        each("cache", "eviction") { _, x ->
            val place = File(folder, x.field<String>("name"))
            val cache = DiskCache(place, x.field("limit"))
            for ((key, size) in x.field<List<List<JsonElement>>>("loads").map { it.map(JsonElement::jsonPrimitive) }) {
                cache.read(key.content) ?: cache.write(key.content, ByteArray(size.long.toInt()))
            }
            assertEquals(x.texts("kept"), DiskCache(place, Long.MAX_VALUE).names.sorted(), "$x")
        }
    }

    @Test
    fun http() = each("retry", "http") { _, x ->
        val error = errorOf("proxy", x.field("status"), x.field<String>("body").toByteArray(), 0)
        assertEquals(x.getValue("retryable").jsonPrimitive.boolean, error.isRetryable, "$x")
    }

    @Test
    fun backoff() = each("retry", "backoff") { _, x ->
        val pauses = List(100) { backoff(x.field("failures"), x.field("background")) }
        assertTrue(pauses.all { it in x.field<Long>("least")..x.field<Long>("most") }, "$x")
    }
}
