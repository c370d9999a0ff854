import Foundation

/// The calls that fill screens.
extension Chat {
    /// The user's list: pinned conversations first, and then the most recent. It begins with the cache.
    public var conversations: AsyncStream<[ListRow]> {
        let list = ShownList(session, cache)
        return tasks.show(session) { [self] in
            cache.list.isKnown || session.isUnreachable ? list.items(marks.waiting) : nil
        }
    }

    /// Opens a view of a conversation or of one `thread`, at its end or at the message `at`.
    public func window(_ conversation: String, pageSize: Int = 50, thread: Int? = nil, at: Int? = nil) throws
        -> ChatWindow
    {
        for (name, value) in [("pageSize", pageSize), ("thread", thread), ("at", at)] {
            try require(name, value, atLeast: 1)
        }
        let id = try checkedId(conversation)
        return ChatWindow(session, tasks, cache, sealed, id: id, pageSize: pageSize, thread: thread, at: at)
    }

    /// Follows the user's permissions in a conversation, or without one the user's rights.
    public func can(in conversation: String? = nil) throws -> AsyncStream<[String]> {
        let part = Permissions(session, rows, try conversation.map { try checkedId($0) })
        return tasks.show(session, following: part) { !part.isStale || self.session.online == nil ? part.can : nil }
    }

    /// Follows the messages that others are writing.
    public func growing(in conversation: String) throws -> AsyncStream<[GrowingText]> {
        let part = GrowingReader(session, try checkedId(conversation))
        return tasks.show(session, following: part) { part.items() }
    }

    /// Writes one of `message.files` to the file `target`, which a failure leaves as it was.
    public func download(_ message: ContentMessage, index: Int = 0, to target: URL) async throws {
        try await tasks.call { try await Download(self.http, message, index: index).write(to: target) }
    }
}
