extension ServerFrame {
    /// Tells whether the members of a conversation, or what they may do, must be read again.
    func mayChangeMembers(of id: String?) -> Bool {
        if let can { return can.conversation == nil || can.conversation == id }
        if let event = message?.event { return event.target == nil && event.conversation == id }
        if let room = watching?.conversation ?? watchEnded?.conversation { return room == id }
        if let change { return change.room == id }
        if let conversation { return conversation.next != nil && conversation.conversation == id }
        return session != nil || conversations?.tooOld == true
    }
}

/// The user's permissions in a conversation, or without one the user's rights (docs/build/clients.md).
@ChatActor
final class Permissions: Live {
    private let session: Session
    private let rows: Rows
    private let id: String?
    private let doubt = Doubt()

    init(_ session: Session, _ rows: Rows, _ id: String?) { (self.session, self.rows, self.id) = (session, rows, id) }

    private var key: String { Key.cachedCan + (id ?? "") }
    var can: [String]? { rows.get(key) }
    var isStale: Bool { doubt.isRaised }

    /// Asks again also after a push with a list, which an earlier answer could overwrite.
    func receive(_ frame: ServerFrame) {
        if frame.mayChangeMembers(of: id) { doubt.raise() }
    }

    func refresh() async throws {
        try await doubt.settle { rows.put(key, try await ask() ?? []) }
    }

    private func ask() async throws -> [String]? {
        guard let id else { return try await session.ask("profile", ["name": session.me.user])?.profile?.can }
        do {
            return try await session.request("members", ["room": id, "limit": 1]).members?.permissions
        } catch let error as ParleyError where error.isFinalRefusal {
            return error.code == .forbidden ? try await session.ask("get_room", ["room": id])?.room?.can : nil
        }
    }
}
