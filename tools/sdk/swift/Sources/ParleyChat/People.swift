extension Profile {
    /// The display name, or without one the user's name.
    public var shownName: String { displayName.isEmpty ? name : displayName }
}

/// A closed account has a name of another form, for which the node would refuse a whole request.
private func isUserName(_ name: String) -> Bool {
    !name.isEmpty && name.utf8.allSatisfy("abcdefghijklmnopqrstuvwxyz0123456789._-".utf8.contains)
}

/// Keeps profiles, and renews each once on a connection on which it is shown.
@ChatActor
final class People: Live {
    private let session: Session
    private let rows: Rows
    private var profiles: [String: Profile]
    private var shown: Set<String> = []  // On this connection.
    private var wanted: Set<String> = []

    init(_ session: Session, _ rows: Rows) {
        (self.session, self.rows) = (session, rows)
        profiles = rows.load(Key.cachedProfile)
    }

    var isStale: Bool { !wanted.isEmpty }

    /// Returns the known profiles among these.
    func show(_ names: [String]) -> [String: Profile] {
        for name in names where shown.insert(name).inserted && isUserName(name) {
            wanted.insert(name)
            session.changed.fire()
        }
        return names.reduce(into: [:]) { $0[$1] = profiles[$1] }
    }

    func doubt(_ names: [String]) { _ = show(names.filter { profiles[$0] != nil }) }

    func clear() { (profiles, shown) = ([:], []) }

    func receive(_ frame: ServerFrame) {
        if frame.session != nil { shown = [] }
        if let profile = frame.profile, profiles[profile.name] != nil { put(profile) }
    }

    func refresh() async throws {
        let names = Array(wanted.prefix(session.offers("apps") ? Limits.profilesPerRequest : 1))
        let found = try await ask(names) ?? []
        wanted.subtract(names)
        for name in Set(names).subtracting(found.map { $0.name }) { forget(name) }
        for profile in found { put(profile) }
        for name in profiles.keys where profiles.count > Limits.maxCachedProfiles && !shown.contains(name) {
            forget(name)
        }
    }

    private func ask(_ names: [String]) async throws -> [Profile]? {
        if session.offers("apps") { return try await session.ask("people", ["names": names])?.people?.people }
        return try await session.ask("profile", ["name": names.first])?.profile.map { [$0] }
    }

    private func put(_ profile: Profile) {
        profiles[profile.name] = profile
        rows.put(Key.cachedProfile + profile.name, profile)
    }

    private func forget(_ name: String) {
        profiles[name] = nil
        rows.delete(Key.cachedProfile + name)
    }
}
