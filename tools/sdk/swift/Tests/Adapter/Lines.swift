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
        [
            "conversation": id, "title": title, "unread": conversation.unread, "mentions": conversation.mentions,
            "last": conversation.last,
        ]
    }
}

extension WindowRow {
    var line: JSON {
        let content = message.content
        return [
            "key": id, "seq": message.seq, "type": message.type, "text": content?.text, "reactions": content?.reactions,
            "name": name, "file": content?.files.first?.name, "replies": content?.replies ?? message.tombstone?.replies,
            "receipt": receipt?.rawValue, "refused": unsent?.refusal?.code,
        ]
    }
}

extension WindowState {
    var line: JSON {
        [
            "messages": rows.map(\.line), "at_end": isAtEnd, "pins": pins.map { $0.content?.text }, "typing": typing,
            "can": can, "sealed": isSealed,
        ]
    }
}
