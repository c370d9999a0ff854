/// The cursors of the furthest other member, and a setting of the room.
struct Marks: Codable {
    var delivered = 0
    var read = 0
    var threadsApart = false

    func raised(_ delivered: Int, _ read: Int) -> Self {
        Marks(delivered: max(self.delivered, delivered), read: max(self.read, read), threadsApart: threadsApart)
    }

    func receipt(of seq: Int) -> ReceiptState? {
        if seq == 0 { nil } else if seq <= read { .read } else if seq <= delivered { .delivered } else { .sent }
    }
}

extension Rows {
    func marks(of id: String) -> Marks { get(Key.cachedMembers + id) ?? Marks() }
}

/// Follows the receipts and the typing of a conversation's other members.
@ChatActor
final class Members: Live {
    private let session: Session
    private let rows: Rows
    private let id: String
    private let doubt = Doubt()
    private var names: [String: String] = [:]  // By the users' ids.
    private var cursors: [String: Marks] = [:]  // The same. A push may be newer than a page.
    private var typingUntil: [String: Int] = [:]

    init(_ session: Session, _ rows: Rows, _ id: String) { (self.session, self.rows, self.id) = (session, rows, id) }

    private(set) var marks: Marks {
        get { rows.marks(of: id) }
        set { rows.put(Key.cachedMembers + id, newValue) }
    }

    var isStale: Bool { doubt.isRaised }

    func typing() -> [String] {
        typingUntil = typingUntil.filter { $0.value > steadyTime() }
        return typingUntil.keys.compactMap { names[$0] }.sorted()
    }

    func receive(_ frame: ServerFrame) {
        if frame.mayChangeMembers(of: id) { doubt.raise() }
        if let x = frame.receipt, x.conversation == id { raise(x.userId, x.delivered, x.read) }
        if let x = frame.typing, x.conversation == id, x.userId != session.ownId {
            typingUntil[x.userId] = steadyTime() + Limits.typingLasts
            if let name = x.name { names[x.userId] = name }
        }
        if let x = (frame.message ?? frame.live)?.content, x.conversation == id {
            typingUntil[x.senderId] = nil
            // Writing counts as reading.
            if x.apart != true && x.keepsUnread != true && names[x.senderId] != nil { raise(x.senderId, x.seq, x.seq) }
        }
    }

    func refresh() async throws {
        try await doubt.settle {
            let page = try await session.ask("members", ["room": id, "limit": Limits.maxMembersWithReceipts])?.members
            names = [:]
            if let page {  // The furthest reader may have left.
                cursors = cursors.filter { id, _ in page.members.contains { $0.userId == id } }
                marks = Marks(threadsApart: marks.threadsApart)
            }
            for member in page?.members ?? [] {
                names[member.userId] = member.name
                raise(member.userId, member.delivered, member.read)
            }
            if session.offers("additions") && (page == nil || page?.type != nil) {
                let room = try await session.ask("get_room", ["room": id])?.room
                marks.threadsApart = room?.threadsApart == true
            }
        }
    }

    private func raise(_ user: String, _ delivered: Int, _ read: Int) {
        if user == session.ownId { return }
        let furthest = (cursors[user] ?? Marks()).raised(delivered, read)
        cursors[user] = furthest
        marks = marks.raised(furthest.delivered, furthest.read)
    }
}
