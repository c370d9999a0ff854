/// The user's conversations, as the node states them (docs/build/protocol.md, "Row updates").
///
/// It applies the record after a row's head. If that is not enough, it asks for the changes since its cursor.
@ChatActor
final class ConversationList: Live {
    private(set) var all: [String: Conversation] { didSet { version += 1 } }
    /// Rises with each change of a row.
    private(set) var version = 0
    /// The last own message of each conversation that the node has stored and the row does not have yet.
    private(set) var answered: [String: Entry] = [:]
    /// The list has caught up on this connection.
    private(set) var isCurrent = false

    private let session: Session
    private let stored: Rows
    private weak var cache: Cache?
    private let changes = Doubt()

    init(_ session: Session, _ cache: Cache) {
        (self.session, self.stored) = (session, cache.rows)
        all = stored.load(Key.cachedRow, as: Conversation.self).mapValues { $0.showing($0.last) }
        self.cache = cache
    }

    /// The rows have all changes up to here. It is empty if the node gave none, and nil before the first list.
    private var cursor: String? { stored.get(Key.cachedList) }

    /// A cache that was filled without `exact_list` lacks previews and own reactions, so its cursor does not count.
    var hasCursor: Bool { cursor?.isEmpty == false && (stored.get(Key.cachedIsExact) ?? false) == session.isExact }
    var isKnown: Bool { cursor != nil }
    var isStale: Bool { changes.isRaised }

    subscript(id: String) -> Conversation? { all[id] }

    func doubt() { changes.raise() }

    /// A new direct chat gets a provisional row, because the chat may close before the node's row arrives.
    func receiveAnswered(_ entry: Entry, _ sent: Sent) {
        let known = all[entry.conversation]
        guard entry.unsent.request == "send", sent.seq > known?.head ?? 0 else { return }
        answered[entry.conversation] = entry
        if known != nil || sent.repeated == true { return }  // The chat may have been deleted since the first answer.
        guard let row = Conversation.newChat(entry) else { return }
        put(row.with(["head": sent.seq - 1, "active": sent.time]).showing(entry.draft(session.me.user, session.ownId)))
        doubt()
    }

    /// A node that lacks `exact_list` names only the last record, so the cache supplies the message before it.
    func takePreview(_ x: CachedConversation) {
        guard let row = all[x.id], session.online != nil, !session.isExact, !x.reader.isBehind, !x.reader.isStale,
            let last = x.tail.shown().last(where: { $0.content != nil })
        else { return }
        if last.seq < row.firstSeq || last.seq >= row.head || x.tail.head < row.head { return }
        if last.seq > row.last?.seq ?? 0 { put(row.showing(last)) }
    }

    func expire() {
        answered = answered.filter { !session.hasPassed($1.sent?.expires) }
        for row in all.values where session.hasPassed(row.last?.expiry) {
            put(row.showing(nil))
            if !session.isExact { doubt() }
        }
    }

    func clear() { (all, answered) = ([:], [:]) }

    func receive(_ frame: ServerFrame) {
        if frame.session != nil { isCurrent = false }
        if frame.session != nil || !session.isExact && needsRowUpdate(frame) { doubt() }
        if let page = frame.conversations, frame.id == nil { take(page) }
        if let row = frame.conversation, frame.id != nil { takeSettings(row) }
        if let x = frame.counts { takeCounts(x) }
        if let x = frame.message { advance(x.conversation, [x], head: x.seq) }
        // The node does not push this device's own records.
        if let x = frame.history, cache?.watchedRooms.isOnlyWatched(x.conversation) != true {
            // The message may have been deleted since the first answer.
            if answered[x.conversation]?.sent?.seq ?? 0 < x.first { answered[x.conversation] = nil }
            advance(x.conversation, x.messages, head: x.head)
        }
        if let x = frame.hidden, let row = all[x.conversation], let last = row.last, x.seqs.contains(last.seq) {
            put(row.showing(nil))
        }
    }

    func refresh() async throws {
        try await changes.settle { while try await readChanges() {} }
        isCurrent = true
        cache?.hasLostNames = true
        session.changed.fire()
        if changes.isRaised { try await delay(Limits.refreshPause) }
    }

    /// Tells whether a node with `exact_list` might push a row after this frame.
    private func needsRowUpdate(_ frame: ServerFrame) -> Bool {
        guard let x = frame.message else {
            return frame.conversation != nil || frame.hidden != nil || frame.sent != nil
        }
        return x.content == nil || x.sender == session.me.user || all[x.conversation]?.hidden == true
    }

    /// Reads all pages if the node cannot tell the changes. Returns whether further changes follow.
    private func readChanges() async throws -> Bool {
        let since = hasCursor && session.offers("changes") ? cursor : nil
        var unlisted = since == nil ? Set(all.keys) : []
        let first = try await readPage(session.offers("changes") ? ["with_cursor": true, "changed_since": since] : [:])
        var page = first
        while true {
            unlisted.subtract(page.conversations.map { $0.conversation })
            guard let next = page.next else { break }
            page = try await readPage(["page": next])
        }
        for id in unlisted { remove(id) }
        stored.put(Key.cachedList, first.cursor ?? "")
        stored.put(Key.cachedIsExact, session.isExact)
        return first.moreChanges == true
    }

    private func readPage(_ fields: JSON) async throws -> ConversationsPage {
        let previews = session.isExact ? true : nil
        let asked = fields.with([
            "which": "all", "limit": Limits.page, "previews": previews, "compact": session.compact,
        ])
        let page = ConversationsRequest.answer(in: try await session.request("conversations", asked))
        if page.tooOld == true { cache?.drop() }
        take(page)
        return page
    }

    private func take(_ page: ConversationsPage) {
        for id in page.removed ?? [] { remove(id) }
        for row in page.conversations {
            let known = all[row.conversation]
            if let known, row.head < known.head, row.lastSeq == 0 {
                takeSettings(row)  // Messages have overtaken the row.
                doubt()
            } else {
                put(row.with(["preview": nil, "revised": nil, "revised_seqs": nil]).showing(preview(of: row, known)))
            }
            cache?.note(row, known)
        }
    }

    private func preview(of row: Conversation, _ known: Conversation?) -> Message? {
        if session.isExact { return row.preview }
        guard let last = row.last else { return nil }
        return last.content != nil && last.apart != true ? last : known?.revised(by: last).last
    }

    /// Takes what the user has changed. The exact counts follow in a row update.
    private func takeSettings(_ row: Conversation) {
        guard let known = all[row.conversation], var next = cache?.read(known, upTo: row.read) else { return }
        for key in ["pinned", "hidden", "muted_until", "notify", "unread_from"] { next.json[key] = row.json[key] }
        put(next)
    }

    /// The counts hold only for their head. A later own message has left nothing to count.
    private func takeCounts(_ x: ReadCounts) {
        guard let known = all[x.conversation]?.with(["unread_from": x.unreadFrom]) else { return doubt() }
        if known.head == x.head {
            return put(known.with(["read": x.read, "unread": x.unread ?? 0, "mentions": x.mentions ?? 0]))
        }
        put(cache?.read(known, upTo: x.read) ?? known)
        if known.head < x.head || known.unread > 0 { doubt() }
    }

    /// Applies records of a conversation that is known to reach `head`.
    private func advance(_ id: String, _ records: [Message], head: Int) {
        guard var row = all[id] else { return doubt() }
        for x in records {
            let before = row.revised(by: x)
            row = x.seq == before.head + 1 && before.lastSeq == 0 ? before.followed(by: x, session.me.user) : before
            if row.mentions > before.mentions { doubt() }  // The user's settings and blocks decide whether it counts.
        }
        put(row)
        if head > row.head { doubt() }
    }

    private func put(_ row: Conversation) {
        if row.head >= answered[row.conversation]?.sent?.seq ?? 0 { answered[row.conversation] = nil }
        if all[row.conversation] == row { return }
        all[row.conversation] = row
        stored.put(Key.cachedRow + row.conversation, row)
        cache?.media.noteChange(row.conversation)
    }

    private func remove(_ id: String) {
        (all[id], answered[id]) = (nil, nil)
        stored.delete(Key.cachedRow + id)
        cache?.remove(id)
    }
}
