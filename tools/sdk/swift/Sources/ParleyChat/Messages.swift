extension ContentMessage {
    /// The message's `file`, or its `attachments`.
    public var files: [File] { attachments ?? file.map { [$0] } ?? [] }

    /// Returns the text with the display names of mentioned users. Those that `people` lacks stay as written.
    public func textWithNames(of people: [String: Profile]) -> String {
        var bytes = Array((text ?? "").utf8)
        for span in (mentionSpans ?? []).reversed() {
            guard let name = people[span.user]?.displayName, !name.isEmpty, bytes.indices.contains(span.offset),
                (0...bytes.count - span.offset).contains(span.length)
            else { continue }
            bytes.replaceSubrange(span.offset..<span.offset + span.length, with: "@\(name)".utf8)
        }
        return String(decoding: bytes, as: UTF8.self)
    }
}

private let keptByTombstones = [
    "conversation", "seq", "ordinal", "time", "sender_id", "sender", "client_id", "replies", "last_reply", "aside",
    "apart",
]
private let replacedByEdits = [
    "text", "file", "location", "kind", "body", "sealed", "mentions", "mention_spans", "data", "interrupted", "summary",
    "push",
]

extension Message {
    public var content: ContentMessage? { if case .message(let x) = self { x } else { nil } }
    public var event: EventMessage? { if case .event(let x) = self { x } else { nil } }
    public var revision: RevisionMessage? { if case .revision(let x) = self { x } else { nil } }
    public var tombstone: TombstoneMessage? { if case .tombstone(let x) = self { x } else { nil } }

    var expiry: Int? { field("expires") }
    var threadRoot: Int? { content?.thread }
    var replyCount: Int { field("replies") }
    var mayBeApart: Bool { threadRoot != nil && content?.alsoInRoom != true && content?.mentionAll != true }
    var reacted: Set<String> { Set(content?.ownReactions?.filter { content?.reactions?[$0] != nil } ?? []) }
    var isNeverShown: Bool { aside != nil || event?.eventKind == .membersChanged }
    /// The users whom a screen names when it shows the record.
    var names: [String] { (event?.members ?? content?.mentionSpans?.map { $0.user } ?? []) + [sender] }
    /// The seq at which reading backwards goes on. It skips a run of records aside.
    var seqBefore: Int { seq - (aside ?? 1) }

    func erased(_ why: TombstoneWhy = .recalled, expired: Bool? = nil) -> Message {
        var kept: JSON = ["type": "tombstone", "why": why, "expired": expired]
        for name in keptByTombstones { kept[name] = json[name] }
        return Message(json: kept)
    }

    /// Returns the message after a revision. Applying a revision again changes nothing.
    func revised(_ x: RevisionMessage) -> Message {
        guard let content, seq == x.target else { return self }
        switch x.change {
        case .recall:
            return erased()
        case .edit where x.seq > content.edited ?? 0:
            var next = json.with(["edited": x.seq])
            for name in replacedByEdits { next[name] = x.json[name] }
            for name in ["reply_to", "forwarded"] where x.json[name] != .null { next[name] = x.json[name] }
            // A caption keeps the file.
            if let file = content.file, x.text != nil { next["attachments"] = [file.json] }
            return Message(json: next)
        case .react, .unreact:
            var counts = content.reactions ?? [:]
            if let reaction = x.reaction { counts[reaction] = x.count }
            return with(["reactions": counts.filter { $0.value > 0 }])
        default:
            return self
        }
    }

    func withOwnReactions(_ names: Set<String>) -> Message {
        content == nil ? self : with(["own_reactions": names.isEmpty ? nil : names.sorted()])
    }

    /// Notes a revision by the user, if it is a reaction.
    func withOwnReaction(_ x: RevisionMessage) -> Message {
        guard let name = x.reaction else { return self }
        return withOwnReactions(x.change == .react ? reacted.union([name]) : reacted.subtracting([name]))
    }

    /// Returns the poll after a vote or its end. The tally's `chosen` is that of the voter.
    func tallied(_ next: Tally?, isOwn: Bool) -> Message {
        guard let content, let next, next.seq > content.tally?.seq ?? 0 else { return self }
        return with(["tally": isOwn ? next : next.with(["chosen": content.tally?.chosen])])
    }

    /// Returns the poll as it will be once the node has the user's vote.
    func voted(_ options: [Int]) -> Message {
        guard let poll = content?.poll, content?.tally?.ended != true else { return self }
        let old = content?.tally ?? Tally(json: ["counts": poll.options.map { _ in 0 }])
        func gain(_ counts: ([Int]) -> Bool) -> Int { (counts(options) ? 1 : 0) - (counts(old.chosen ?? []) ? 1 : 0) }
        let counts = old.counts.enumerated().map { i, count in count + gain { $0.contains(i) } }
        let (voters, chosen) = (old.voters + gain { !$0.isEmpty }, options.isEmpty ? nil : Set(options).sorted())
        return with(["tally": old.with(["counts": counts, "voters": voters, "chosen": chosen])])
    }

    /// Returns the root of a thread after a reply, which history may have counted already.
    func withReply(_ reply: Int) -> Message {
        reply > Int(json: json["last_reply"]) ? with(["replies": replyCount + 1, "last_reply": reply]) : self
    }
}

extension RevisionMessage {
    /// Returns the record that the node will make of a waiting revision of `message`.
    func after(_ message: Message) -> RevisionMessage {
        let name = reaction ?? ""
        let others = (message.content?.reactions?[name] ?? 0) - (message.reacted.contains(name) ? 1 : 0)
        let seq = (message.content?.edited ?? message.seq) + 1
        return with(["seq": seq, "count": change == .react ? others + 1 : others])
    }
}
