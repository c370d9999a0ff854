import Foundation

#if canImport(CryptoKit)
    import CryptoKit
#endif

private let halfDay = 43_200
private let ticketPrefix = "ticket="
private let maxSignedLinks = 10_000

/// The address of a file, a thumbnail or a picture on the node.
struct MediaLink {
    /// The id of its conversation or user.
    let owner: String
    let seq: Int
    private let path: String
    private let query: [String]

    /// Returns nil for any other address.
    init?(_ text: String) {
        path = String(text.prefix { $0 != "?" })
        query = text.dropFirst(path.count + 1).split(separator: "&").map { String($0) }
        let parts = path.components(separatedBy: "/")
        if parts.count == 7, path == "/v1/conversations/\(parts[3])/messages/\(parts[5])/file", parts[3].isId,
            let number = Int(parts[5])
        {
            (owner, seq) = (parts[3], number)
        } else if parts.count == 5, path == "/v1/users/@\(parts[3].withoutAt)/avatar" {
            (owner, seq) = (hex(userId(parts[3].withoutAt)), 1)
        } else {
            return nil
        }
    }

    var parameters: [String] { query.filter { !$0.hasPrefix(ticketPrefix) } }
    /// The link without its ticket.
    var key: String { text(with: parameters) }

    func replacingTicket(_ ticket: String) -> String {
        text(with: query.map { $0.hasPrefix(ticketPrefix) ? ticketPrefix + ticket : $0 })
    }

    private func text(with query: [String]) -> String {
        query.isEmpty ? path : "\(path)?\(query.joined(separator: "&"))"
    }
}

/// Gives links a current ticket (docs/build/clients.md, M1).
@ChatActor
final class LinkSigner {
    /// Returns microseconds by the node's clock.
    var now: () -> Int = { 0 }

    private let user: String
    private var key: [UInt8] = []
    private var device = ""
    private var logins = 0
    private var lastRecordTime = 0  // It shows that the node's clock was moved forward.
    private var signed: [String: String] = [:]
    private var signedVersion: [Int] = []

    init(_ user: String) { self.user = user }

    /// Changes whenever the tickets do.
    var version: [Int] { [logins, until] }
    private var until: Int { (max(now(), lastRecordTime) / 1_000_000 / halfDay + 2) * halfDay }

    func receive(_ frame: ServerFrame) {
        lastRecordTime = max(lastRecordTime, frame.message?.time ?? frame.sent?.time ?? 0)
        guard let session = frame.session else { return }
        let digits = (session.ticketKey ?? "").compactMap(\.hexDigitValue)
        key = stride(from: 1, to: digits.count, by: 2).map { UInt8(digits[$0 - 1] * 16 + digits[$0]) }
        (device, logins, lastRecordTime) = (session.device, logins + 1, 0)
    }

    func sign(_ text: String) -> String {
        if signedVersion != version || signed.count > maxSignedLinks { (signed, signedVersion) = ([:], version) }
        if let known = signed[text] { return known }
        guard !key.isEmpty, let link = MediaLink(text) else { return text }
        let end = until
        let proof = hmac(key, "\(link.owner)/\(link.seq)/\(end)").prefix(16)
        let result = link.replacingTicket("\(user)~\(device)~\(end)~\(hex(proof))")
        signed[text] = result
        return result
    }

    func sign(_ message: Message) -> Message { message.mapLinks { sign($0) } }

    func sign(_ profile: Profile) -> Profile {
        profile.avatarUrl.map { profile.with(["avatar_url": sign($0)]) } ?? profile
    }

    func sign(_ row: Conversation) -> Conversation {
        row.with(["picture_url": row.pictureUrl.map { sign($0) }, "last": row.last.map { sign($0) }])
    }
}

/// Returns HMAC-SHA-256 (RFC 2104) with a key of at most 64 bytes.
private func hmac(_ key: [UInt8], _ text: String) -> [UInt8] {
    func pass(_ pad: UInt8, _ bytes: [UInt8]) -> [UInt8] {
        var digest = SHA256()
        digest.update(data: Data((0..<64).map { $0 < key.count ? key[$0] ^ pad : pad }))
        digest.update(data: Data(bytes))
        return Array(digest.finalize())
    }
    return pass(0x5c, pass(0x36, Array(text.utf8)))
}

extension Message {
    var links: [String] {
        var all: [String] = []
        _ = mapLinks {
            all.append($0)
            return $0
        }
        return all
    }

    fileprivate func mapLinks(_ change: (String) -> String) -> Message {
        func mapped(_ value: JSON) -> JSON {
            if case .array(let items) = value { return .array(items.map(mapped)) }
            var next = value
            for name in ["url", "picture_url"] {
                if case .string(let link) = value[name] { next[name] = .string(change(link)) }
            }
            if value["thumbnail"] != .null { next["thumbnail"] = mapped(value["thumbnail"]) }
            return next
        }
        let names = ["file", "attachments", "annotations"].filter { json[$0] != .null }
        if names.isEmpty { return self }
        var next = json
        for name in names { next[name] = mapped(json[name]) }
        return Message(json: next)
    }
}
