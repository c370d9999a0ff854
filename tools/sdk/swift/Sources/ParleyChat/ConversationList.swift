/// A row of the user's list, with the names that a screen shows.
public struct ListRow: Hashable, Identifiable, Sendable {
    public let conversation: Conversation
    /// The title of a room, or the display name of the other user.
    public let title: String
    /// The profiles of that user, and of those whom the last message names.
    public let people: [String: Profile]

    /// The id of the conversation.
    public var id: String { conversation.conversation }
}

extension Conversation {
    var partner: String? { kind == .direct ? title : nil }

    fileprivate func withLast(_ message: Message?) -> Self {
        guard let message, !message.isNeverShown else { return self }
        if let revision = message.revision, let last, last.revision == nil {
            return with(["last": last.revised(revision)])
        }
        return message.seq > last?.seq ?? 0 ? with(["last": message]) : self
    }

    /// Writing counts as reading.
    fileprivate func written(_ seq: Int) -> Self { with(["head": seq, "read": seq, "unread": 0, "mentions": 0]) }
}

/// The user's conversations. The node pushes no row for a new message, so they are counted here.
@ChatActor
final class ConversationList: Live {
    private let session: Session
    private let stored: Rows
    private weak var cache: Cache?
    private let outbox: Outbox
    private var rows: [String: Conversation]
    /// The last result of `items`, because most frames change nothing of it.
    private var shown: (items: [ListRow], people: Int, marks: [String: Int], ahead: [String: Conversation])?
    private var doubted: [String: Int] = [:]  // The rows to ask for, with their lowest heads.
    private let changes = Doubt()

    init(_ session: Session, _ cache: Cache, _ outbox: Outbox) {
        (self.session, self.stored, self.outbox) = (session, cache.rows, outbox)
        rows = stored.load(Key.cachedRow)
        self.cache = cache
    }

    /// The rows have all changes up to here. It is empty if the node gave none, and nil before the first list.
    private var cursor: String? { stored.get(Key.cachedList) }

    var hasCursor: Bool { cursor?.isEmpty == false }
    var isKnown: Bool { cursor != nil }
    var isCurrent: Bool { !changes.isRaised }
    var isStale: Bool { changes.isRaised || !doubted.isEmpty }

    subscript(id: String) -> Conversation? { rows[id] }

    /// Returns the rows as they will be once the node has the read `marks` and the `pending` messages.
    func items(_ marks: [String: Int], _ pending: [String: Entry]) -> [ListRow] {
        let ahead = pending.compactMapValues { foreseen($0) }
        let people = cache?.people.version ?? 0
        if let shown, shown.people == people, shown.marks == marks, shown.ahead == ahead { return shown.items }
        expire()
        let listed = rows.merging(ahead) { $1 }.filter { !$1.hidden }
        let ranked = listed.map { (rank: ($1.pinned ? 1 : 0, $1.active, $0), row: $1) }
        let items = ranked.sorted { $0.rank > $1.rank }.map { _, row in
            named(marks[row.conversation].map { read(row, upTo: $0).with(["unread_from": nil]) } ?? row)
        }
        shown = (items, people, marks, ahead)
        return items
    }

    func expire() {
        for row in rows.values where session.hasPassed(row.last?.expiry) {
            put(row.with(["last": row.last?.erased(expired: true)]))
            if row.unread > 0 { doubt(row.conversation, 0) }
        }
    }

    /// The cache has own messages, and knows the message before a revision.
    func takeLast(_ id: String, _ tail: Timeline) {
        if let row = rows[id], tail.head >= row.last?.seq ?? 0, let last = tail.records.last {
            put(row.with(["last": last]))
        }
    }

    func clear() { (rows, doubted, shown) = ([:], [:], nil) }

    func receive(_ frame: ServerFrame) {
        if frame.session != nil || frame.hidden != nil { changes.raise() }
        if let hidden = frame.hidden, let row = rows[hidden.conversation], let last = row.last {
            if hidden.seqs.contains(last.revision?.target ?? last.seq) { put(row.with(["last": nil])) }
        }
        if let row = frame.conversation {
            update(row)
            // An announcement may count too few mentions.
            if row.next != nil && row.unread > 0 { doubt(row.conversation, 0) }
        }
        if let message = frame.message { count(message) }
        if let sent = frame.sent, sent.seq > 0 { count(sent) }
    }

    func refresh() async throws {
        if changes.isRaised { return try await changes.settle { try await readChanges() } }
        for id in doubted.keys.shuffled() {  // A row that keeps failing holds back no other.
            if rows[id]?.unreadFrom != nil {  // Any `read` clears the mark "unread", so the changes bring this row.
                doubted[id] = nil
                changes.raise()
            } else if try await session.ask("read", ["conversation": id, "seq": 0]) == nil {  // With 0 it only asks.
                doubted[id] = nil
            }
        }
        if !doubted.isEmpty { try await delay(Limits.refreshPause) }
    }

    private func foreseen(_ entry: Entry) -> Conversation? {
        guard let row = rows[entry.conversation] ?? newChat(entry) else { return nil }
        let draft = entry.draft(session.me.user, session.ownId)
        return row.with(["last": draft, "active": max(row.active, draft.time), "hidden": false])
    }

    private func newChat(_ entry: Entry) -> Conversation? {
        let to: String? = entry.unsent.fields.field("to")
        guard let to, to.hasPrefix("@") else { return nil }
        let title = to.dropFirst().lowercased()
        return Conversation(json: ["conversation": entry.conversation, "kind": "direct", "title": title])
    }

    private func named(_ row: Conversation) -> ListRow {
        let (records, partners) = ([row.last].compactMap { $0 }, [row.partner].compactMap { $0 })
        let people = cache?.people.show(row.conversation, records, partners) ?? [:]
        return ListRow(
            conversation: row, title: row.partner.flatMap { people[$0]?.shownName } ?? row.title, people: people)
    }

    /// Reads all pages if the node cannot tell the changes.
    private func readChanges() async throws {
        let since = hasCursor && session.offers("changes") ? cursor : nil
        var unlisted = since == nil ? Set(rows.keys) : []
        let first = try await readPage(session.offers("changes") ? ["with_cursor": true, "changed_since": since] : [:])
        var page = first
        while true {
            unlisted.subtract(page.conversations.map { $0.conversation })
            guard let next = page.next else { break }
            page = try await readPage(["page": next])
        }
        for id in unlisted { remove(id) }
        stored.put(Key.cachedList, first.cursor ?? "")
        if first.moreChanges == true { changes.raise() }
    }

    private func readPage(_ fields: JSON) async throws -> ConversationsPage {
        let answer = try await session.request("conversations", fields.with(["which": "all", "limit": Limits.page]))
        let page = ConversationsRequest.answer(in: answer)
        if page.tooOld == true { cache?.drop() }
        for id in page.removed ?? [] { remove(id) }
        for row in page.conversations { update(row) }
        return page
    }

    private func put(_ row: Conversation) {
        if rows.updateValue(row, forKey: row.conversation) == row { return }
        shown = nil
        stored.put(Key.cachedRow + row.conversation, row.lastSeq > 0 ? row.with(["last": nil]) : row)
    }

    private func remove(_ id: String) {
        (rows[id], shown) = (nil, nil)
        stored.delete(Key.cachedRow + id)
        cache?.remove(id)
    }

    /// Counts each seq that the cache lacks as a message.
    private func read(_ row: Conversation, upTo seq: Int) -> Conversation {
        guard seq > row.read, let tail = cache?.of(row.conversation).tail else { return row }
        let unknown = max(0, tail.from - 1 - seq) + max(0, row.head - max(seq, tail.head))
        let left = min(row.unread, unknown + tail.shown().filter { $0.seq > seq && $0.content != nil }.count)
        return row.with(["read": min(seq, row.head), "unread": left, "mentions": min(row.mentions, left)])
    }

    private func doubt(_ id: String, _ head: Int) { doubted[id] = max(doubted[id] ?? 0, head) }

    private func update(_ row: Conversation) {
        let id = row.conversation
        let known = rows[id]
        let isIntact = row.revised != true && row.trimmed != true
        let last = known?.last.flatMap { isIntact || $0.seq > row.head ? $0 : nil }
        if let known, row.head < known.head, row.lastSeq == 0 {  // Messages have overtaken the row.
            put(read(known, upTo: row.read).with(["last": last]))
            doubt(id, 0)
        } else {
            put(row.with(["last": last, "revised": nil]).withLast(row.last))
            if row.head >= doubted[id] ?? 0 || row.lastSeq > 0 { doubted[id] = nil }
        }
        cache?.note(row, known)
    }

    private func count(_ sent: Sent) {
        let (id, seq) = (sent.conversation, sent.seq)
        guard let row = rows[id], seq == row.head + 1 else { return doubt(id, seq) }
        // Only the node's row can tell whether a record that may be apart counts as reading.
        let isRead = outbox.writesToTimeline(id)
        put((isRead ? row.written(seq) : row).with(["head": seq, "active": sent.time]))
        if !isRead || row.hidden || row.unreadFrom != nil { doubt(id, seq) }
    }

    private func count(_ message: Message) {
        let (id, seq) = (message.conversation, message.seq)
        if message.aside != nil && rows[id] == nil { return }
        guard var row = rows[id]?.withLast(message) else { return doubt(id, seq) }
        if seq > row.head + 1 {
            doubt(id, seq)
        } else if message.aside != nil {
            row = row.with(["head": max(row.head, seq)])
        } else if seq > row.head {
            row = row.with(["head": seq, "active": message.time])
            if message.apart == true {
                if row.hidden { doubt(id, seq) }
            } else if message.content == nil && message.revision == nil {
                doubt(id, seq)
            } else if message.sender == session.me.user {
                if message.keepsUnread == true { doubt(id, seq) } else { row = row.written(seq) }
            } else if let content = message.content {
                if seq > row.read { row = row.with(["unread": row.unread + 1]) }
                // The user's settings decide on these.
                if row.hidden || content.mentions != nil || content.mentionAll == true { doubt(id, seq) }
            } else if row.unread > 0 && message.revision?.reaction == nil {
                doubt(id, seq)  // It may change mentions, or erase a message.
            }
        }
        put(row)
    }
}
