package parley.chat

import kotlinx.coroutines.flow.MutableStateFlow
import parley.chat.model.Presence
import parley.chat.model.ServerFrame

/** Follows who is online, and repeats the watches on each connection (docs/build/clients.md, V8). */
internal class Presences(session: Session) : Live(session) {
    val all = MutableStateFlow(emptyMap<String, Presence>())
    private val watched = HashSet<String>()
    private val due = LinkedHashSet<String>() // The node does not know yet whether these are watched.
    private var mustTellAway = false

    override val isStale get() = mustTellAway || due.isNotEmpty()

    fun watch(names: List<String>) {
        due += names.filter(watched::add)
        session.changed.fire()
    }

    fun unwatch(names: List<String>) {
        val ended = names.filter(watched::remove).toSet()
        due += ended
        all.value -= ended
        session.changed.fire()
    }

    fun clear() {
        all.value = emptyMap()
    }

    override fun receive(frame: ServerFrame) {
        if (frame.session != null || frame.presenceForgotten != null) {
            clear()
            due.clear()
            due += watched
            mustTellAway = frame.session == null && session.isAway
        }
        frame.presence?.let { all.value += it.name to it }
        frame.presences?.presences?.filter { it.name in watched }?.let { all.value += it.associateBy(Presence::name) }
    }

    override suspend fun refresh() {
        if (mustTellAway) {
            mustTellAway = false
            session.tellPresence()
            return
        }
        // Ended watches go first, because a connection has a limited number.
        val ended = due.filter { it !in watched }
        val names = ended.ifEmpty { due.toList() }.take(PROFILES_PER_REQUEST)
        due -= names.toSet()
        try {
            ask(names, if (ended.isEmpty()) "watch" else "unwatch")
        } catch (e: ParleyException) {
            due += names
            throw e
        }
    }

    /** The node refuses a whole request for one bad name. */
    private suspend fun ask(names: List<String>, wish: String) {
        val answer = session.ask("ask_presence", mapOf("names" to names, "wish" to wish))
        if (answer == null && names.size > 1) names.forEach { ask(listOf(it), wish) }
    }
}
