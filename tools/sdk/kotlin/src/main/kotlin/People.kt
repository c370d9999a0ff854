package parley.chat

import parley.chat.model.Profile
import parley.chat.model.ServerFrame

/** A closed account has a name of another form, for which the node would refuse a whole request. */
private val userName = Regex("[a-z0-9._-]+")

internal val Profile.shownName get() = displayName.ifEmpty { name }

/** Keeps profiles, and renews each once on a connection on which it is shown. */
internal class People(session: Session, private val rows: Rows) : Live(session) {
    private val profiles = HashMap(rows.load(CACHED_PROFILE, Profile.serializer()))
    private val shown = HashSet<String>() // On this connection.
    private val wanted = LinkedHashSet<String>()

    override val isStale get() = wanted.isNotEmpty()

    /** Returns the known profiles among these. */
    fun show(names: List<String>): Map<String, Profile> {
        if (wanted.addAll(names.filter { shown.add(it) && userName.matches(it) })) session.changed.fire()
        return names.mapNotNull(profiles::get).associateBy { it.name }
    }

    fun doubt(names: List<String>) {
        show(names.filter { it in profiles })
    }

    fun clear() {
        profiles.clear()
        shown.clear()
    }

    override fun receive(frame: ServerFrame) {
        if (frame.session != null) shown.clear()
        frame.profile?.takeIf { it.name in profiles }?.let(::put)
    }

    override suspend fun refresh() {
        val hasBatches = "apps" in session.features
        val names = wanted.take(if (hasBatches) PROFILES_PER_REQUEST else 1)
        val found = if (hasBatches) {
            session.ask("people", mapOf("names" to names))?.people?.people.orEmpty()
        } else {
            listOfNotNull(session.ask("profile", mapOf("name" to names.first()))?.profile)
        }
        wanted -= names.toSet()
        (names - found.map { it.name }.toSet()).forEach(::forget)
        found.forEach(::put)
        (profiles.keys - shown).take(maxOf(0, profiles.size - MAX_CACHED_PROFILES)).forEach(::forget)
    }

    private fun put(profile: Profile) {
        profiles[profile.name] = profile
        rows.put(CACHED_PROFILE + profile.name, Profile.serializer(), profile)
    }

    private fun forget(name: String) {
        profiles -= name
        rows.delete(CACHED_PROFILE + name)
    }
}
