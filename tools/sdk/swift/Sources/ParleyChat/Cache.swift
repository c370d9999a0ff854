/// Keeps the list, the profiles and the ends of all conversations (docs/build/clients.md, "The cache").
@ChatActor
final class Cache: Live {
    let rows: Rows
    let people: People
    let media: MediaCache
    private(set) lazy var list = ConversationList(session, self)
    private(set) lazy var watchedRooms = WatchedRooms(session, self)
    /// The store may have profiles of users whom nothing names any more.
    var hasLostNames = false

    private let session: Session
    private let outbox: Outbox
    private let maxSize: Int
    private var all: [String: CachedConversation] = [:]
    private var unsaved: [String: CachedConversation] = [:]
    private var loginTime = 0
    private var backlogEndsAt = 0  // Until then the node is taken to be pushing what the device has missed.

    init(_ session: Session, _ rows: Rows, _ outbox: Outbox, _ disk: DiskCache, maxSize: Int) {
        (self.session, self.rows, self.outbox, self.maxSize) = (session, rows, outbox, maxSize)
        media = MediaCache(disk)
        people = People(session, rows, media)
        media.storedLinks = { [weak self] in self?.storedLinks(of: $0) ?? [] }
        for (id, extent) in rows.load(Key.cachedExtent, as: Extent.self) { add(id, extent) }
        rows.beforeCommit = { [weak self] in self?.save() }
        session.onLoggedOut = { [weak self] in self?.drop() }
        outbox.onUnchanged = { [weak self] in self?.all[$0.conversation]?.receiveUnchanged($0) }
        outbox.onVoted = { [weak self] id, seq, tally in self?.all[id]?.receive(tally, of: seq) }
    }

    /// Pruning makes room for a while.
    private var isCrowded: Bool { rows.cachedSize > maxSize / 5 * 4 }
    private var tellsChanges: Bool { session.offers("changes") }
    /// Each window refreshes its own conversation. History would only repeat a backlog that is being pushed.
    private var waiting: [CachedConversation] {
        let hasBacklog = steadyTime() < backlogEndsAt
        return all.values.filter { $0.reader.isStale && $0.pagers.isEmpty && !(hasBacklog && $0.reader.isBehind) }
    }

    var isStale: Bool { list.isCurrent && !waiting.isEmpty }

    func of(_ id: String) -> CachedConversation {
        if let x = all[id] { return x }
        let extent = Extent()
        extent.isLeft = watchedRooms.isOnlyWatched(id)
        return add(id, extent)
    }

    /// Returns the last seq of a conversation that the list or a window may have shown.
    func head(of id: String) -> Int { max(list[id]?.head ?? 0, all[id]?.extent.head ?? 0) }

    /// Returns the own entries that are on their way into the list, by conversation.
    func pending() -> [String: [Entry]] {
        let uncached = (all.values.flatMap { $0.extent.answered } + outbox.entries).filter {
            !$0.isRefused && !$0.isFolded
        }
        return Dictionary(grouping: Array(list.answered.values) + uncached) { $0.conversation }
    }

    func read(_ row: Conversation, upTo seq: Int) -> Conversation {
        seq <= row.read ? row : row.readUpTo(seq, of(row.conversation).tail, session.me.user)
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
        if let accepted = frame.session {
            loginTime = accepted.time
            for x in all.values where missesChanges(x) { x.invalidate() }
        }
        if let x = frame.message {
            if x.time < loginTime { backlogEndsAt = steadyTime() + Limits.gapTimeout }
            of(x.conversation).receive(x)
        }
        if let x = frame.conversation, let next = x.next, next > 0 { of(x.conversation).receiveAnnouncement(x, next) }
        if let page = frame.conversations, frame.id == nil {
            // Only the changes name a root whose reply has expired.
            if page.conversations.contains(where: { all[$0.conversation]?.hasReplies == true }) { list.doubt() }
        }
        if let x = frame.live { all[x.conversation]?.receiveLive(x) }
        if let x = frame.liveCleared {
            all[x.conversation]?.removeLive { $0.senderId == x.userId && x.since <= $0.time && $0.time <= x.until }
        }
        if let closed = frame.people?.closed { forgetClosed(closed) }
        if let x = frame.hidden { all[x.conversation]?.hide(x.seqs) }
        if let x = frame.sent { of(x.conversation).reach(x.seq) }
        if let x = frame.change { all[x.room]?.reach(x.seq) }
    }

    func receiveAnswered(_ entry: Entry, _ sent: Sent) {
        if !watchedRooms.isOnlyWatched(sent.conversation) { list.receiveAnswered(entry, sent) }
        of(sent.conversation).receiveAnswered(entry, sent.seq)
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
        if row.revised == true {  // An account may have been erased.
            people.doubt(x.id, x.tail.records, [known?.partner].compactMap { $0 })
        }
        x.receive(row, hasNewStay: row.firstSeq > max((known ?? row).firstSeq, row.keptFrom ?? 0))
        list.takePreview(x)
    }

    func remove(_ id: String) {
        if let x = all[id] {
            x.reset()
            save(x)
            unsaved[id] = nil
            if x.pagers.isEmpty { all[id] = nil }
        }
        for prefix in [Key.cachedExtent, Key.cachedNames, Key.cachedCan, Key.cachedMembers] { rows.delete(prefix + id) }
        media.noteChange(id)
        hasLostNames = true
    }

    func forgetUnnamedPeople() {
        save()
        guard hasLostNames else { return }
        hasLostNames = false
        var names: Set = [session.me.user]
        for x in all.values { names.formUnion(x.names) }
        for row in list.all.values {
            names.formUnion(row.last?.names ?? [])
            if let partner = row.partner { names.insert(partner) }
        }
        people.keepOnly(names)
    }

    func drop() {
        list.clear()
        people.clear()
        media.clear()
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
            forgetUnnamedPeople()
            session.changed.fire()
            try await delay(Limits.expiryTick)
        }
    }

    /// The list's changes name the cached conversations that have changed, but omit those that the user has left.
    private func forgetClosed(_ userIds: [String]) {
        people.forgetClosed(userIds)
        list.doubt()
        for x in all.values where !x.pagers.isEmpty && x.names.contains(where: { userIds.contains(hex(userId($0))) }) {
            x.removeLive { userIds.contains($0.senderId) }
            x.invalidate()
        }
    }

    private func storedLinks(of owner: String) -> [String] {
        var links = all[owner]?.storedLinks ?? []
        if let last = list[owner]?.last, !session.hasPassed(last.expiry) { links += last.links }
        if let picture = list[owner]?.pictureUrl ?? people.avatar(of: owner) { links.append(picture) }
        return links
    }

    /// Tells whether the list's changes may omit what was hidden or erased while the device was offline.
    private func missesChanges(_ x: CachedConversation) -> Bool {
        tellsChanges && !x.extent.isLeft ? !list.hasCursor : !x.pagers.isEmpty
    }

    @discardableResult
    private func add(_ id: String, _ extent: Extent) -> CachedConversation {
        let x = CachedConversation(id, extent, session, rows, outbox) { [weak self] x in
            guard let self, all[id] === x else { return }  // A request may outlast the removal.
            unsaved[id] = x
            list.takePreview(x)
            self.session.changed.fire()
        }
        all[id] = x
        return x
    }

    private func save() {
        for x in unsaved.values { save(x) }
        if rows.cachedSize > maxSize {
            let filled = all.values.filter { $0.pagers.isEmpty && $0.extent.from <= $0.extent.head }
            for x in filled.sorted(by: { $0.extent.active < $1.extent.active }) where isCrowded {
                x.evict()
                save(x)
            }
        }
        unsaved = [:]
        media.deleteUnlinked()
    }

    private func save(_ x: CachedConversation) {
        if x.save() { hasLostNames = true }
        media.noteChange(x.id)
    }
}
