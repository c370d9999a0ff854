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
    /// Rises when `show` may give or ask something new.
    private(set) var version = 0

    private let session: Session
    private let rows: Rows
    private let media: MediaCache
    private var profiles: [String: Profile] { didSet { version += 1 } }
    private var shown: Set<String> = []  // On this connection.
    private var wanted: [String: (id: String, seq: Int)] = [:]  // With a record that names each user, or with 0.
    private var expected: Set<String> = []  // New senders, whose profiles the node is about to push.
    private var pushed: [String: Profile] = [:]  // They are stored only when they are shown.

    init(_ session: Session, _ rows: Rows, _ media: MediaCache) {
        (self.session, self.rows, self.media) = (session, rows, media)
        profiles = rows.load(Key.cachedProfile)
    }

    var isStale: Bool { !wanted.isEmpty }

    /// The names of the stored profiles that nothing has shown on this connection.
    var unconfirmed: [String] { profiles.keys.filter { !shown.contains($0) } }

    /// Takes the response to a request for these stored profiles.
    func confirm(_ names: [String], _ found: [Profile]) {
        for name in names where profiles[name] != nil && !shown.contains(name) {
            if let profile = found.first(where: { $0.name == name }) { put(profile) } else { forget(name) }
        }
    }

    /// Returns the known profiles of the users whom `records` of a conversation name, and of these `members`.
    func show(_ id: String, _ records: [Message], _ members: [String]) -> [String: Profile] {
        let named = places(records, members)
        want(id, named)
        let known: [String: Profile] = named.reduce(into: [:]) { $0[$1.name] = profiles[$1.name] }
        return known.mapValues { session.links.sign($0) }
    }

    func avatar(of userId: String) -> String? { profiles.values.first { $0.userId == userId }?.avatarUrl }

    /// Takes all others out of the store, because the device would not learn of their erasure.
    func keepOnly(_ names: Set<String>) {
        for (name, profile) in profiles where !names.contains(name) {
            forget(name)
            if shown.remove(name) != nil && wanted.removeValue(forKey: name) == nil { takePushed(profile) }
        }
    }

    func forgetClosed(_ userIds: [String]) {
        pushed = pushed.filter { !userIds.contains($1.userId) }
        for (name, profile) in profiles where userIds.contains(profile.userId) { forget(name) }
    }

    func doubt(_ id: String, _ records: [Message], _ members: [String]) {
        let named = places(records, members)
        for (name, _) in named { pushed[name] = nil }
        want(id, named.filter { profiles[$0.name] != nil })
    }

    func clear() { (profiles, shown, expected, pushed) = ([:], [], [], [:]) }

    func receive(_ frame: ServerFrame) {
        if frame.session != nil || frame.presenceForgotten != nil {
            (shown, expected, pushed, version) = ([], [], [:], version + 1)
        }
        if let name = frame.message?.sender, session.compact == true, !shown.contains(name), pushed[name] == nil {
            expected.insert(name)
        }
        if let page = frame.people, frame.id == nil { for profile in page.people { takePushed(profile) } }
        for profile in frame.watched?.people ?? [] { takePushed(profile) }
        if let profile = frame.profile, profiles[profile.name] != nil { put(profile) }
    }

    func refresh() async throws {
        if !expected.isDisjoint(with: wanted.keys) {
            expected.subtract(wanted.keys)
            try await delay(Limits.profilePatience)
        }
        if wanted.isEmpty { return prune() }
        let names = Array(wanted.keys.prefix(session.offers("apps") ? Limits.profilesPerRequest : 1))
        take(try await ask(names))
        for name in names {
            if let (id, seq) = wanted[name], session.offers("apps") { take(try await readPage(id, seq)) }
            if wanted.removeValue(forKey: name) != nil { forget(name) }
        }
        prune()
    }

    private func takePushed(_ profile: Profile) {
        expected.remove(profile.name)
        wanted[profile.name] = nil
        if shown.contains(profile.name) { return put(profile) }
        if profiles[profile.name] != nil { put(profile) }
        if pushed.count >= Limits.maxCachedProfiles { pushed = [:] }
        pushed[profile.name] = profile
    }

    private func prune() {
        for name in profiles.keys where profiles.count > Limits.maxCachedProfiles && !shown.contains(name) {
            forget(name)
        }
    }

    private func ask(_ names: [String]) async throws -> [Profile]? {
        if session.offers("apps") { return try await session.ask("people", ["names": names])?.people?.people }
        return try await session.ask("profile", ["name": names.first])?.profile.map { [$0] }
    }

    /// A confined user gets most profiles only with a page that names them.
    private func readPage(_ id: String, _ seq: Int) async throws -> [Profile]? {
        let fields: JSON = ["with": ["people"], "limit": Limits.cachedPage]
        if seq == 0 { return try await session.ask("members", fields.with(["room": id]))?.members?.people }
        return try await session.history(id, fields.with(["from": seq, "shared": true]))?.people
    }

    private func places(_ records: [Message], _ members: [String]) -> [(name: String, seq: Int)] {
        let named: [(String, Int)] = records.flatMap { x in x.names.map { ($0, x.seq) } }
        return named + members.map { ($0, 0) }
    }

    private func want(_ id: String, _ places: [(name: String, seq: Int)]) {
        for (name, seq) in places where shown.insert(name).inserted && isUserName(name) {
            if let profile = pushed.removeValue(forKey: name) { put(profile) } else { wanted[name] = (id, seq) }
            session.changed.fire()
        }
    }

    private func take(_ found: [Profile]?) {
        for profile in found ?? [] where wanted.removeValue(forKey: profile.name) != nil { put(profile) }
    }

    private func put(_ profile: Profile) {
        profiles[profile.name] = profile
        media.noteChange(profile.userId)
        rows.put(Key.cachedProfile + profile.name, profile)
    }

    private func forget(_ name: String) {
        if let profile = profiles.removeValue(forKey: name) { media.noteChange(profile.userId) }
        rows.delete(Key.cachedProfile + name)
    }
}
