/// The end of one conversation. It follows the node without a gap, and passes each record on to its `pagers`.
@ChatActor
final class CachedConversation {
    let id: String
    let extent: Extent
    var own: OwnRecords
    private(set) lazy var reader = HistoryReader(session, self)
    private(set) var pagers: [Pager] = []
    /// The messages of a live room, while a window shows it.
    private(set) var live: [Message] = []
    /// The watch of a non-member brings all records behind this seq, so the holes among them are no gaps.
    var watchedAfter: Int?

    private let session: Session
    private let stored: StoredMessages
    private let onChange: (CachedConversation) -> Void
    private var early: [Int: Message] = [:]  // The pushes behind a gap.

    init(
        _ id: String, _ extent: Extent, _ session: Session, _ rows: Rows, _ outbox: Outbox,
        onChange: @escaping (CachedConversation) -> Void
    ) {
        (self.id, self.extent, self.session) = (id, extent, session)
        stored = StoredMessages(id, extent, rows)
        own = OwnRecords(id: id, extent: extent, session: session, outbox: outbox)
        self.onChange = onChange
    }

    var tail: Timeline { stored.tail }
    var pins: Timeline { stored.pins }
    var storedLinks: [String] { stored.records.filter { !session.hasPassed($0.expiry) }.flatMap(\.links) }
    /// The users whom the store or a window names.
    var names: Set<String> { stored.names.union((pagers.flatMap { $0.timeline.records } + live).flatMap(\.names)) }
    var hasReplies: Bool { timelines.contains { $0.records.contains { $0.replyCount > 0 } } }

    func replies(to root: Int) -> Timeline? { stored.threads.first { $0.thread == root } }

    func watch(_ pager: Pager, hasPins: Bool) {
        pagers.append(pager)
        reader.isUnchecked = true
        if let root = pager.thread {
            stored.threads = stored.threads.filter { $0.thread != root } + [replies(to: root) ?? newThread(root)]
        }
        if hasPins && (!extent.keepsPins || extent.isLeft) { (extent.keepsPins, extent.needsPins) = (true, true) }
        changed()
    }

    func unwatch(_ pager: Pager) {
        pagers.removeAll { $0 === pager }
        guard pagers.isEmpty else { return }
        (live, reader.isUnchecked) = ([], false)
        if extent.isLeft { evict() }
    }

    // MARK: News

    func receive(_ record: Message) {
        watchedAfter = nil
        take(record)
    }

    /// Takes all that a non-member sees behind the seq `after`.
    func receiveWatched(_ records: [Message], after: Int) {
        watchedAfter = watchedAfter ?? after
        for record in records { take(record) }
    }

    /// Treats the room like one that the user has left, of which the store gets nothing.
    func beginWatch() {
        (extent.isLeft, extent.needsPage) = (true, true)
        invalidate()
    }

    func removeLive(where isGone: (Message) -> Bool) { live.removeAll(where: isGone) }

    private func take(_ record: Message) {
        guard record.seq > extent.head else { return }
        if !reader.isBehind && extent.head > 0 { reader.gapClosesAt = steadyTime() + Limits.gapTimeout }
        if early.count < Limits.maxCachedMessages { early[record.seq] = record } else { watchedAfter = nil }
        if record.seq > extent.head + 1 && record.revision?.change == .recall { fold(record) }
        extent.wanted = max(extent.wanted, record.seq)
        extent.active = record.time
        advance()
    }

    func receive(_ row: Conversation, hasNewStay: Bool) {
        let hasMoved = hasNewStay || extent.isLeft != (row.lastSeq > 0)
        (extent.isLeft, extent.active) = (row.lastSeq > 0, row.active)
        if hasMoved { extent.needsPage = true }
        catchUp(row.head, isSkipped: session.skips(row.head - extent.head))
        if let first = row.keptFrom, first > 1 { trim(first) }
        if extent.isLeft && pagers.isEmpty { return evict() }
        if hasMoved || row.revised == true && row.revisedSeqs == nil { return invalidate() }
        guard let seqs = row.revisedSeqs else { return }
        for seq in seqs { reader.outdate(seq) }
        reader.doubtPins()
        changed()
    }

    func receiveAnnouncement(_ row: Conversation, _ next: Int) {
        if row.trimmed == true { trim(row.firstSeq) }
        catchUp(next - 1, isSkipped: row.skipped == true)
    }

    private func catchUp(_ seq: Int, isSkipped: Bool) {
        reach(seq)
        guard isSkipped, extent.head > 0, seq > extent.head else { return }
        skip(to: seq)
        advance()
    }

    func receiveLive(_ record: Message) {
        if pagers.isEmpty { return }
        own.recognise([record])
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

    /// The refusal of a repeated reaction tells of one that this device has not seen.
    func receiveUnchanged(_ entry: Entry) {
        guard let draft = entry.draft(session.me.user, session.ownId).revision else { return }
        everywhere { $0.change(draft.target) { $0.withOwnReaction(draft) } }
        changed()
    }

    func receive(_ tally: Tally, of seq: Int) {
        everywhere { $0.change(seq) { $0.tallied(tally, isOwn: true) } }
        changed()
    }

    /// The conversation goes up to `seq`, which may not be pushed.
    func reach(_ seq: Int) {
        guard seq > extent.head else { return }
        extent.wanted = max(extent.wanted, seq)
        reader.gapClosesAt = 0
        changed()
    }

    func hide(_ seqs: [Int]) {
        for seq in seqs {
            early[seq] = nil
            if seq > tail.head { reader.outdate(seq) }  // Its push may still come.
            extent.answered.removeAll { $0.sent?.seq == seq }
            everywhere { $0.change(seq) { $0.erased(.hidden) } }
        }
        changed()
    }

    /// Retention or a backend has deleted the messages before `first`.
    func trim(_ first: Int) {
        everywhere { $0.remove { $0.seq < first } }
        extent.answered.removeAll { $0.sent?.seq ?? 0 < first }
        changed()
    }

    /// Reads all messages and pins again. They stay until their replacements have come.
    func invalidate() {
        reader.voidAnswers()
        reader.doubtPins()
        let end = max(tail.head, extent.wanted)
        if tail.from <= end { extent.doubted = end }
        extent.staleThreads = Set(stored.threads.compactMap(\.thread))
        for pager in pagers { pager.doubt() }
        changed()
    }

    /// Drops messages and pins until a window asks for them.
    func evict() {
        tail.head = max(tail.head, extent.wanted)
        stored.threads = stored.threads.filter { isShown($0) }
        empty()
        pins.remove { _ in true }
        (extent.answered, early) = ([], [:])
        (extent.needsPage, extent.keepsPins, extent.needsPins) = (false, false, false)
        changed()
    }

    /// Forgets all seqs, also in windows.
    func reset() {
        (tail.head, extent.wanted, watchedAfter) = (0, 0, nil)
        let keepsPins = extent.keepsPins
        evict()
        (extent.needsPage, extent.keepsPins, live) = (true, keepsPins, [])
        reader.doubtPins()
        for pager in pagers { pager.restart() }
    }

    // MARK: Records

    var timelines: [Timeline] { [tail, pins] + stored.threads + pagers.map { $0.timeline } }

    /// The timelines that get new messages.
    private var ends: [Timeline] { pagers.filter { $0.isAtEnd }.map { $0.timeline } + stored.threads + [tail] }

    private func everywhere(_ change: @escaping (Timeline) -> Void) {
        timelines.forEach(change)
        reader.overtake(change)
    }

    private func fold(_ record: Message) { everywhere { [user = session.me.user] in $0.fold(record, user) } }

    func advance() {
        early = early.filter { $0.key > tail.head }
        for (seq, record) in early.sorted(by: { $0.key < $1.key }) {
            guard seq == tail.head + 1 || tail.head >= watchedAfter ?? .max else { break }
            early[seq] = nil
            append(record)
        }
        extent.answered = extent.answered.filter { $0.sent?.seq ?? 0 > tail.head }
        changed()
    }

    /// History has no other records up to `end`.
    func appendAll(_ records: [Message], upTo end: Int) {
        for record in records where record.seq > tail.head { append(record) }
        for timeline in ends { timeline.head = max(timeline.head, end) }
    }

    private func append(_ record: Message) {
        let kind = record.event?.eventKind
        own.recognise([record])
        if let x = record.revision, x.change == .recall { reader.outdate(x.message ?? x.thread) }
        if let x = record.event, x.annotation != nil { reader.outdate(x.target) }
        if kind == .pinned || kind == .unpinned { reader.doubtPins() }
        fold(record)
        for timeline in ends { timeline.append(record) }
        // These events change which earlier messages the user sees.
        if kind == .pastShared || kind == .historyClosed { invalidate() }
        guard let why = record.tombstone?.why, tail[record.seq] != nil else { return }
        if why == .hidden {
            invalidate()  // It may be a reply, which its root counts.
        } else if tail[record.seq - 1] == nil {
            reader.outdate(record.seq)  // Only the ordinal before it would tell whether it was an edit.
        }
    }

    /// Jumps over unknown records, which may have changed all that came before.
    func skip(to head: Int) {
        tail.head = head
        empty()
        reader.doubtPins()
        for pager in pagers { pager.skip() }
    }

    func extend(_ older: Timeline) {
        guard let newer = older.thread.map({ replies(to: $0) }) ?? tail, older.covers(newer.from - 1) else { return }
        older.records(before: newer.from).forEach(newer.put)
        newer.from = older.from
        changed()
    }

    private func empty() {
        reader.voidAnswers()
        tail.remove { _ in true }
        tail.from = tail.head + 1
        (extent.outdated, extent.doubted, extent.staleThreads) = ([], nil, [])
        stored.threads = stored.threads.compactMap(\.thread).map { newThread($0) }
    }

    private func newThread(_ root: Int) -> Timeline {
        extent.staleThreads.insert(root)
        return Timeline(from: tail.head + 1, head: tail.head, thread: root)
    }

    private func isShown(_ replies: Timeline) -> Bool { pagers.contains { $0.thread == replies.thread } }

    /// The threads that were shown last keep their replies.
    private func limitThreads() {
        var room = Limits.maxCachedMessages
        for replies in stored.threads.reversed() {
            let root = replies.thread ?? 0
            replies.keepLast(room)
            replies.expire(at: session.now())
            room -= replies.records.count
            if !replies.records.isEmpty || isShown(replies) || room > 0 && extent.staleThreads.contains(root) {
                continue
            }
            stored.threads.removeAll { $0 === replies }
            extent.staleThreads.remove(root)
        }
    }

    /// Erases what has had its time, and lets the next commit call `save`.
    func changed() {
        tail.keepLast(Limits.maxCachedMessages)
        tail.expire(at: session.now())
        limitThreads()
        pins.remove { $0.content == nil || session.hasPassed($0.expiry) }
        extent.answered.removeAll { session.hasPassed($0.sent?.expires) }
        extent.head = tail.head
        if pagers.isEmpty { own.keys = [:] }
        onChange(self)
    }

    /// Returns whether the store has lost a user's name.
    func save() -> Bool { stored.save() }
}
