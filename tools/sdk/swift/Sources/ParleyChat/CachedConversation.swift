/// The stored state of a cached conversation, without its messages.
final class Extent: Codable {
    var from = 1
    var head = 0
    /// The highest seq that is known to exist.
    var wanted = 0
    /// The time of the last activity.
    var active = 0
    /// The time at which the first stored message disappears.
    var expires: Int?
    /// The user has left, so the store gets no messages.
    var isLeft = false
    var needsPage = false
    var keepsPins = false
    var needsPins = false
    /// Only the node has the annotations, replies or reactions of these messages.
    var outdated: Set<Int> = []
    /// The node has stored these own entries behind `head`. Windows show them until their records come.
    var answered: [Entry] = []
}

extension HistoryPage {
    /// The page is complete up to here. `head` may count messages that came while the node read the page.
    fileprivate var end: Int { messages.last?.seq ?? head }
}

/// The end of one conversation. It follows the node without a gap, and passes each record on to its `pagers`.
@ChatActor
final class CachedConversation {
    let id: String
    let extent: Extent
    private(set) lazy var tail = Timeline(from: extent.from, head: extent.head, records: load(Key.cachedMessage))
    private(set) lazy var pins = Timeline(from: 1, head: .max, records: load(Key.cachedPin))
    private(set) var pagers: [Pager] = []
    /// The messages of a live room, while a window shows it.
    private(set) var live: [Message] = []
    private(set) var keys: [ClientId: Int] = [:]
    /// The time of the last failed refresh. It lets other conversations go first.
    var failedAt = 0

    private let session: Session
    private let rows: Rows
    private let outbox: Outbox
    private let onChange: (CachedConversation) -> Void
    private var saved: [String: [Int: Message]] = [:]  // By the beginnings of their keys, and their seqs.
    private var early: [Int: Message] = [:]  // The pushes behind a gap.
    private var readers: [ObjectIdentifier: [(Timeline) -> Void]] = [:]  // The changes during each request.
    private var isRefreshing = false
    private var epoch = 0  // Rises when the answers that are on their way become void.
    private var pinEvents = 0
    private var outdatings = 0
    private var isUnchecked = false
    private var shortReads = 0
    private var gapClosesAt = 0

    init(
        _ id: String, _ extent: Extent, _ session: Session, _ rows: Rows, _ outbox: Outbox,
        onChange: @escaping (CachedConversation) -> Void
    ) {
        (self.id, self.extent, self.session, self.rows, self.outbox) = (id, extent, session, rows, outbox)
        self.onChange = onChange
    }

    var isBehind: Bool { mustAsk || extent.head < extent.wanted }
    var isStale: Bool { isDue || extent.needsPins || !extent.outdated.isEmpty }
    private var mustAsk: Bool { extent.needsPage || isUnchecked }
    private var isDue: Bool { mustAsk || isBehind && gapClosesAt <= steadyTime() }

    /// Returns the own entries that `tail` does not reflect yet.
    func pending() -> [Entry] {
        (extent.answered + outbox.entries(of: id)).filter { !$0.isFolded }.sorted { $0.key < $1.key }
    }

    func watch(_ pager: Pager, hasPins: Bool) {
        pagers.append(pager)
        check()
        if hasPins && !extent.keepsPins { (extent.keepsPins, extent.needsPins) = (true, true) }
        changed()
    }

    /// Asks once for what follows the head. The answer also tells what retention has deleted.
    func check() { isUnchecked = true }

    func unwatch(_ pager: Pager) {
        pagers.removeAll { $0 === pager }
        guard pagers.isEmpty else { return }
        (live, keys, isUnchecked) = ([], [:], false)
        if extent.isLeft { evict() }
    }

    // MARK: News

    func receive(_ record: Message) {
        guard record.seq > extent.head else { return }
        if !isBehind && extent.head > 0 { gapClosesAt = steadyTime() + Limits.gapTimeout }
        if early.count < Limits.maxCachedMessages { early[record.seq] = record }
        if record.seq > extent.head + 1 && record.revision?.change == .recall { fold(record) }
        extent.wanted = max(extent.wanted, record.seq)
        extent.active = record.time
        advance()
    }

    func receiveLive(_ record: Message) {
        if pagers.isEmpty { return }
        recognise([record])
        if let clientId = record.clientId { live.removeAll { $0.clientId == clientId } }
        live.append(record)
        if live.count > Limits.maxWindowMessages { live.removeFirst() }
    }

    /// The node pushes nothing that this device has written, so history brings the record.
    func receiveAnswered(_ entry: Entry, _ seq: Int) {
        if entry.isFolded { return }
        if seq > extent.head {
            extent.answered.append(entry)
            reach(seq)
        } else if seq == 0 {
            if entry.unsent.request == "send" {
                receiveLive(entry.draft(session.me.user, session.ownId))
            } else {
                invalidate()
            }
        }
    }

    /// The conversation goes up to `seq`, which may not be pushed.
    func reach(_ seq: Int) {
        guard seq > extent.head else { return }
        extent.wanted = max(extent.wanted, seq)
        gapClosesAt = 0
        changed()
    }

    func hide(_ seqs: [Int]) {
        for seq in seqs {
            early[seq] = nil
            extent.answered.removeAll { $0.sent?.seq == seq }
            everywhere { $0.change(seq) { $0.erased(.hidden) } }
        }
        changed()
    }

    /// Retention has deleted the messages before `first`.
    func trim(_ first: Int) {
        everywhere { $0.remove { $0.seq < first } }
        changed()
    }

    /// Drops messages and pins, and reads them again. Windows show theirs until then.
    func invalidate() {
        early = [:]
        empty()
        extent.needsPage = !pagers.isEmpty || !extent.isLeft
        extent.needsPins = extent.keepsPins && extent.needsPage
        for pager in pagers { pager.doubt() }
        changed()
    }

    /// Drops messages and pins until a window asks for them.
    func evict() {
        tail.head = max(tail.head, extent.wanted)
        empty()
        extent.answered = []
        (extent.needsPage, extent.keepsPins, extent.needsPins) = (false, false, false)
        changed()
    }

    /// Forgets all seqs, also in windows.
    func reset() {
        (tail.head, extent.wanted) = (0, 0)
        (extent.answered, live) = ([], [])
        invalidate()
        for pager in pagers { pager.restart() }
    }

    // MARK: The node

    func refresh() async throws {
        try await session.changed.wait { !isRefreshing }
        isRefreshing = true
        defer {
            isRefreshing = false
            session.changed.fire()
        }
        let hasNoUse = tail.records.isEmpty && (pagers.isEmpty || tail.head == 0)
        if isDue && (hasNoUse || extent.wanted - tail.head > Limits.maxCachedMessages) {
            try await readEnd()
        } else if extent.needsPage && tail.head >= extent.wanted {
            try await readEnd()
        } else if isDue {
            try await readOn()
        } else if extent.needsPins {
            try await readPins()
        } else if let seq = extent.outdated.first {
            try await readAgain(seq)
        }
        advance()
    }

    /// Reads one page of a range, at its start or from the `back`. Returns nil if the answer has become void.
    func read(from: Int, to: Int, back: Bool, limit: Int, thread: Int? = nil) async throws -> Timeline? {
        let found = Timeline(from: from, head: to, thread: thread)
        let fields: JSON = ["from": from, "to": to, "back": back, "limit": limit, "thread": thread]
        guard let page = try await ask(fields, found) else { return nil }
        if page.more, let edge = back ? page.messages.first : page.messages.last {
            if back { found.from = edge.seqBefore + 1 } else { found.head = edge.seq }
        }
        if thread == nil { extend(found) }
        return found
    }

    private func readEnd() async throws {
        let wanted = extent.wanted
        let found = Timeline(from: 1, head: 0)
        guard let page = try await ask(["back": true, "limit": Limits.cachedPage], found) else { return }
        if page.more, let first = page.messages.first { found.from = first.seqBefore + 1 }
        found.head = page.end
        extent.needsPage = false
        if tail.head > 0 && found.from <= tail.head + 1 {
            appendAll(page, found)
        } else if found.head > tail.head {  // Unknown records may have changed all that came before.
            recognise(page.messages)
            tail.head = found.head
            empty()
            extent.needsPins = extent.keepsPins
            for pager in pagers { pager.skip() }
        }
        extend(found)
        noteEnd(wanted)
    }

    private func readOn() async throws {
        let wanted = extent.wanted
        let found = Timeline(from: 1, head: 0)
        guard let page = try await ask(["from": tail.head + 1, "limit": Limits.page], found) else { return }
        appendAll(page, found)
        if page.more && !page.messages.isEmpty { reach(page.head) } else { noteEnd(wanted) }
    }

    /// History may lag behind a push for a moment, and never reaches a seq that the user may not read.
    private func noteEnd(_ wanted: Int) {
        isUnchecked = false
        shortReads = tail.head < wanted ? shortReads + 1 : 0
        if shortReads > 0 { gapClosesAt = steadyTime() + Limits.gapTimeout }
        if shortReads > 2 { extent.wanted = tail.head }
    }

    private func readPins() async throws {
        let found = Timeline(from: 1, head: .max)
        let before = pinEvents
        var from = 1
        while session.offers("rich") {
            guard let page = try await ask(["pinned": true, "from": from, "limit": Limits.page], found) else { return }
            guard page.more, let last = page.messages.last else { break }
            from = last.seq + 1
        }
        pins.renew(found)
        extent.needsPins = pinEvents != before
    }

    private func readAgain(_ seq: Int) async throws {
        let before = outdatings
        guard let found = try await read(from: seq, to: seq, back: false, limit: 1) else { return }
        for timeline in timelines { timeline.change(seq) { found[seq] ?? $0 } }
        if outdatings == before { extent.outdated.remove(seq) }
    }

    /// Puts a page into `found`, with the changes that have overtaken it. A refusal is an empty page.
    private func ask(_ fields: JSON, _ found: Timeline) async throws -> HistoryPage? {
        let (before, reader) = (epoch, ObjectIdentifier(found))
        readers[reader] = []
        defer { readers[reader] = nil }
        let shared = session.offers("apps") ? true : nil
        let page = try await session.history(id, fields.with(["shared": shared])) ?? HistoryPage(json: [:])
        guard epoch == before else { return nil }
        page.messages.forEach(found.put)
        for change in readers[reader] ?? [] { change(found) }
        if page.first > 0 { trim(page.first) }
        recognise(page.messages.filter { $0.seq <= tail.head })
        return page
    }

    // MARK: Records

    private var timelines: [Timeline] { [tail, pins] + pagers.map { $0.timeline } }

    /// The timelines that get new messages.
    private var ends: [Timeline] { pagers.filter { $0.isAtEnd }.map { $0.timeline } + [tail] }

    private func everywhere(_ change: @escaping (Timeline) -> Void) {
        timelines.forEach(change)
        for reader in readers.keys { readers[reader]?.append(change) }
    }

    private func fold(_ record: Message) { everywhere { [user = session.me.user] in $0.fold(record, user) } }

    private func advance() {
        early = early.filter { $0.key > tail.head }
        while let next = early.removeValue(forKey: tail.head + 1) { append(next) }
        extent.answered = extent.answered.filter { $0.sent?.seq ?? 0 > tail.head }
        changed()
    }

    private func appendAll(_ page: HistoryPage, _ found: Timeline) {
        for record in page.messages where record.seq > tail.head { append(found[record.seq] ?? record) }
        for timeline in ends { timeline.head = max(timeline.head, page.end) }
    }

    private func append(_ record: Message) {
        let kind = record.event?.eventKind
        recognise([record])
        if let x = record.revision, x.change == .recall { outdate(x.message ?? x.thread) }
        if let x = record.event, x.annotation != nil { outdate(x.target) }
        if kind == .pinned || kind == .unpinned {
            pinEvents += 1
            extent.needsPins = extent.keepsPins
        }
        fold(record)
        for timeline in ends { timeline.append(record) }
        // These events change which earlier messages the user sees.
        if kind == .pastShared || kind == .historyClosed { invalidate() }
    }

    private func outdate(_ seq: Int?) {
        guard let seq, !readers.isEmpty || timelines.contains(where: { $0[seq] != nil }) else { return }
        outdatings += 1
        extent.outdated.insert(seq)
    }

    /// Lets records take the places and keys of their entries.
    private func recognise(_ records: [Message]) {
        let own = records.filter(session.me.hasWritten).map { $0.clientId }
        if own.isEmpty { return }
        for entry in pending() where !entry.device.isEmpty && own.contains(entry.clientId) {
            outbox.markFolded(entry)
            if !pagers.isEmpty { keys[entry.clientId] = entry.key }
        }
        while keys.count > 2 * Limits.maxWindowMessages, let oldest = keys.min(by: { $0.value < $1.value }) {
            keys[oldest.key] = nil
        }
    }

    private func extend(_ older: Timeline) {
        guard older.covers(tail.from - 1) else { return }
        older.records(before: tail.from).forEach(tail.put)
        tail.from = older.from
        changed()
    }

    private func empty() {
        epoch += 1
        for timeline in [tail, pins] { timeline.remove { _ in true } }
        tail.from = tail.head + 1
        extent.outdated = []
    }

    // MARK: The store

    /// Erases what has had its time, and lets the next commit call `save`.
    func changed() {
        tail.keepLast(Limits.maxCachedMessages)
        tail.expire(at: session.now())
        pins.remove { $0.content == nil || session.hasPassed($0.expiry) }
        extent.answered.removeAll { session.hasPassed($0.sent?.expires) }
        extent.head = tail.head
        onChange(self)
    }

    func save() {
        var expiries = extent.answered.compactMap { $0.sent?.expires }
        for (prefix, timeline) in [(Key.cachedMessage, tail), (Key.cachedPin, pins)] {
            var gone = saved.removeValue(forKey: prefix) ?? [:]
            for record in extent.isLeft ? [] : timeline.records {
                let seq = record.seq
                if gone.removeValue(forKey: seq) != record { rows.put("\(prefix)\(id)/\(seq)", record) }
                saved[prefix, default: [:]][seq] = record
                if let expiry = record.expiry { expiries.append(expiry) }
            }
            for seq in gone.keys { rows.delete("\(prefix)\(id)/\(seq)") }
        }
        extent.from = extent.isLeft ? tail.head + 1 : tail.from
        extent.expires = expiries.min()
        rows.put(Key.cachedExtent + id, extent)
    }

    private func load(_ prefix: String) -> [Message] {
        let records = Array(rows.load("\(prefix)\(id)/", as: Message.self).values)
        for record in records { saved[prefix, default: [:]][record.seq] = record }
        return records
    }
}
