private let beyondAllEpochs = 1 << 53 - 1
private let contentFields = [
    "text", "file", "location", "kind", "body", "attachments", "data", "summary", "push", "poll",
]

/// Tells whether a request shows the node what the user writes for a conversation.
func hasPlainContent(_ request: String, _ fields: JSON) -> Bool {
    switch request {
    case "change_contact": fields["change"] == "request" && !String(json: fields["text"]).isEmpty
    case "vote", "signal", "schedule": true
    case "send", "revise", "grow", "search", "annotate": contentFields.contains { fields[$0] != .null }
    default: false
    }
}

/// Lets no plain content leave for a sealed conversation (docs/build/clients.md, S13).
@ChatActor
final class SealedConversations: Listener {
    private let session: Session
    private let rows: Rows
    private var seen: Set<String>
    private var plain: Set<String> = []  // The node has called these not sealed on this connection.

    init(_ session: Session, _ rows: Rows) {
        (self.session, self.rows) = (session, rows)
        seen = Set(rows.load(Key.sealed, as: Bool.self).keys)
    }

    func contains(_ id: String) -> Bool { seen.contains(id) }

    func needsAsking(_ id: String) -> Bool { !plain.contains(id) && !contains(id) && session.offers("sealing") }

    /// Learns whether a conversation is sealed. It asks the node once for each connection.
    func check(_ connection: Connection, _ id: String) async throws {
        guard needsAsking(id) else { return }
        do {
            let log = try await connection.request("key_log", ["conversation": id, "after": beyondAllEpochs]).keyLog
            if log?.epoch ?? 0 != 0 { add(id) } else { plain.insert(id) }
        } catch let error as ParleyError where error.isFinalRefusal {
            // A service may never ask. Other refusals end when the user joins, or the chat begins.
            if error.code == .forbidden { plain.insert(id) }
        }
    }

    /// Sends a request, unless it has plain content for a conversation that is known to be sealed.
    func send(_ connection: Connection, _ name: String, _ fields: JSON, plainFor id: String?) async throws
        -> ServerFrame
    {
        if let id, contains(id) { throw ParleyError.sealedOnly }
        do {
            return try await connection.request(name, fields)
        } catch let error as ParleyError where error.code == .sealedOnly {
            if let id { add(id) }
            throw error
        }
    }

    /// Sends any request once, on the connection on which it was checked.
    func request(_ name: String, _ fields: JSON) async throws -> ServerFrame {
        let id = addressee(name, fields)
        if let id, contains(id) { throw ParleyError.sealedOnly }
        let connection = try await session.awaitOnline()
        if let id { try await check(connection, id) }
        let answer = try await send(connection, name, fields, plainFor: id)
        if name == "create_room", fields["sealed"] == true, let room = answer.change?.room { add(room) }
        return answer
    }

    func receive(_ frame: ServerFrame) {
        if frame.welcome != nil { plain = [] }
        let listed = frame.conversations?.conversations ?? frame.conversation.map { [$0] }
        for row in listed ?? [] where row.sealed == true { add(row.conversation) }
        let records = frame.history?.messages ?? frame.versions?.messages ?? frame.message.map { [$0] }
        for x in records ?? [] where x.event?.eventKind == .sealed || x.json["sealed"] != .null { add(x.conversation) }
    }

    /// Nothing but a logout takes this back, whatever a node answers later.
    private func add(_ id: String) {
        guard seen.insert(id).inserted else { return }
        rows.put(Key.sealed + id, true)
        session.changed.fire()
    }

    /// Returns the conversation for which a request has plain content, if it has any.
    private func addressee(_ request: String, _ fields: JSON) -> String? {
        guard hasPlainContent(request, fields) else { return nil }
        let contact = request == "change_contact" ? "@" + String(json: fields["name"]).withoutAt : nil
        let to = contact ?? String?(json: fields["to"]) ?? String?(json: fields["conversation"])
        return to.map { conversationId(session.me.user, $0) }
    }
}
