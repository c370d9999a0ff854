// The library's values as tests/clients/protocol.ts has them.

import ParleyChat

extension JSON {
    func text(_ name: String) -> String { String(json: self[name]) }
    func number(_ name: String) -> Int? { Int?(json: self[name]) }
}

extension ChatState {
    var line: JSON? {
        switch self {
        case .connecting: ["name": "connecting"]
        case .online: ["name": "online"]
        case .offline(let error): ["name": "offline", "code": error.code]
        case .refused(let error): ["name": "refused", "code": error.code]
        case .closed: nil
        }
    }
}

extension ListRow {
    var line: JSON {
        var line = conversation.json
        (line["title"], line["picture"]) = (.string(title), pictureUrl.json)
        return line
    }
}

extension ListState {
    var line: JSON {
        let sums: JSON = [
            "total": totals.total, "unread": totals.unread, "muted_unread": totals.mutedUnread,
            "mentions": totals.mentions, "thread_mentions": totals.threadMentions,
        ]
        return ["conversations": conversations.map(\.line), "totals": sums]
    }
}

extension ListFilter {
    init(line x: JSON) {
        let tags = [String](json: x["tags"]) + [String?(json: x["tag"])].compactMap { $0 }
        self.init(tags: tags, title: x.text("title"), unread: x["unread"] == true, hidden: x["which"] == "hidden")
    }
}

extension WindowRow {
    func line(_ people: [String: Profile]) -> JSON {
        let links = message.content?.files.flatMap { [$0.url, $0.thumbnail?.url] }.compactMap { $0 }
        let own: JSON = [
            "key": id, "name": name, "file": message.content?.files.first?.name, "reacted": reacted.sorted(),
            "receipt": receipt?.rawValue, "refused": unsent?.refusal?.code, "seq": message.seq, "links": links,
            "avatar": people[message.sender]?.avatarUrl,
        ]
        return .object([String: JSON](json: message.json).merging([String: JSON](json: own)) { $1 })
    }
}

extension WindowState {
    func line(_ watching: Watching?) -> JSON {
        [
            "messages": rows.map { $0.line(people) }, "at_end": isAtEnd, "pins": pins.map { $0.content?.text },
            "typing": typing,
            "can": can, "sealed": isSealed, "watching": watching,
        ]
    }
}
