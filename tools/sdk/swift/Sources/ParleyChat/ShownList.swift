/// A row of the user's list, with the names that a screen shows.
public struct ListRow: Hashable, Identifiable, Sendable {
    /// Its `last` is the last message that the user can see, and never an event or a revision.
    public let conversation: Conversation
    /// The title of a room, or the display name of the other user.
    public let title: String
    /// The profiles of that user, and of those whom the last message names.
    public let people: [String: Profile]

    public init(conversation: Conversation, title: String? = nil, people: [String: Profile] = [:]) {
        (self.conversation, self.title, self.people) = (conversation, title ?? conversation.title, people)
    }

    /// The id of the conversation.
    public var id: String { conversation.conversation }
    /// The link to the room's picture, or to the other user's avatar.
    public var pictureUrl: String? { conversation.pictureUrl ?? conversation.partner.flatMap { people[$0]?.avatarUrl } }
}

/// Shows the list as it will be once the node has the read marks and the outbox.
@ChatActor
final class ShownList {
    private let session: Session
    private let cache: Cache
    private let filter: ListFilter
    /// The last result of `items`, because most frames change nothing of it.
    private var shown: (items: [ListRow], versions: [Int], marks: [String: Int], ahead: [String: Conversation])?

    init(_ session: Session, _ cache: Cache, _ filter: ListFilter) {
        (self.session, self.cache, self.filter) = (session, cache, filter)
    }

    private var versions: [Int] { [cache.list.version, cache.people.version] + session.links.version }

    /// Returns nil until the cache or the node has given the list, unless the node cannot be reached.
    func items(_ marks: [String: Int]) -> [ListRow]? {
        guard cache.list.isKnown || session.isUnreachable else { return nil }
        if shown == nil { cache.list.expire() }
        let ahead = cache.pending().compactMapValues { foreseen($0) }
        if let shown, shown.versions == versions, shown.marks == marks, shown.ahead == ahead { return shown.items }
        let rows = cache.list.all.merging(ahead) { $1 }.map { id, row in
            marks[id].map { cache.read(row, upTo: $0).with(["unread_from": nil]) } ?? row
        }
        let items = filter.select(rows).map { named(session.links.sign($0)) }
        shown = (items, versions, marks, ahead)
        return items
    }

    private func named(_ row: Conversation) -> ListRow {
        let (records, partners) = ([row.last].compactMap { $0 }, [row.partner].compactMap { $0 })
        let people = cache.people.show(row.conversation, records, partners)
        return ListRow(conversation: row, title: row.partner.flatMap { people[$0]?.shownName }, people: people)
    }

    private func draft(of entry: Entry) -> Message { entry.draft(session.me.user, session.ownId) }

    private func isListed(_ draft: Message) -> Bool {
        draft.content != nil && !(draft.mayBeApart && cache.rows.marks(of: draft.conversation).threadsApart)
    }

    private func foreseen(_ entries: [Entry]) -> Conversation? {
        guard var row = cache.list[entries[0].conversation] ?? .newChat(entries[0]) else { return nil }
        let index = entries.lastIndex { isListed(draft(of: $0)) }
        if let index {
            let last = draft(of: entries[index])
            row = cache.read(row, upTo: (entries[index].unseenFrom ?? 1) - 1)
            row = row.with(["last": last, "hidden": false]).movedUp(to: last.time)
        }
        for entry in entries[((index ?? -1) + 1)...] {
            guard let revision = draft(of: entry).revision, let last = row.last else { continue }
            row = row.revised(by: .revision(revision.after(last)))
        }
        return row
    }
}
