/// The sums over the rows of a list, for a badge.
public struct ListTotals: Hashable, Sendable {
    /// The number of rows.
    public var total: Int
    /// The unread messages of the conversations that are not muted.
    public var unread: Int
    public var mutedUnread: Int
    public var mentions: Int
    /// The unread thread-only replies that mention the user.
    public var threadMentions: Int

    public init(total: Int = 0, unread: Int = 0, mutedUnread: Int = 0, mentions: Int = 0, threadMentions: Int = 0) {
        (self.total, self.unread, self.mutedUnread) = (total, unread, mutedUnread)
        (self.mentions, self.threadMentions) = (mentions, threadMentions)
    }

    /// `now` is in microseconds.
    init(of rows: [Conversation], now: Int) {
        self.init(total: rows.count)
        for row in rows {
            let isMuted = row.mutedUntil == "forever" || Int(json: row.mutedUntil) > now
            if isMuted { mutedUnread += row.unread } else { unread += row.unread }
            mentions += row.mentions
            threadMentions += row.threadMentions ?? 0
        }
    }
}

public struct ListState: Hashable, Sendable {
    /// All rows that pass the filter: pinned ones first, and then by their last messages.
    public let conversations: [ListRow]
    public let totals: ListTotals

    public init(conversations: [ListRow] = [], totals: ListTotals = ListTotals()) {
        (self.conversations, self.totals) = (conversations, totals)
    }
}
