import Foundation

/// The calls that fill screens.
extension Chat {
    /// The user's list: pinned conversations first, and then the most recent. It begins with the cache.
    public var conversations: AsyncStream<[ListRow]> {
        let list = ShownList(session, cache, ListFilter())
        return tasks.show(session) { list.items(self.marks.waiting) }
    }

    /// The same list with a filter, and with the totals for a badge.
    public func liveList(_ filter: ListFilter = ListFilter()) -> AsyncStream<ListState> {
        let list = ShownList(session, cache, filter)
        return tasks.show(session) { [self] in
            list.items(marks.waiting).map {
                ListState(conversations: $0, totals: ListTotals(of: $0.map(\.conversation), now: session.now()))
            }
        }
    }

    /// Keeps the windows of a room live for a non-member too, across reconnects, until the stream ends.
    public func watchRoom(_ room: String) throws -> AsyncStream<WatchState> {
        let (id, rooms) = (try checkedId(room), cache.watchedRooms)
        rooms.begin(id)
        return tasks.show(session, present: { rooms[id] }, finally: { rooms.end(id) })
    }

    /// Finds the members in whose names each word of `prefix` begins a word. The page has their profiles.
    public func findMembers(_ prefix: String, in room: String, limit: Int = 10) async throws -> MembersPage {
        MembersRequest.answer(in: try await request("members", ["room": room, "prefix": prefix, "limit": limit]))
    }

    /// The presence of contacts and of watched users, by name. It is empty offline. Show all others as offline.
    public var presence: AsyncStream<[String: Presence]> {
        tasks.show(session) { self.session.online == nil ? [:] : self.presences.all }
    }

    /// Adds users to `presence`, also after a reconnect.
    public func watch(_ names: [String]) { presences.watch(names.map { $0.withoutAt.lowercased() }) }

    public func unwatch(_ names: [String]) { presences.unwatch(names.map { $0.withoutAt.lowercased() }) }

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

    /// Loads a file, an avatar or a picture from the cache on the disk, or else from the node.
    ///
    /// Returns nil if the source has no link to the node, such as an avatar on another host, or an unsent file.
    public func media(_ source: some MediaSource, thumbnail: Bool = false) async throws -> Data? {
        guard let link = source.mediaLink(thumbnail: thumbnail).flatMap(MediaLink.init) else { return nil }
        return try await tasks.call { try await self.cache.media.load(link, from: self.http) }
    }

    /// Writes one of `message.files` to the file `target`, which a failure leaves as it was.
    public func download(_ message: ContentMessage, index: Int = 0, to target: URL) async throws {
        try await tasks.call { try await Download(self.http, message, index: index).write(to: target) }
    }
}
