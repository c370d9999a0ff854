/// The calls that hand over records and frames.
extension Chat {
    /// Hands over all that this device has not written, once and in each conversation's order, to one caller at a time.
    ///
    /// A record counts as handled when `handle` returns, so the unfinished one comes again after a crash or an error.
    /// This returns at `close` and `logout`, and throws if the chat ends for another reason.
    public func forEachRecord(_ handle: @Sendable (Message) async throws -> Void) async throws {
        guard !hasReader else {
            throw ParleyError(.refused, .conflict, "the records of this chat have a reader already")
        }
        hasReader = true
        defer { hasReader = false }
        do {
            while true {
                let record = try await tasks.call { try await self.inbox.peek() }
                try requireOpen()
                try await handle(session.hasPassed(record.expiry) ? record.erased(expired: true) : record)
                if !hasLoggedOut { inbox.handled(record) }
                try await rows.commit()
            }
        } catch let error as ParleyError where error == tasks.error && state == .closed {
            return
        }
    }

    /// Does the same with the messages of other users.
    public func forEachMessage(_ handle: @Sendable (ContentMessage) async throws -> Void) async throws {
        try await forEachRecord { [user] in
            if let message = $0.content, message.sender != user { try await handle(message) }
        }
    }

    /// Every frame from now on, such as signals and presence. A slow reader loses the oldest.
    public var frames: AsyncStream<ServerFrame> { received.stream() }

    /// Rises from 0 when the node was restored from a backup, or is another deployment.
    ///
    /// Messages, seqs and links to files that the app has kept are void then.
    public var resets: AsyncStream<Int> { tasks.show(session) { self.resetCount } }
}
