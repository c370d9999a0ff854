/// The changes of a row of the list. They use no clock and no network.
extension Conversation {
    var partner: String? { kind == .direct ? title : nil }

    /// Returns the empty row of the direct chat that `entry` begins, or nil if it is not addressed to a name.
    @ChatActor
    static func newChat(_ entry: Entry) -> Self? {
        let to: String? = entry.unsent.fields.field("to")
        guard let to, to.hasPrefix("@") else { return nil }
        let title = to.dropFirst().lowercased()
        return Conversation(json: ["conversation": entry.conversation, "kind": "direct", "title": title])
    }

    /// Only a message can be `last`. The node reports no erasure after the user has left, so such a row has none.
    func showing(_ x: Message?) -> Self { with(["last": lastSeq == 0 ? x?.content : nil]) }

    /// An older node states no `sort_time`, and its list is ordered by `active`.
    func movedUp(to time: Int) -> Self {
        with(["active": max(active, time), "sort_time": sortTime.map { max($0, time) }])
    }

    /// Applies an edit, a recall or the tombstone of `last`.
    func revised(by record: Message) -> Self {
        switch record {
        case .revision(let x) where x.reaction == nil && x.target == last?.seq: showing(last?.revised(x))
        case .tombstone(let x) where x.seq == last?.seq: showing(nil)
        default: self
        }
    }

    /// Applies the record after `head`.
    func followed(by record: Message, _ user: String) -> Self {
        var row = with(["head": record.seq, "active": record.aside == nil ? record.time : active])
        if record.apart == true || record.content == nil && record.revision == nil { return row }
        if record.content != nil { row = row.showing(record).movedUp(to: record.time) }
        if record.sender == user {
            if record.content != nil { row = row.with(["hidden": false]) }
            return record.keepsUnread == true ? row : row.with(["read": record.seq, "unread": 0, "mentions": 0])
        }
        guard let content = record.content, record.seq > read else { return row }
        let isMention = content.mentionAll == true || content.mentions?.contains(user) == true
        return row.with(["unread": unread + 1, "mentions": isMention ? mentions + 1 : mentions])
    }

    /// Estimates the counts after a read mark. Each seq that `tail` lacks counts as a message.
    func readUpTo(_ seq: Int, _ tail: Timeline, _ user: String) -> Self {
        let unknown = max(0, tail.from - 1 - seq) + max(0, head - max(seq, tail.head))
        let later = tail.shown().filter { $0.content != nil && $0.seq > seq && $0.sender != user }
        let left = min(unread, unknown + later.count)
        return with(["read": min(seq, head), "unread": left, "mentions": min(mentions, left)])
    }
}
