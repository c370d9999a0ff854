import Foundation

/// The calls that write.
extension Chat {
    /// The outbox, oldest first.
    public var unsent: AsyncStream<[Unsent]> { tasks.show(session) { self.outbox.entries.map(\.unsent) } }

    /// Returns when the node has stored the message. Cancelling the task does not take it back.
    @discardableResult
    public func send(_ content: SendMessageBody, to conversation: String) async throws -> Sent {
        try await enqueue(content, to: conversation).value
    }

    @discardableResult
    public func send(_ text: String, to conversation: String) async throws -> Sent {
        try await send(SendMessageBody(text: text), to: conversation)
    }

    /// Sends a message with a file. Its row in a window has the progress.
    @discardableResult
    public func sendFile(_ file: OutgoingFile, text: String? = nil, to conversation: String) async throws -> Sent {
        try await enqueue(SendMessageBody(text: text), files: [file], to: conversation).value
    }

    /// Returns when the store has the message and a copy of each file, also while offline.
    @discardableResult
    public func enqueue(_ content: SendMessageBody, files: [OutgoingFile] = [], to conversation: String) async throws
        -> Outcome<Sent>
    {
        try await add(conversation, "send", content.json.with(["to": conversation]), files)
    }

    @discardableResult
    public func edit(_ seq: Int, in conversation: String, to content: SendMessageBody) async throws -> Sent {
        try await enqueueEdit(seq, in: conversation, to: content).value
    }

    @discardableResult
    public func enqueueEdit(_ seq: Int, in conversation: String, to content: SendMessageBody) async throws -> Outcome<
        Sent
    > {
        try await revise(seq, conversation, .edit, content.json)
    }

    @discardableResult
    public func recall(_ seq: Int, in conversation: String) async throws -> Sent {
        try await enqueueRecall(seq, in: conversation).value
    }

    @discardableResult
    public func enqueueRecall(_ seq: Int, in conversation: String) async throws -> Outcome<Sent> {
        try await revise(seq, conversation, .recall, [:])
    }

    @discardableResult
    public func react(_ reaction: String, to seq: Int, in conversation: String, on: Bool = true) async throws -> Sent {
        try await enqueueReaction(reaction, to: seq, in: conversation, on: on).value
    }

    @discardableResult
    public func enqueueReaction(_ reaction: String, to seq: Int, in conversation: String, on: Bool = true) async throws
        -> Outcome<Sent>
    {
        try await revise(seq, conversation, on ? .react : .unreact, ["reaction": reaction])
    }

    /// Replaces the user's vote in a poll. Options count from 0, and an empty list takes the vote back.
    @discardableResult
    public func vote(_ options: [Int], on seq: Int, in conversation: String) async throws -> Tally {
        try await enqueueVote(options, on: seq, in: conversation).value
    }

    @discardableResult
    public func enqueueVote(_ options: [Int], on seq: Int, in conversation: String) async throws -> Outcome<Tally> {
        try require("seq", seq, atLeast: 1)
        return try await add(conversation, "vote", ["conversation": conversation, "seq": seq, "options": options])
    }

    /// Returns when the store has the mark, also while offline.
    @discardableResult
    public func markRead(_ seq: Int, in conversation: String) async throws -> Outcome<Void> {
        try require("seq", seq, atLeast: 0)
        let id = try checkedId(conversation)
        try session.requireLogin()
        let outcome = marks.add(id, seq)
        try await rows.commitEvenIfCancelled()
        return outcome
    }

    /// Shows the other members that the user is typing. An app may call it at each key.
    public func typing(in conversation: String) {
        typedAt = typedAt.filter { $0.value + Limits.typingPause > steadyTime() }
        guard typedAt[conversation] == nil, let online = session.online else { return }
        typedAt[conversation] = steadyTime()
        tasks.spawn { _ = try? await online.request("typing", ["conversation": conversation]) }
    }

    /// Writes a message while others read along. It does not pass through the outbox.
    ///
    /// If `pieces` throws, the text so far is stored as interrupted, and this throws the same. If a reader stops the
    /// message, this throws an error with `isStopped`.
    @discardableResult
    public func grow<Pieces: AsyncSequence & Sendable>(
        _ pieces: Pieces, to conversation: String, replyTo: Int? = nil, thread: Int? = nil, stoppable: Bool = false
    ) async throws -> Sent where Pieces.Element == String {
        let place: JSON = ["reply_to": replyTo, "thread": thread]
        let writer = GrowingWriter(session, sealed, to: conversation, place: place, stoppable: stoppable)
        return try await tasks.call { try await writer.write(pieces) }
    }

    /// Takes an entry of the outbox back, and ends its call with `cancelled`. Returns false if its request has left.
    @discardableResult
    public func cancel(_ key: Int) async throws -> Bool {
        try requireOpen()
        let isCancelled = outbox.cancel(key)
        try await rows.commitEvenIfCancelled()
        return isCancelled
    }

    /// Sends a refused entry again, after all others. Returns false if it is not refused, or as `restored`.
    @discardableResult
    public func retry(_ key: Int) async throws -> Bool {
        try requireOpen()
        try session.requireLogin()
        let isWaiting = outbox.retry(key)
        try await rows.commitEvenIfCancelled()
        return isWaiting
    }

    /// Removes an entry of the outbox that the node has refused.
    public func discard(_ key: Int) { outbox.discard(key) }

    /// Returns the outbox's copies of an entry's files, for a preview or another attempt. They go with the entry.
    public func filesOf(_ key: Int) -> [URL] {
        guard let entry = outbox[key], !entry.isCopying else { return [] }
        return entry.copies.map { uploads.url(of: $0) }
    }

    private func revise(_ seq: Int, _ to: String, _ change: RevisionKind, _ fields: JSON) async throws -> Outcome<Sent>
    {
        try require("seq", seq, atLeast: 1)
        return try await add(to, "revise", fields.with(["conversation": to, "target": seq, "change": change]))
    }

    private func add<Answer: JSONRecord>(_ to: String, _ request: String, _ fields: JSON, _ files: [OutgoingFile] = [])
        async throws -> Outcome<Answer>
    {
        let id = try checkedId(to)
        try session.requireLogin()
        let unseenFrom = max(inbox.head(of: id), cache.head(of: id)) + 1
        return try await outbox.add(id, request, fields, files, unseenFrom: unseenFrom)
    }
}
