extension HistoryPage {
    /// The page is complete up to here. `head` may name a message that came after the request, unlike `wanted`.
    fileprivate func end(_ wanted: Int) -> Int { messages.last?.seq ?? min(head, wanted) }
}

/// Reads from the node what a cached conversation lacks. A caller holds that conversation during the call.
@ChatActor
final class HistoryReader {
    /// Asks once for what follows the head. The answer also tells what retention has deleted.
    var isUnchecked = false
    var gapClosesAt = 0
    /// The time of the last failed refresh. It lets other conversations go first.
    var failedAt = 0

    private let session: Session
    private unowned let conversation: CachedConversation
    private var readers: [ObjectIdentifier: [(Timeline) -> Void]] = [:]  // The changes during each request.
    private var isRefreshing = false
    private var epoch = 0  // Rises when the answers that are on their way become void.
    private var pinEvents = 0
    private var outdatings = 0
    private var shortReads = 0

    init(_ session: Session, _ conversation: CachedConversation) {
        self.session = session
        self.conversation = conversation
    }

    var isBehind: Bool { mustAsk || extent.head < extent.wanted }
    var isStale: Bool { isDue || extent.needsPins || !extent.outdated.isEmpty }
    private var mustAsk: Bool { extent.needsPage || isUnchecked }
    private var isDue: Bool { mustAsk || isBehind && gapClosesAt <= steadyTime() }
    private var extent: Extent { conversation.extent }
    private var tail: Timeline { conversation.tail }

    /// Applies a change to the pages that are on their way.
    func overtake(_ change: @escaping (Timeline) -> Void) {
        for reader in readers.keys { readers[reader]?.append(change) }
    }

    func voidAnswers() { epoch += 1 }

    func doubtPins() {
        pinEvents += 1
        extent.needsPins = extent.keepsPins
    }

    func outdate(_ seq: Int?) {
        guard let seq, !readers.isEmpty || conversation.timelines.contains(where: { $0[seq] != nil }) else { return }
        outdatings += 1
        extent.outdated.insert(seq)
    }

    func refresh() async throws {
        try await session.changed.wait { !isRefreshing }
        isRefreshing = true
        defer {
            isRefreshing = false
            session.changed.fire()
        }
        let hasNoUse = tail.records.isEmpty && (conversation.pagers.isEmpty || tail.head == 0)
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
        conversation.advance()
    }

    /// Reads one page of a range, at its start or from the `back`. Returns nil if the answer has become void.
    func read(from: Int, to: Int, back: Bool, limit: Int, thread: Int? = nil) async throws -> Timeline? {
        let found = Timeline(from: from, head: to, thread: thread)
        let fields: JSON = ["from": from, "to": to, "back": back, "limit": limit, "thread": thread]
        guard let page = try await ask(fields, found) else { return nil }
        if page.more, let edge = back ? page.messages.first : page.messages.last {
            if back { found.from = edge.seqBefore + 1 } else { found.head = edge.seq }
        }
        if thread == nil { conversation.extend(found) }
        return found
    }

    private func readEnd() async throws {
        let wanted = extent.wanted
        let found = Timeline(from: 1, head: 0)
        guard let page = try await ask(["back": true, "limit": Limits.cachedPage], found) else { return }
        if page.more, let first = page.messages.first { found.from = first.seqBefore + 1 }
        found.head = page.end(wanted)
        extent.needsPage = false
        if tail.head > 0 && found.from <= tail.head + 1 {
            conversation.appendAll(page.messages, upTo: page.end(wanted))
        } else if found.head > tail.head {
            conversation.own.recognise(page.messages)
            conversation.skip(to: found.head)
        }
        conversation.extend(found)
        noteEnd(wanted)
    }

    private func readOn() async throws {
        let wanted = extent.wanted
        let found = Timeline(from: 1, head: 0)
        guard let page = try await ask(["from": tail.head + 1, "limit": Limits.page], found) else { return }
        conversation.appendAll(page.messages, upTo: page.end(wanted))
        if page.more && !page.messages.isEmpty { isUnchecked = true } else { noteEnd(wanted) }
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
        conversation.pins.renew(found)
        extent.needsPins = pinEvents != before
    }

    private func readAgain(_ seq: Int) async throws {
        let before = outdatings
        guard let found = try await read(from: seq, to: seq, back: false, limit: 1) else { return }
        for timeline in conversation.timelines { timeline.change(seq) { found[seq] ?? $0 } }
        if outdatings == before { extent.outdated.remove(seq) }
    }

    /// Puts a page into `found`, with the changes that have overtaken it. A refusal is an empty page.
    private func ask(_ fields: JSON, _ found: Timeline) async throws -> HistoryPage? {
        let (before, reader) = (epoch, ObjectIdentifier(found))
        readers[reader] = []
        defer { readers[reader] = nil }
        let shared = session.offers("apps") ? true : nil
        let page = try await session.history(conversation.id, fields.with(["shared": shared])) ?? HistoryPage(json: [:])
        guard epoch == before else { return nil }
        page.messages.forEach(found.put)
        for change in readers[reader] ?? [] { change(found) }
        if page.first > 0 { conversation.trim(page.first) }
        conversation.own.recognise(page.messages.filter { $0.seq <= tail.head })
        return page.with(["messages": page.messages.map { found[$0.seq] ?? $0 }])
    }
}
