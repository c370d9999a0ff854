/// A row of the user's list, with the names that a screen shows.
public struct ListRow: Hashable, Identifiable, Sendable {
    /// Its `last` is the last message that the user can see, and never an event or a revision.
    public let conversation: Conversation
    /// The title of a room, or the display name of the other user.
    public let title: String
    /// The profiles of that user, and of those whom the last message names.
    public let people: [String: Profile]

    /// The id of the conversation.
    public var id: String { conversation.conversation }
}

/// Shows the list as it will be once the node has the read marks and the outbox.
@ChatActor
final class ShownList {
    private let session: Session
    private let cache: Cache
    /// The last result of `items`, because most frames change nothing of it.
    private var shown: (items: [ListRow], versions: [Int], marks: [String: Int], ahead: [String: Conversation])?

    init(_ session: Session, _ cache: Cache) { (self.session, self.cache) = (session, cache) }

    private var versions: [Int] { [cache.list.version, cache.people.version] }

    func items(_ marks: [String: Int]) -> [ListRow] {
        if shown == nil { cache.list.expire() }
        let ahead = cache.pending().compactMapValues { foreseen($0) }
        if let shown, shown.versions == versions, shown.marks == marks, shown.ahead == ahead { return shown.items }
        let listed = cache.list.all.merging(ahead) { $1 }.filter { !$1.hidden }
        let ranked = listed.map { (rank: ($1.pinned ? 1 : 0, $1.active, $0), row: $1) }
        let items = ranked.sorted { $0.rank > $1.rank }.map { _, row in
            named(marks[row.conversation].map { cache.read(row, upTo: $0).with(["unread_from": nil]) } ?? row)
        }
        shown = (items, versions, marks, ahead)
        return items
    }

    private func named(_ row: Conversation) -> ListRow {
        let (records, partners) = ([row.last].compactMap { $0 }, [row.partner].compactMap { $0 })
        let people = cache.people.show(row.conversation, records, partners)
        return ListRow(
            conversation: row, title: row.partner.flatMap { people[$0]?.shownName } ?? row.title, people: people)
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
            row = row.with(["last": last, "active": max(row.active, last.time), "hidden": false])
        }
        for entry in entries[((index ?? -1) + 1)...] {
            guard let revision = draft(of: entry).revision, let last = row.last else { continue }
            row = row.revised(by: .revision(revision.after(last)))
        }
        return row
    }
}
