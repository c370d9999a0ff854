/// Follows who is online, and repeats the watches on each connection (docs/build/clients.md, V8).
@ChatActor
final class Presences: Live {
    private(set) var all: [String: Presence] = [:]

    private let session: Session
    private var watched: Set<String> = []
    private var due: Set<String> = []  // The node does not know yet whether these are watched.
    private var mustTellAway = false

    init(_ session: Session) { self.session = session }

    var isStale: Bool { mustTellAway || !due.isEmpty }

    func watch(_ names: [String]) {
        for name in names where watched.insert(name).inserted { due.insert(name) }
        session.changed.fire()
    }

    func unwatch(_ names: [String]) {
        for name in names where watched.remove(name) != nil {
            due.insert(name)
            all[name] = nil
        }
        session.changed.fire()
    }

    func receive(_ frame: ServerFrame) {
        if frame.session != nil || frame.presenceForgotten != nil {
            (all, due, mustTellAway) = ([:], watched, frame.session == nil && session.isAway)
        }
        if let x = frame.presence { all[x.name] = x }
        for x in frame.presences?.presences ?? [] where watched.contains(x.name) { all[x.name] = x }
    }

    func refresh() async throws {
        if mustTellAway {
            mustTellAway = false
            return await session.tellPresence()
        }
        // Ended watches go first, because a connection has a limited number.
        let ended = due.subtracting(watched)
        let names = Array((ended.isEmpty ? due : ended).prefix(Limits.profilesPerRequest))
        due.subtract(names)
        do {
            try await ask(names, ended.isEmpty ? .watch : .unwatch)
        } catch {
            due.formUnion(names)
            throw error
        }
    }

    /// The node refuses a whole request for one bad name.
    private func ask(_ names: [String], _ wish: PresenceWish) async throws {
        guard try await session.ask("ask_presence", ["names": names, "wish": wish]) == nil, names.count > 1 else {
            return
        }
        for name in names { try await ask([name], wish) }
    }
}
