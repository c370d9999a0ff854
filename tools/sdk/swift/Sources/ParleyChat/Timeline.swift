/// All that a conversation, or one `thread` of it, has from the seq `from` to `head`. It uses no clock and no network.
///
/// Revisions and events aside are folded into their targets and not kept, so a recall leaves no text of an edit.
final class Timeline {
    var from: Int
    var head: Int
    let thread: Int?
    /// The records, ordered by their seqs.
    private(set) var records: [Message]

    init(from: Int, head: Int, thread: Int? = nil, records: [Message] = []) {
        (self.from, self.head, self.thread) = (from, head, thread)
        self.records = records.sorted { $0.seq < $1.seq }
    }

    var isAtStart: Bool { from - 1 <= thread ?? 0 }

    subscript(seq: Int) -> Message? { index(of: seq).map { records[$0] } }

    func covers(_ seq: Int) -> Bool { from <= seq && seq <= head }

    func records(before seq: Int) -> ArraySlice<Message> { records[..<count(before: seq)] }

    /// Takes a record within the range, without applying it to others.
    func put(_ record: Message) {
        let place = count(before: record.seq)
        if record.revision != nil || record.isNeverShown || isErasedRevision(record, at: place) { return }
        if records[place...].first?.seq == record.seq {
            records[place] = record
        } else {
            records.insert(record, at: place)
        }
    }

    /// Takes the record that follows `head`.
    func append(_ record: Message) {
        head = record.seq
        if thread == nil || record.threadRoot == thread { put(record) }
    }

    /// Applies a record to the message that it names. Applying it again changes nothing.
    func fold(_ record: Message, _ user: String) {
        switch record {
        case .revision(let x): change(x.target) { (x.sender == user ? $0.withOwnReaction(x) : $0).revised(x) }
        case .event(let x): change(x.target) { $0.tallied(x.tally, isOwn: x.sender == user) }
        default: change(record.threadRoot) { $0.withReply(record.seq) }
        }
    }

    func change(_ seq: Int?, _ how: (Message) -> Message) {
        if let seq, let i = index(of: seq) { records[i] = how(records[i]) }
    }

    /// Takes a message that was read again. A tombstone that folded history lacks was an edit or a reaction.
    func replace(_ seq: Int, _ fresh: Message?) {
        if let fresh { return change(seq) { _ in fresh } }
        remove { $0.seq == seq && $0.tombstone != nil && $0.apart != true }
    }

    func remove(where isGone: (Message) -> Bool) { records.removeAll(where: isGone) }

    func expire(at now: Int) {
        for i in records.indices where records[i].expiry ?? .max <= now {
            records[i] = records[i].erased(expired: true)
        }
    }

    /// Extends the range backwards by up to `count` shown messages, if `source` adjoins it. Returns their number.
    func takeOlder(_ source: Timeline, _ count: Int) -> Int {
        guard count > 0, source.covers(from - 1) else { return 0 }
        let found = select(source, source.from...from - 1)
        from = found.dropLast(count).last.map { $0.seq + 1 } ?? source.from
        found.suffix(count).forEach(put)
        return min(found.count, count)
    }

    /// Does the same forwards.
    func takeNewer(_ source: Timeline, _ count: Int) -> Int {
        guard count > 0, source.covers(head + 1) else { return 0 }
        let found = select(source, head + 1...source.head)
        head = found.dropFirst(count).first.map { $0.seq - 1 } ?? source.head
        found.prefix(count).forEach(put)
        return min(found.count, count)
    }

    /// Replaces the records that lie in both ranges.
    func renew(_ source: Timeline) {
        remove { source.covers($0.seq) }
        for record in source.records where covers(record.seq) { put(record) }
    }

    func keepLast(_ count: Int) {
        while records.count > count { from = records.removeFirst().seq + 1 }
    }

    func keepFirst(_ count: Int) {
        while records.count > count { head = records.removeLast().seq - 1 }
    }

    /// Returns the messages that people see, as the node has them.
    func shown() -> [Message] {
        records.enumerated().compactMap { isShown($1) && !isErasedRevision($1, at: $0) ? $1 : nil }
    }

    /// The node takes a recalled or expired reply out of its thread.
    private func isShown(_ x: Message) -> Bool { thread == nil ? x.apart != true : x.tombstone?.why != .recalled }

    /// A tombstone that does not raise the ordinal was an edit or a reaction.
    private func isErasedRevision(_ record: Message, at place: Int) -> Bool {
        record.tombstone != nil && record.apart != true && place > 0 && record.ordinal == records[place - 1].ordinal
    }

    private func select(_ source: Timeline, _ seqs: ClosedRange<Int>) -> [Message] {
        source.records.filter {
            seqs.contains($0.seq) && isShown($0) && (source.thread == thread || $0.threadRoot == thread)
        }
    }

    private func index(of seq: Int) -> Int? {
        let place = count(before: seq)
        return records[place...].first?.seq == seq ? place : nil
    }

    private func count(before seq: Int) -> Int {
        var (low, high) = (0, records.count)
        while low < high {
            let middle = (low + high) / 2
            if records[middle].seq < seq { low = middle + 1 } else { high = middle }
        }
        return low
    }
}

/// Returns `stored` with the entries of the outbox applied. `isAppended` chooses the new messages that follow.
func rowsOf(_ stored: [WindowRow], _ pending: [(Entry, draft: Message)], isAppended: (Message) -> Bool) -> [WindowRow] {
    var rows = stored
    for (entry, draft) in pending {
        if !entry.isRefused, let target = draft.revision?.target ?? draft.threadRoot ?? entry.vote?.seq {
            if let i = rows.lastIndex(where: { $0.message.seq == target }) { rows[i].foresee(entry, draft) }
        }
        guard draft.content != nil, isAppended(draft) else { continue }
        let unsent = entry.sent == nil ? entry.unsent : nil
        let progress = entry.copies.isEmpty || unsent == nil ? nil : entry.progress
        rows.append(WindowRow(id: ownKey(entry.key), message: draft, unsent: unsent, progress: progress))
    }
    return rows
}

func ownKey(_ key: Int) -> String { "own-\(key)" }

func key(of x: Message) -> String {
    x.seq > 0 ? String(x.seq) : "live-\(x.sender)-\(x.time)-\(x.clientId?.counter ?? "")"
}

extension WindowRow {
    /// Makes the row as it will be once the node has an own reply, revision or vote.
    fileprivate mutating func foresee(_ entry: Entry, _ draft: Message) {
        if draft.content != nil { message = message.with(["replies": message.replyCount + 1]) }
        if let x = draft.revision { message = message.withOwnReaction(x).revised(x.after(message)) }
        if let vote = entry.vote { message = message.voted(vote.options) }
        reacted = message.reacted
    }
}
