package parley.chat

import parley.chat.model.Message
import parley.chat.model.Profile
import parley.chat.model.ServerFrame

/** A closed account has a name of another form, for which the node would refuse a whole request. */
private val userName = Regex("[a-z0-9._-]+")

internal val Profile.shownName get() = displayName.ifEmpty { name }

/** Keeps profiles, and renews each once on a connection on which it is shown. */
internal class People(session: Session, private val rows: Rows) : Live(session) {
    private val profiles = HashMap(rows.load(CACHED_PROFILE, Profile.serializer()))
    private val shown = HashSet<String>() // On this connection.
    private val wanted = LinkedHashMap<String, Place>() // With a place that names each user.

    override val isStale get() = wanted.isNotEmpty()

    /** Returns the known profiles of the users whom [records] of a conversation name, and of these [members]. */
    fun show(id: String, records: List<Message>, members: List<String>): Map<String, Profile> =
        placesOf(id, records, members).also(::want).keys.mapNotNull(profiles::get).associateBy { it.name }

    fun doubt(id: String, records: List<Message>, members: List<String>) =
        want(placesOf(id, records, members).filterKeys { it in profiles })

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
        val names = wanted.keys.take(if (hasBatches) PROFILES_PER_REQUEST else 1)
        val found = if (hasBatches) {
            session.ask("people", mapOf("names" to names))?.people?.people.orEmpty()
        } else {
            listOfNotNull(session.ask("profile", mapOf("name" to names.first()))?.profile)
        }
        take(found)
        for (name in names) {
            val place = wanted[name] ?: continue
            if (hasBatches) take(readPage(place).orEmpty())
            if (wanted.remove(name) != null) forget(name)
        }
        (profiles.keys - shown).take(maxOf(0, profiles.size - MAX_CACHED_PROFILES)).forEach(::forget)
    }

    /** A confined user gets most profiles only with a page that names them. */
    private suspend fun readPage(place: Place): List<Profile>? {
        val fields = mapOf("with" to listOf("people"), "limit" to CACHED_PAGE)
        if (place.seq == null) return session.ask("members", fields + ("room" to place.conversation))?.members?.people
        return session.history(place.conversation, fields + mapOf("from" to place.seq, "shared" to true))?.people
    }

    private fun placesOf(id: String, records: List<Message>, members: List<String>) = buildMap {
        for (x in records) for (name in x.names) getOrPut(name) { Place(id, x.seq.takeIf { it > 0 }) }
        for (name in members) getOrPut(name) { Place(id, null) }
    }

    private fun want(places: Map<String, Place>) {
        wanted += places.filterKeys { shown.add(it) && userName.matches(it) }.ifEmpty { return }
        session.changed.fire()
    }

    private fun take(found: List<Profile>) = found.filter { wanted.remove(it.name) != null }.forEach(::put)

    private fun put(profile: Profile) {
        profiles[profile.name] = profile
        rows.put(CACHED_PROFILE + profile.name, Profile.serializer(), profile)
    }

    private fun forget(name: String) {
        profiles -= name
        rows.delete(CACHED_PROFILE + name)
    }
}
