extension HistoryPage {
    /// The page is complete up to here. `head` may name a message that came after the request, unlike `wanted`.
    fileprivate func end(_ wanted: Int) -> Int { max(messages.last?.seq ?? 0, min(head, wanted)) }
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
    var isStale: Bool { isDue || extent.needsPins || mustRenew }
    /// It waits for the missing pushes, because they have each message as it was written.
    private var mustRenew: Bool {
        !isBehind && (extent.doubted != nil || !extent.outdated.isEmpty || !extent.staleThreads.isEmpty)
    }
    /// No message needs the records that follow the head.
    private var hasNoUse: Bool { tail.records.isEmpty && (conversation.pagers.isEmpty || tail.head == 0) }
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
        guard let seq, seq > tail.head || !readers.isEmpty || known(seq) != nil else { return }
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
        if isDue && (hasNoUse || extent.wanted - tail.head > Limits.maxCachedMessages) {
            try await readEnd()
        } else if extent.needsPage && tail.head >= extent.wanted {
            try await readEnd()
        } else if isDue {
            try await readOn()
        } else if extent.needsPins {
            try await readPins()
        } else if mustRenew, let end = extent.doubted {
            try await readDoubted(min(end, tail.head))
        } else if mustRenew, let seq = extent.outdated.first {
            try await readAgain(seq)
        } else if mustRenew, let root = extent.staleThreads.first {
            try await readThread(root)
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
        conversation.extend(found)
        return found
    }

    private func known(_ seq: Int) -> Message? { conversation.timelines.compactMap { $0[seq] }.first }

    private func readEnd() async throws {
        let wanted = max(extent.wanted, tail.head)
        let found = Timeline(from: 1, head: 0)
        guard let page = try await ask(["back": true, "limit": Limits.cachedPage], found) else { return }
        if page.more, let first = page.messages.first { found.from = first.seqBefore + 1 }
        found.head = page.end(wanted)
        extent.needsPage = false
        if found.head > tail.head && (hasNoUse || found.from > tail.head + 1) {
            conversation.own.recognise(page.messages)
            conversation.skip(to: found.head)
        } else if found.head > tail.head {
            conversation.appendAll(page.messages, upTo: found.head)
            conversation.invalidate()  // The page lacks the revisions of earlier messages.
        }
        conversation.extend(found)
        noteEnd(wanted)
    }

    /// Reads the records that were not pushed, with revisions and thread-only replies.
    private func readOn() async throws {
        let wanted = extent.wanted
        let found = Timeline(from: 1, head: 0)
        let fields: JSON = ["from": tail.head + 1, "limit": Limits.page]
        guard let page = try await ask(fields, found, folded: false) else { return }
        let edge = page.more ? page.messages.last?.seq : nil
        conversation.appendAll(page.messages, upTo: edge ?? page.end(wanted))
        if edge != nil { isUnchecked = true } else { noteEnd(wanted) }
    }

    /// History may lag behind a push for a moment, and never reaches a seq that the user may not read.
    private func noteEnd(_ wanted: Int) {
        isUnchecked = false
        shortReads = tail.head < wanted ? shortReads + 1 : 0
        if shortReads > 0 { gapClosesAt = steadyTime() + Limits.gapTimeout }
        if shortReads >= maxFruitlessReads { extent.wanted = tail.head }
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

    private func readDoubted(_ end: Int) async throws {
        guard tail.from <= end else {
            extent.doubted = nil
            return
        }
        guard let found = try await read(from: tail.from, to: end, back: true, limit: Limits.page) else { return }
        for x in conversation.pagers.map({ $0.timeline }) + [tail] where x.thread == nil { x.renew(found) }
        extent.doubted = found.from > tail.from ? found.from - 1 : nil
    }

    private func readThread(_ root: Int) async throws {
        if let replies = conversation.replies(to: root), root < tail.head {
            let limit = max(Limits.cachedPage, replies.records.count)
            guard let found = try await read(from: 1, to: tail.head, back: true, limit: limit, thread: root) else {
                return
            }
            replies.renew(found)
            replies.remove { $0.seq < found.from }
            replies.from = max(replies.from, found.from)
        }
        extent.staleThreads.remove(root)
    }

    private func readAgain(_ seq: Int) async throws {
        let (before, found) = (outdatings, Timeline(from: seq, head: seq))
        guard try await ask(["from": seq, "to": seq], found, folded: known(seq)?.apart != true) != nil else { return }
        for timeline in conversation.timelines { timeline.replace(seq, found[seq]) }
        if outdatings == before { extent.outdated.remove(seq) }
    }

    /// Puts a page into `found`, with the changes that have overtaken it. A refusal is an empty page.
    private func ask(_ fields: JSON, _ found: Timeline, folded: Bool = true) async throws -> HistoryPage? {
        let (before, reader) = (epoch, ObjectIdentifier(found))
        readers[reader] = []
        defer { readers[reader] = nil }
        let shared = session.offers("apps") ? true : nil
        let isFolded = folded && session.isExact
        let asked = fields.with(["shared": shared, "folded": isFolded ? true : nil])
        let page = try await session.history(conversation.id, asked) ?? HistoryPage(json: [:])
        guard epoch == before else { return nil }
        // Only folded history has the user's reactions.
        for x in page.messages { found.put(isFolded ? x : x.withOwnReactions(known(x.seq)?.reacted ?? [])) }
        for change in readers[reader] ?? [] { change(found) }
        if page.first > 0 { conversation.trim(page.first) }
        conversation.own.recognise(page.messages.filter { $0.seq <= tail.head })
        return page.with(["messages": page.messages.map { found[$0.seq] ?? $0 }])
    }
}
