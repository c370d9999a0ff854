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
        line["title"] = .string(title)
        return line
    }
}

extension WindowRow {
    var line: JSON {
        let own: JSON = [
            "key": id, "name": name, "file": message.content?.files.first?.name, "reacted": reacted.sorted(),
            "receipt": receipt?.rawValue, "refused": unsent?.refusal?.code, "seq": message.seq,
        ]
        return .object([String: JSON](json: message.json).merging([String: JSON](json: own)) { $1 })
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
