package parley.chat

import kotlinx.coroutines.delay
import parley.chat.model.Message
import parley.chat.model.Profile
import parley.chat.model.ServerFrame

/** A closed account has a name of another form, for which the node would refuse a whole request. */
private val userName = Regex("[a-z0-9._-]+")

internal val Profile.shownName get() = displayName.ifEmpty { name }

/** Keeps profiles, and renews each once on a connection on which it is shown. */
internal class People(session: Session, private val rows: Rows, private val media: MediaCache) : Live(session) {
    private val profiles = HashMap(rows.load(CACHED_PROFILE, Profile.serializer()))
    private val shown = HashSet<String>() // On this connection.
    private val wanted = LinkedHashMap<String, Place>() // With a place that names each user.
    private val expected = HashSet<String>() // New senders, whose profiles the node is about to push.
    private val pushed = LinkedHashMap<String, Profile>() // They are stored only when they are shown.

    override val isStale get() = wanted.isNotEmpty()

    /** The names of the stored profiles that nothing has shown on this connection. */
    val unconfirmed get() = profiles.keys - shown

    /** Takes the response to a request for these stored profiles. */
    fun confirm(names: List<String>, found: List<Profile>) {
        for (name in names.filter { it in profiles && it !in shown }) {
            found.find { it.name == name }?.let(::put) ?: forget(name)
        }
    }

    /** Returns the known profiles of the users whom [records] of a conversation name, and of these [members]. */
    fun show(id: String, records: List<Message>, members: List<String>): Map<String, Profile> =
        placesOf(id, records, members).also(::want).keys.mapNotNull(profiles::get)
            .associate { it.name to it.copy(avatarUrl = it.avatarUrl?.let(session.links::sign)) }

    fun avatarOf(userId: String) = profiles.values.find { it.userId == userId }?.avatarUrl

    /** Takes all others out of the store, because the device would not learn of their erasure. */
    fun keepOnly(names: Set<String>) {
        for (profile in profiles.values.filter { it.name !in names }) {
            forget(profile.name)
            if (shown.remove(profile.name) && wanted.remove(profile.name) == null) takePushed(profile)
        }
    }

    fun forgetClosed(userIds: List<String>) {
        pushed.values.removeAll { it.userId in userIds }
        profiles.values.filter { it.userId in userIds }.forEach { forget(it.name) }
    }

    fun doubt(id: String, records: List<Message>, members: List<String>) {
        val places = placesOf(id, records, members)
        pushed -= places.keys
        want(places.filterKeys { it in profiles })
    }

    fun clear() {
        profiles.clear()
        forgetConnection()
    }

    override fun receive(frame: ServerFrame) {
        if (frame.session != null || frame.presenceForgotten != null) forgetConnection()
        frame.message?.sender?.takeIf { session.compact == true && it !in shown && it !in pushed }?.let(expected::add)
        frame.people?.takeIf { frame.id == null }?.people?.forEach(::takePushed)
        frame.watched?.people?.forEach(::takePushed)
        frame.profile?.takeIf { it.name in profiles }?.let(::put)
    }

    override suspend fun refresh() {
        if (expected.removeAll(wanted.keys)) delay(PROFILE_PATIENCE)
        if (wanted.isEmpty()) return prune()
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
        prune()
    }

    private fun prune() = unconfirmed.take(maxOf(0, profiles.size - MAX_CACHED_PROFILES)).forEach(::forget)

    private fun forgetConnection() {
        shown.clear()
        expected.clear()
        pushed.clear()
    }

    private fun takePushed(profile: Profile) {
        expected -= profile.name
        wanted -= profile.name
        if (profile.name in shown || profile.name in profiles) put(profile)
        if (profile.name !in shown) pushed[profile.name] = profile
        if (pushed.size > MAX_CACHED_PROFILES) pushed -= pushed.keys.first()
    }

    /** A confined user gets most profiles only with a page that names them. */
    private suspend fun readPage(place: Place): List<Profile>? {
        val fields = mapOf("with" to listOf("people"), "limit" to CACHED_PAGE)
        if (place.seq == null) return session.ask("members", fields + ("room" to place.conversation))?.members?.people
        return session.history(place.conversation, fields + mapOf("from" to place.seq, "shared" to true))?.people
    }

    private fun placesOf(id: String, records: List<Message>, members: List<String>) = buildMap<String, Place> {
        for (x in records) for (name in x.names) putIfAbsent(name, Place(id, x.seq.takeIf { it > 0 }))
        for (name in members) putIfAbsent(name, Place(id, null))
    }

    private fun want(places: Map<String, Place>) {
        wanted += places.filterKeys { shown.add(it) && userName.matches(it) }.ifEmpty { return }
        take(places.keys.mapNotNull(pushed::remove))
        session.changed.fire()
    }

    private fun take(found: List<Profile>) = found.filter { wanted.remove(it.name) != null }.forEach(::put)

    private fun put(profile: Profile) {
        profiles[profile.name] = profile
        media.noteChange(profile.userId)
        rows.put(CACHED_PROFILE + profile.name, Profile.serializer(), profile)
    }

    private fun forget(name: String) {
        profiles.remove(name)?.let { media.noteChange(it.userId) }
        rows.delete(CACHED_PROFILE + name)
    }
}
