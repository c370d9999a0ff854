/// Revokes the tokens of devices that have logged out, also after a restart.
@ChatActor
struct Logout {
    let rows: Rows
    let http: Http

    /// Leaves nothing in the store but the tokens that are to be revoked.
    func forget(_ me: Identity) {
        rows.clear(Key.identity, Key.cursor, Key.outbox, Key.sealed, Key.read, Key.push)
        if !me.token.isEmpty { rows.put(Key.revoke + me.word, me.key) }
    }

    /// Tries each token once. Returns whether none is left.
    @discardableResult
    func revoke() async throws -> Bool {
        for (word, key) in rows.load(Key.revoke, as: String.self) {
            do {
                _ = try await http.call("DELETE", "/v1/sessions/current", key: key)
            } catch let error as ParleyError {
                if !error.isFinalRefusal { return false }
            }
            rows.delete(Key.revoke + word)
            try await rows.commit()
        }
        return true
    }

    func keepRevoking() async throws {
        for failures in 0... {
            if try await revoke() { return }
            try await http.session.backOff(failures)
        }
    }
}
