/// How far the app has come in one conversation.
private final class Cursor: Codable {
    var handled = 0
    var head = 0
    /// The first seq that the node has offered. Earlier ones count since the first login.
    var start = 0
    /// The time of the last handled message, which outlasts a restore.
    var latest = 0
    /// Nil stands for an own message.
    var buffer: [Int: Message?] = [:]
    /// Up to here, the buffer has all that history has.
    var complete = 0
    /// The time at which a gap is read from history.
    var readAt = 0
    /// The reads in a row that have not narrowed the gap.
    var fruitlessReads = 0
    var touchedAt = 0
    var isDue = false

    private enum CodingKeys: CodingKey { case handled, head, start, latest }

    /// Returns the end of the gap behind `handled`, or `limit` if that is lower.
    func gapEnd(_ limit: Int) -> Int { min(limit, (buffer.keys.min() ?? .max) - 1) }
}

/// Hands over each message once and in order (docs/build/clients.md, "Receiving").
///
/// A push is acknowledged once the store has the conversation's head. Whatever lies between the last handled
/// message and that head can be read from history, so the buffer may drop it.
@ChatActor
final class Inbox: Listener {
    private let session: Session
    private let rows: Rows
    private var cursors: [String: Cursor]
    private var due: [(id: String, cursor: Cursor)] = []  // They take turns.
    private var live: [Message] = []
    private var pushed: [String: Int] = [:]  // The highest seqs of this connection.
    private var unacknowledged: Set<String> = []
    private var gathered = 0  // The messages since the last acknowledgement.
    private var buffered = 0
    private let changed = Signal()

    init(_ session: Session, _ rows: Rows) {
        (self.session, self.rows) = (session, rows)
        cursors = rows.load(Key.cursor)
        for (id, x) in cursors { setDue(id, x, x.head > x.handled) }
    }

    /// Returns the cursors for a login.
    func resume() -> [JSON] {
        cursors.filter { $0.value.handled > 0 }
            .sorted { ($0.value.touchedAt, $0.value.latest) < ($1.value.touchedAt, $1.value.latest) }
            .suffix(Limits.maxResumed).map { ["conversation": $0.key, "seq": $0.value.head] }
    }

    func head(of id: String) -> Int { cursors[id]?.head ?? 0 }

    /// Returns the next message, and the same one until it is handled.
    func peek() async throws -> Message {
        while true {
            if let next = live.first ?? firstReady() { return next }
            let gaps = due.filter { $0.cursor.fruitlessReads < maxFruitlessReads }
            guard session.online != nil, let gap = gaps.min(by: { $0.cursor.readAt < $1.cursor.readAt }) else {
                try await changed.wait()
                continue
            }
            let left = gap.cursor.readAt - steadyTime()
            if left > 0 { try await changed.wait(left) } else { try await read(gap.id, gap.cursor) }
        }
    }

    func handled(_ message: Message) {
        if live.first == message { live.removeFirst() }
        // A reset empties the buffers.
        guard let x = cursors[message.conversation], x.handled + 1 == message.seq, x.buffer[message.seq] == message
        else { return }
        x.latest = message.time
        pass(x, message.seq)
        setDue(message.conversation, x, false)  // Its next turn is the last.
        save(message.conversation, x)
    }

    /// Fills the place of a message of this device.
    func fill(_ sent: Sent) {
        if sent.seq > 0 { add(sent.conversation, sent.seq, nil) }
    }

    func acknowledge() async throws {
        while true {
            try await changed.wait { !unacknowledged.isEmpty }
            try await sendAcks()
            try await changed.wait(Limits.ackPause) { gathered >= Limits.ackMessages || session.isAway }
        }
    }

    /// Sends the acknowledgements that wait. The answer to a ping shows that they have left.
    func flush() async throws {
        if pushed.isEmpty { return }
        try await sendAcks()
        await attempt(for: Limits.lastAckTimeout) { try await self.session.online?.request("ping") }
    }

    /// Turns what was written while the device was logged out into gaps.
    func catchUp() async throws {
        while true {
            try await changed.wait { session.me.isBehind }
            do { try await reachAll(session.awaitOnline()) } catch { try await delay(Limits.gapTimeout) }
        }
    }

    func receive(_ frame: ServerFrame) {
        if let message = frame.message {
            let id = message.conversation
            offer(id, message.seq)
            add(id, message.seq, message)
            pushed[id] = max(pushed[id] ?? 0, message.seq)
            unacknowledged.insert(id)
            gathered += 1
        }
        if let message = frame.live, !session.me.hasWritten(message) {
            if live.count >= Limits.maxBuffered { live.removeFirst() }
            live.append(message)
        }
        if let row = frame.conversation, let next = row.next, next > 0 {
            offer(row.conversation, next)
            reach(row.conversation, next - 1, isSkipped: row.skipped == true)
        }
        if let change = frame.change, change.seq > 0 { reach(change.room, change.seq) }
        if frame.welcome != nil {
            (pushed, unacknowledged) = ([:], [])
            for (_, x) in due { x.fruitlessReads = 0 }
        }
        for id in frame.conversations?.removed ?? [] { remove(id) }
        if session.isReset(frame) { reset() }
        changed.fire()
    }

    private func sendAcks() async throws {
        let connection = session.online
        let all: [JSON] = unacknowledged.map { ["conversation": $0, "seq": pushed[$0]] }
        (unacknowledged, gathered) = ([], 0)
        try await rows.commit()
        for first in stride(from: 0, to: all.count, by: Limits.maxCursors) {
            connection?.tell("ack", ["cursors": Array(all[first...].prefix(Limits.maxCursors))])
        }
    }

    private func reachAll(_ connection: Connection) async throws {
        var next: String?
        repeat {
            let fields: JSON = ["which": "all", "limit": Limits.page, "page": next]
            let page = try await connection.request("conversations", fields).conversations
            for row in page?.conversations ?? [] where row.active >= session.me.since {
                reach(row.conversation, row.head)
            }
            next = page?.next
        } while next != nil
        session.me.isBehind = false
        session.save()
    }

    /// Forgets all seqs. Each conversation goes on behind the time of its last message.
    private func reset() {
        let before = cursors
        (cursors, due, buffered) = ([:], [], 0)
        for (id, old) in before {
            let x = touch(id)
            x.latest = old.latest
            save(id, x)
        }
    }

    private func remove(_ id: String) {
        guard let x = cursors.removeValue(forKey: id) else { return }
        buffered -= x.buffer.count
        setDue(id, x, false)
        rows.delete(Key.cursor + id)
    }

    private func touch(_ id: String) -> Cursor {
        let x = cursors[id] ?? Cursor()
        (x.touchedAt, x.fruitlessReads) = (steadyTime(), 0)
        cursors[id] = x
        return x
    }

    private func offer(_ id: String, _ seq: Int) {
        let x = touch(id)
        if x.start == 0 || seq < x.start { x.start = seq }
    }

    private func add(_ id: String, _ seq: Int, _ message: Message?) {
        let x = touch(id)
        if seq > x.head + 1 && x.readAt <= steadyTime() { x.readAt = steadyTime() + Limits.gapTimeout }
        x.head = max(x.head, seq)
        if buffered < Limits.maxBuffered { keep(x, seq, message) }
        save(id, x)
    }

    /// The conversation goes up to `head`, and what is missing up to there is not pushed.
    private func reach(_ id: String, _ head: Int, isSkipped: Bool = false) {
        let x = touch(id)
        if isSkipped || x.head > 0 && session.skips(head - x.head) {
            for seq in x.buffer.keys where seq <= head { pass(x, seq) }
            x.handled = max(x.handled, head)
        }
        x.head = max(x.head, head)
        if head > x.handled { x.readAt = 0 }
        save(id, x)
    }

    private func keep(_ x: Cursor, _ seq: Int, _ message: Message?) {
        guard seq > x.handled, !x.buffer.keys.contains(seq) else { return }
        x.buffer.updateValue(message, forKey: seq)
        buffered += 1
    }

    private func pass(_ x: Cursor, _ seq: Int) {
        x.handled = seq
        if x.buffer.removeValue(forKey: seq) != nil { buffered -= 1 }
    }

    private func save(_ id: String, _ x: Cursor) {
        rows.put(Key.cursor + id, x)
        setDue(id, x, x.head > x.handled)
        changed.fire()
    }

    private func setDue(_ id: String, _ x: Cursor, _ isDue: Bool) {
        if x.isDue == isDue { return }
        x.isDue = isDue
        if isDue { due.append((id, x)) } else { due.removeAll { $0.cursor === x } }
    }

    /// Passes own messages, and places that history has shown to be empty.
    private func firstReady() -> Message? {
        for (id, x) in due {
            while true {
                if let held = x.buffer[x.handled + 1] {
                    if let held, !session.me.hasWritten(held) { return held }
                    pass(x, x.handled + 1)
                } else if x.handled < x.complete {
                    pass(x, x.gapEnd(x.complete))
                } else {
                    break
                }
                save(id, x)
            }
        }
        return nil
    }

    private func read(_ id: String, _ x: Cursor) async throws {
        let isBeforeStart = x.handled == 0 && x.start != 1
        var end = x.gapEnd(isBeforeStart && x.start > 0 ? min(x.head, x.start - 1) : x.head)
        let size = buffered < Limits.maxBuffered ? Limits.page : Limits.smallPage
        let since = isBeforeStart ? max(session.me.since, x.latest + 1) : nil
        let from = isBeforeStart && session.skips(end) ? end - session.maxBacklog + 1 : x.handled + 1
        do {
            let page = try await session.history(id, ["from": from, "to": end, "since": since, "limit": size])
            if let page, cursors[id] === x {
                for message in page.messages { keep(x, message.seq, message) }
                end = page.more ? page.messages.last?.seq ?? x.handled : min(end, page.head)
            }
            x.complete = end
            x.fruitlessReads = end <= x.handled ? x.fruitlessReads + 1 : 0
            // The node's history may not reach so far yet.
            if end <= x.handled { x.readAt = steadyTime() + Limits.gapTimeout }
        } catch let error as ParleyError {
            x.readAt = steadyTime() + max(error.retryAfterMs, Limits.refreshPause)
        }
    }
}
