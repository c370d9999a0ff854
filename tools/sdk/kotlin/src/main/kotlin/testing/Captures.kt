package parley.chat.testing

import kotlinx.serialization.KSerializer
import kotlinx.serialization.Serializable
import parley.chat.RefusedException
import parley.chat.parse
import java.util.Collections
import java.util.concurrent.TimeUnit

private const val LONGEST_WAIT_SECONDS = 30L
private const val ITEMS_IN_ERROR = 5

/** One attempt to call a webhook, as its receiver would get it. */
@Serializable
data class WebhookRequest(
    val number: Long,
    val webhook: Long,
    val url: String,
    val headers: Map<String, String>,
    val body: String,
    val status: Int,
)

@Serializable
data class Push(
    val number: Long,
    val app: String,
    val token: String,
    /** The user's name, not the app's id. */
    val user: String,
    val conversation: String,
    val seq: Long,
    val kind: String,
    val badge: Long,
    val title: String,
    val text: String,
    val silent: Boolean,
    val sound: String,
)

@Serializable
private class Page<Item>(val items: List<Item>, val last: Long, val dropped: Long)

/** Reads the webhook requests or the pushes that a node has captured. */
internal class Captures<Item>(private val server: Server, private val route: String, item: KSerializer<Item>) {
    private val serializer = Page.serializer(item)
    private val returned = Collections.synchronizedSet(HashSet<String>())

    /** Returns all items, once those that are due have come. */
    fun all(): List<Item> {
        server.advance(0)
        val page = read(after = 0, wait = 0)
        check(page.dropped == 0L) {
            "the node has dropped ${page.dropped} captured $route: share a node among fewer tests"
        }
        return page.items
    }

    /**
     * Returns the first entry that no earlier wait has returned.
     *
     * [select] picks the wanted entries from the items, each under a key that its repeats share.
     */
    fun <Entry> waitFor(wanted: String, seconds: Long, select: (List<Item>) -> Map<String, Entry>): Entry {
        val begun = System.nanoTime()
        val items = ArrayList<Item>()
        var page = read(after = 0, wait = 0)
        while (true) {
            items += page.items
            var unknown = ""
            try {
                for ((key, entry) in select(items)) if (returned.add(key)) return entry
            } catch (e: RefusedException) { // The app may be about to create the user or the room.
                if (e.code !in setOf("unknown_user", "unknown_conversation")) throw e
                unknown = " (${e.text})"
            }
            val left = seconds - TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - begun)
            if (left <= 0) {
                val last = items.takeLast(ITEMS_IN_ERROR)
                    .joinToString("") { "\n${(it as? WebhookRequest)?.body ?: it}" }
                throw AssertionError("no $wanted came within $seconds s$unknown. Captured $route: ${items.size}$last")
            }
            page = read(page.last, minOf(left, LONGEST_WAIT_SECONDS))
        }
    }

    private fun read(after: Long, wait: Long) =
        parse(serializer, server.read(route, mapOf("after" to after, "wait" to wait)))
}
