package parley.chat

import kotlinx.serialization.builtins.serializer

/** In microseconds. */
private const val CHECK_EVERY = 86_400_000_000

/** Confirms the stored profiles once a day, for an erasure that no record shows (docs/build/clients.md, K9). */
internal class ProfileCheck(session: Session, private val rows: Rows, private val people: People) : Live(session) {
    private var checkedAt = rows.get(PROFILES_CHECKED, Long.serializer()) ?: 0

    override val isStale get() = session.now() - checkedAt > CHECK_EVERY && "apps" in session.features

    override suspend fun refresh() {
        val time = session.now()
        for (names in people.unconfirmed.chunked(PROFILES_PER_REQUEST)) {
            session.ask("people", mapOf("names" to names))?.people?.let { people.confirm(names, it.people) }
        }
        checkedAt = time
        rows.put(PROFILES_CHECKED, Long.serializer(), time)
    }
}
