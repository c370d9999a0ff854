/// Both fields are nil until the node has answered.
public struct WatchState: Hashable, Sendable {
    /// The node's latest response, with the numbers of viewers and members. It stays while there is no connection.
    public let watching: Watching?
    /// The reason why the node has refused or ended the watch.
    public let error: ParleyError?

    public init(watching: Watching? = nil, error: ParleyError? = nil) {
        (self.watching, self.error) = (watching, error)
    }
}

/// Keeps the watches of rooms, and passes their records to the cache (docs/build/clients.md, "Watched rooms").
@ChatActor
final class WatchedRooms: Live {
    private let session: Session
    private weak var cache: Cache?
    private var watches: [String: (users: Int, state: WatchState)] = [:]
    private var due: Set<String> = []  // The node does not know yet whether these are watched.

    init(_ session: Session, _ cache: Cache) {
        self.session = session
        self.cache = cache
    }

    var isStale: Bool { !due.isEmpty }

    subscript(id: String) -> WatchState { watches[id]?.state ?? WatchState() }

    func isOnlyWatched(_ id: String) -> Bool { self[id].watching?.member == false }

    /// Returns nil unless the user is a watcher and no member.
    func permissions(in id: String) -> [String]? { isOnlyWatched(id) ? self[id].watching?.can : nil }

    func begin(_ id: String) {
        if watches[id] == nil || self[id].error != nil { due.insert(id) }
        watches[id, default: (0, WatchState())].users += 1
        session.changed.fire()
    }

    func end(_ id: String) {
        watches[id]?.users -= 1
        guard watches[id]?.users == 0 else { return }
        stop(id, nil)
        watches[id] = nil
        due.insert(id)
        session.changed.fire()
    }

    func receive(_ frame: ServerFrame) {
        if frame.session != nil { due = Set(watches.keys) }
        // The user has joined.
        if let x = frame.conversation, x.next != nil, self[x.conversation].error != nil { due.insert(x.conversation) }
        if let x = frame.watching { accept(x) }
        if let x = frame.watched, let watching = self[x.conversation].watching, !watching.member {
            cache?.of(x.conversation).receiveWatched(x.messages, after: watching.head)
            update(x.conversation, "head", max(watching.head, x.messages.last?.seq ?? 0))
        }
        if let x = frame.watchGap, let watching = self[x.conversation].watching {
            accept(watching.with(["head": max(watching.head, x.to)]))
        }
        if let x = frame.viewers { update(x.conversation, "viewers", x.count) }
        if let x = frame.memberChanges { update(x.conversation, "members", x.total) }
        if let x = frame.watchEnded { stop(x.conversation, ParleyError(.refused, x.error.code, x.error.text)) }
    }

    /// Ended watches go first, because a connection has a limited number.
    func refresh() async throws {
        guard let id = due.first(where: { watches[$0] == nil }) ?? due.randomElement() else { return }
        due.remove(id)
        guard session.offers("channels") else {
            return stop(id, ParleyError(.refused, .unsupported, "the node cannot watch rooms"))
        }
        do {
            try await session.request(watches[id] == nil ? "unwatch" : "watch", ["conversation": id])
        } catch let error as ParleyError where error.isFinalRefusal {
            stop(id, error)
        } catch {
            due.insert(id)
            throw error
        }
    }

    /// The watch goes on behind its `head`, so history must bring what lies before that.
    private func accept(_ watching: Watching) {
        let id = watching.conversation
        let wasOnlyWatched = isOnlyWatched(id)
        watches[id]?.state = WatchState(watching: watching)
        guard isOnlyWatched(id), let room = cache?.of(id) else { return }
        room.watchedAfter = nil
        room.reach(watching.head)
        if !wasOnlyWatched { room.beginWatch() }
    }

    private func update(_ id: String, _ field: String, _ value: Int) {
        guard var watching = self[id].watching else { return }
        watching.json[field] = .int(value)
        watches[id]?.state = WatchState(watching: watching)
    }

    /// A non-member forgets the messages, because nothing would tell of their recall any more.
    private func stop(_ id: String, _ error: ParleyError?) {
        if isOnlyWatched(id), let cache {
            if cache.list[id] == nil { cache.remove(id) } else { cache.of(id).reset() }
        }
        watches[id]?.state = WatchState(error: error)
    }
}
