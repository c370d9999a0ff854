/// The part of the outbox that passes all else: the highest read mark of each conversation.
@ChatActor
final class ReadMarks: Live {
    private(set) var waiting: [String: Int]
    private let session: Session
    private let rows: Rows
    private var outcomes: [String: Promise<Void>] = [:]

    init(_ session: Session, _ rows: Rows) {
        (self.session, self.rows) = (session, rows)
        waiting = rows.load(Key.read)
    }

    var isStale: Bool { !waiting.isEmpty }

    /// The mark is durable after the next commit.
    func add(_ id: String, _ seq: Int) -> Outcome<Void> {
        let (highest, promise) = (max(waiting[id] ?? 0, seq), outcomes[id] ?? Promise())
        (waiting[id], outcomes[id]) = (highest, promise)
        rows.put(Key.read + id, highest)
        session.changed.fire()
        return Outcome(wait: { try await promise.value() })
    }

    func abandon(_ error: ParleyError) {
        for outcome in outcomes.values { outcome.fail(error) }
    }

    /// After a restore a seq may be that of a message which the user has not seen.
    func receive(_ frame: ServerFrame) {
        guard session.isReset(frame) else { return }
        abandon(ParleyError(.refused, .cancelled, "the node was restored from a backup"))
        for id in waiting.keys { remove(id) }
    }

    /// Takes any mark, so that one that keeps failing holds back no other.
    func refresh() async throws {
        guard let (id, seq) = waiting.randomElement() else { return }
        do {
            try await session.request("read", ["conversation": id, "seq": seq, "compact": session.compact])
        } catch let error as ParleyError where error.isFinalRefusal {
            outcomes.removeValue(forKey: id)?.fail(error)
        }
        if waiting[id] == seq { remove(id) }
    }

    private func remove(_ id: String) {
        waiting[id] = nil
        rows.delete(Key.read + id)
        outcomes.removeValue(forKey: id)?.succeed(())
    }
}
