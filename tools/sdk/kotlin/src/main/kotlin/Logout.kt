package parley.chat

import kotlinx.serialization.builtins.serializer

/** Revokes the tokens of devices that have logged out, also after a restart. */
internal class Logout(private val rows: Rows, private val http: Http) {
    /** Leaves nothing in the store but the tokens that are to be revoked. */
    fun forget(me: Identity) {
        rows.clear(IDENTITY, CURSOR, OUTBOX, SEALED, READ, PUSH)
        if (me.token.isNotEmpty()) rows.put(REVOKE + me.word, String.serializer(), "${me.user}~${me.token}")
    }

    /** Tries each token once. Returns whether none is left. */
    suspend fun revoke(): Boolean {
        for ((word, key) in rows.load(REVOKE, String.serializer())) {
            try {
                Backend(http.copy(key = { key })).logOut()
            } catch (e: ParleyException) {
                if (e.isRetryable || e is NetworkException) return false
            }
            rows.delete(REVOKE + word)
            rows.commit()
        }
        return true
    }

    suspend fun keepRevoking(session: Session) {
        var failures = 0
        while (!revoke()) session.backOff(failures++)
    }
}
