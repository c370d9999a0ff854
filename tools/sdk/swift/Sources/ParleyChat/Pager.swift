/// Keeps the range of a window. It takes pages from the cache if it can, and otherwise from the node.
@ChatActor
final class Pager: Live {
    private(set) var timeline = Timeline(from: 1, head: 0)
    let thread: Int?

    private let session: Session
    private let conversation: CachedConversation
    private let pageSize: Int
    private var anchor: Int?  // The window moves here once the cache has come so far.
    private var wantsOlder = 0
    private var wantsNewer = 0
    private var doubted = 0  // The records up to here must be read again.
    private var limit = 0  // It grows while pages have little to show.
    private var wasAtEnd = true

    init(_ session: Session, _ conversation: CachedConversation, pageSize: Int, thread: Int?) {
        (self.session, self.conversation, self.thread) = (session, conversation, thread)
        self.pageSize = min(pageSize, .max / 2)
    }

    private var capacity: Int { max(Limits.maxWindowMessages, 2 * pageSize) }
    private var reader: HistoryReader { conversation.reader }
    private var tail: Timeline { conversation.tail }
    /// The cached part of the conversation, or that of the thread unless it must be read again.
    private var cached: Timeline? {
        guard let thread else { return tail }
        return conversation.extent.staleThreads.contains(thread) ? nil : conversation.replies(to: thread)
    }
    private var isShort: Bool { timeline.records.count < (thread == nil ? 1 : pageSize) }

    var isAtEnd: Bool { timeline.head >= tail.head }
    var isLoading: Bool { wantsOlder > 0 || wantsNewer > 0 || (reader.isBehind || doubted > 0) && isShort }

    var isStale: Bool {
        fill()
        return reader.isStale || wantsOlder > 0 || wantsNewer > 0 || doubted > 0
    }

    /// Moves to a message, or with nil to the end.
    func jump(_ seq: Int?) {
        let at = min(seq ?? .max, tail.head)
        anchor = seq == at ? nil : seq
        if anchor != nil { reader.isUnchecked = true }
        timeline = Timeline(from: at + 1, head: at, thread: thread)
        wantsNewer = min(pageSize / 2, tail.head - at)
        wantsOlder = pageSize - wantsNewer
        (doubted, limit) = (0, 0)
    }

    func older() { (wantsOlder, anchor, limit) = (pageSize, nil, 0) }

    func newer() { (wantsNewer, limit) = (pageSize, 0) }

    func restart() { jump(anchor) }

    /// The cache has jumped over records that nobody has read.
    func skip() {
        if wasAtEnd { restart() } else { doubt() }
    }

    func doubt() {
        if timeline.records.isEmpty && isAtEnd { restart() } else { doubted = timeline.head }
    }

    /// Takes what the cache has of the wanted pages.
    func fill() {
        if let anchor, anchor <= tail.head { jump(anchor) }
        if !reader.isBehind { anchor = nil }  // No message has that seq.
        if let thread { takeReplies(to: thread) } else { take(tail) }
        timeline.expire(at: session.now())
    }

    func receive(_ frame: ServerFrame) {}

    func refresh() async throws {
        if reader.isStale { return try await reader.refresh() }
        limit = min(max(pageSize, 2 * limit), Limits.page)
        if wantsOlder > 0 {
            take(try await read(from: 1, to: timeline.from - 1, back: true))
        } else if wantsNewer > 0 {
            take(try await read(from: timeline.head + 1, to: tail.head, back: false))
        } else {
            try await readAgain()
        }
    }

    private func read(from: Int, to: Int, back: Bool) async throws -> Timeline? {
        try await reader.read(from: from, to: to, back: back, limit: limit, thread: thread)
    }

    private func take(_ source: Timeline?) {
        guard let source else { return }
        let older = timeline.takeOlder(source, wantsOlder)
        let newer = timeline.takeNewer(source, wantsNewer)
        wantsOlder = timeline.isAtStart ? 0 : wantsOlder - older
        wantsNewer = isAtEnd ? 0 : wantsNewer - newer
        if older > 0 { timeline.keepFirst(capacity) } else { timeline.keepLast(capacity) }
        wasAtEnd = isAtEnd
    }

    /// The tail may lack thread-only replies, because folded history has none.
    private func takeReplies(to root: Int) {
        for source in [conversation.replies(to: root), tail] {
            let range = (timeline.from, timeline.head)
            take(source)
            if source !== cached && range != (timeline.from, timeline.head) { doubted = timeline.head }
        }
    }

    private func readAgain() async throws {
        let (before, end) = (timeline, doubted)
        let page = cached?.covers(doubted) == true ? cached : try await read(from: 1, to: doubted, back: true)
        guard let page, timeline === before, doubted == end else { return }
        let first = isShort ? timeline.from : timeline.records[0].seq
        if page.from <= first { timeline.from = page.records(before: first).last.map { $0.seq + 1 } ?? page.from }
        timeline.renew(page)
        doubted = page.from <= first ? 0 : page.from - 1
    }
}
