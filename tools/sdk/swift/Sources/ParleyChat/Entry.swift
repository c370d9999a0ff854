/// A message, a revision or a vote that the node has not stored.
public struct Unsent: Codable, Hashable, Sendable {
    public let key: Int
    public let conversation: String
    /// The name of the request: `send`, `revise` or `vote`.
    public let request: String
    public internal(set) var fields: JSON
    /// The node has refused it while no call was waiting. It stays until `Chat.retry` or `Chat.discard`.
    public internal(set) var refusal: Refusal?

    public init(key: Int, conversation: String, request: String = "send", fields: JSON = [:], refusal: Refusal? = nil) {
        (self.key, self.conversation, self.request) = (key, conversation, request)
        (self.fields, self.refusal) = (fields, refusal)
    }

    public var text: String? { fields.field("text") }
}

/// The result of an entry of the outbox.
@ChatActor
public struct Outcome<Value: Sendable> {
    let wait: @ChatActor () async throws -> Value
    var onRefusalSeen: @ChatActor () -> Void = {}

    /// Waits until the node has stored the entry. A refused entry leaves the outbox when this throws its refusal.
    public var value: Value {
        get async throws {
            do {
                return try await wait()
            } catch let error as ParleyError {
                onRefusalSeen()
                throw error
            }
        }
    }
}

/// An entry of the outbox. A counter holds only for the device under whose id the entry has left.
final class Entry: Codable {
    var unsent: Unsent
    var device = ""
    var counter = 0
    var tried = 0
    let written: Int
    /// The names of the copies of its first attachments.
    let copies: [String]
    /// The cache has its record, so windows no longer show the entry.
    var isFolded = false
    var sent: Sent?
    /// The entry's place in the outbox after a retry.
    var retried: Int?
    /// The first seq that the device lacked when the entry was written.
    var unseenFrom: Int?

    private enum CodingKeys: CodingKey {
        case unsent, device, counter, tried, written, copies, isFolded, sent, retried, unseenFrom
    }

    var outcome: Promise<JSON>?
    /// Copies or uploads the files.
    var work: Task<Void, Never>?
    var isCopying = false
    var isRemoved = false
    var failures = 0
    var uploadedOn: Connection?
    var progress = 0.0

    init(_ unsent: Unsent, written: Int, copies: [String]) {
        (self.unsent, self.written, self.copies) = (unsent, written, copies)
    }

    var key: Int { unsent.key }
    var conversation: String { unsent.conversation }
    var order: Int { retried ?? key }
    var vote: VoteRequest? { unsent.request == "vote" ? VoteRequest(json: unsent.fields) : nil }
    var namesSeq: Bool {
        unsent.request != "send" || ["reply_to", "thread"].contains { Int(json: unsent.fields[$0]) != 0 }
    }
    var clientId: ClientId { ClientId(json: ["device": device, "counter": String(counter)]) }
    var isPlain: Bool { hasPlainContent(unsent.request, unsent.fields) }
    var isRefused: Bool { unsent.refusal != nil }
    var row: String { Key.outbox + String(key) }

    /// Of two entries with the same subject, the newer one replaces the older. A message has none.
    var subject: String? {
        if unsent.request == "send" { return nil }
        let seq = Int(json: unsent.fields[vote == nil ? "target" : "seq"])
        let reaction: String? = unsent.fields.field("reaction")
        let change: String? = unsent.fields.field("change")
        return "\(conversation) \(seq) \(reaction ?? change ?? "")"
    }

    var attachments: [FileInput] {
        get { unsent.fields.field("attachments") }
        set { unsent.fields["attachments"] = newValue.json }
    }

    /// Returns the record that the node will probably make of the entry.
    func draft(_ user: String, _ userId: String) -> Message {
        let type = ["send": "message", "revise": "revision"][unsent.request] ?? "vote"
        var record = unsent.fields.with([
            "type": type, "conversation": conversation, "seq": sent?.seq,
            "time": sent?.time ?? written, "expires": sent?.expires, "sender": user, "sender_id": userId,
            "client_id": sent == nil ? nil : clientId,
        ])
        // One attachment without a text is stored as `file`.
        if attachments.count == 1 && unsent.text ?? "" == "" {
            record = record.with(["file": attachments[0], "attachments": nil])
        }
        return Message(json: record)
    }
}
