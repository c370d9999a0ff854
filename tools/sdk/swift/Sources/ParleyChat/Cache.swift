/// Keeps the list, the profiles and the ends of all conversations (docs/build/clients.md, "The cache").
@ChatActor
final class Cache: Live {
    let rows: Rows
    let people: People
    private(set) lazy var list = ConversationList(session, self, outbox)

    private let session: Session
    private let outbox: Outbox
    private let maxSize: Int
    private var all: [String: CachedConversation] = [:]
    private var unsaved: [String: CachedConversation] = [:]

    init(_ session: Session, _ rows: Rows, _ outbox: Outbox, maxSize: Int) {
        (self.session, self.rows, self.outbox, self.maxSize) = (session, rows, outbox, maxSize)
        people = People(session, rows)
        for (id, extent) in rows.load(Key.cachedExtent, as: Extent.self) { add(id, extent) }
        rows.beforeCommit = { [weak self] in self?.save() }
        session.onLoggedOut = { [weak self] in self?.drop() }
        outbox.onUnchanged = { [weak self] in self?.all[$0.conversation]?.receiveUnchanged($0) }
    }

    /// Pruning makes room for a while.
    private var isCrowded: Bool { rows.cachedSize > maxSize / 5 * 4 }
    private var tellsChanges: Bool { session.offers("changes") }
    /// Each window refreshes its own conversation.
    private var waiting: [CachedConversation] { all.values.filter { $0.reader.isStale && $0.pagers.isEmpty } }

    var isStale: Bool { list.isCurrent && !waiting.isEmpty }

    func of(_ id: String) -> CachedConversation { all[id] ?? add(id, Extent()) }

    /// Returns the last own message of each conversation that is on its way into the cache.
    func lastPending() -> [String: Entry] {
        let entries = (all.values.flatMap { $0.extent.answered } + outbox.entries)
            .filter { $0.unsent.request == "send" && !$0.isRefused && !$0.isFolded }
        return Dictionary(entries.map { ($0.conversation, $0) }) { $1 }
    }

    func refresh() async throws {
        let next = waiting.min { ($0.reader.failedAt, -$0.extent.active) < ($1.reader.failedAt, -$1.extent.active) }
        guard let x = next else { return }
        if x.extent.isLeft { return x.evict() }
        let rank = all.values.filter { $0.extent.active > x.extent.active }.count
        if x.extent.isNew && (isCrowded || rank >= Limits.preloadedConversations) {
            for other in waiting where other.extent.isNew { other.evict() }
            return
        }
        defer { withExtendedLifetime(x) {} }
        x.reader.failedAt = steadyTime()
        try await x.reader.refresh()
        x.reader.failedAt = 0
    }

    func receive(_ frame: ServerFrame) {
        if session.isReset(frame) { drop() }
        if frame.session != nil {  // Without a cursor nothing tells what was hidden or erased meanwhile.
            for x in all.values where tellsChanges ? !list.hasCursor : !x.pagers.isEmpty { x.invalidate() }
        }
        if let x = frame.message { of(x.conversation).receive(x) }
        if let x = frame.live { all[x.conversation]?.receiveLive(x) }
        if let x = frame.hidden { all[x.conversation]?.hide(x.seqs) }
        if let x = frame.sent { of(x.conversation).reach(x.seq) }
        if let x = frame.change { all[x.room]?.reach(x.seq) }
    }

    /// Gives a pager the records of a conversation, from the message `at` on.
    func watch(_ x: CachedConversation, _ pager: Pager, at: Int?) {
        pager.jump(at)
        x.watch(pager, hasPins: list[x.id]?.partner == nil)
        pager.fill()
        if session.online != nil && !tellsChanges { x.invalidate() }
    }

    /// Takes a row of the node, which replaces `known` in the list.
    func note(_ row: Conversation, _ known: Conversation?) {
        let x = of(row.conversation)
        let hasMoved = x.extent.isLeft != (row.lastSeq > 0) || (known ?? row).firstSeq != row.firstSeq
        x.extent.isLeft = row.lastSeq > 0
        x.extent.active = row.active
        if row.revised == true {  // An account may have been erased.
            people.doubt(x.id, x.tail.records, [known?.partner].compactMap { $0 })
        }
        if row.revised == true || hasMoved { x.invalidate() }
        if row.trimmed == true { x.trim(row.firstSeq) }
        if let next = row.next, next > 0 { x.reach(next - 1) } else { x.reach(row.head) }
        if x.extent.head > 0 { list.takeLast(x.id, x.tail) }
    }

    func remove(_ id: String) {
        if let x = all[id] {
            x.reset()
            x.save()
            unsaved[id] = nil
            if x.pagers.isEmpty { all[id] = nil }
        }
        for prefix in [Key.cachedExtent, Key.cachedCan, Key.cachedMembers] { rows.delete(prefix + id) }
    }

    func drop() {
        list.clear()
        people.clear()
        for id in all.keys { remove(id) }
        rows.clear(Key.cache)
        session.changed.fire()
    }

    /// Writes changes as soon as the store is free.
    func keepSaving() async throws {
        while true {
            try await session.changed.wait { !unsaved.isEmpty || rows.hasChanges }
            try await rows.commit()
        }
    }

    /// The tick also ends typing, growing texts and the wait for a gap.
    func keepExpiring() async throws {
        while true {
            for x in all.values where session.hasPassed(x.extent.expires) { x.changed() }
            list.expire()
            session.changed.fire()
            try await delay(Limits.expiryTick)
        }
    }

    @discardableResult
    private func add(_ id: String, _ extent: Extent) -> CachedConversation {
        let x = CachedConversation(id, extent, session, rows, outbox) { [weak self] x in
            guard let self, all[id] === x else { return }  // A request may outlast the removal.
            unsaved[id] = x
            list.takeLast(id, x.tail)
            self.session.changed.fire()
        }
        all[id] = x
        return x
    }

    private func save() {
        for x in unsaved.values { x.save() }
        if rows.cachedSize > maxSize {
            let filled = all.values.filter { $0.pagers.isEmpty && $0.extent.from <= $0.extent.head }
            for x in filled.sorted(by: { $0.extent.active < $1.extent.active }) where isCrowded {
                x.evict()
                x.save()
            }
        }
        unsaved = [:]
    }
}
