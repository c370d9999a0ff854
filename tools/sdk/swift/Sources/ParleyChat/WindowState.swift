/// How far an own message has come, by the furthest other member.
public enum ReceiptState: String, Sendable {
    case sent, delivered, read
}

/// A message, an event or a tombstone in a window.
public struct WindowRow: Hashable, Identifiable, Sendable {
    /// Stays the same while the window is open, also when the node stores an own message.
    public let id: String
    /// Its `seq` is 0 while it is in the outbox.
    public internal(set) var message: Message
    /// The entry of the outbox, for `Chat.cancel`, or with a refusal for `Chat.discard`.
    public internal(set) var unsent: Unsent?
    /// The uploaded share of its files, from 0 to 1.
    public internal(set) var progress: Double?
    /// The sender's display name, once the chat has the profile.
    public internal(set) var name: String?
    public internal(set) var receipt: ReceiptState?
    /// The user's own reactions.
    public internal(set) var reacted: Set<String>

    public init(
        id: String, message: Message, unsent: Unsent? = nil, progress: Double? = nil, name: String? = nil,
        receipt: ReceiptState? = nil, reacted: Set<String> = []
    ) {
        (self.id, self.message, self.unsent, self.progress) = (id, message, unsent, progress)
        (self.name, self.receipt, self.reacted) = (name, receipt, reacted)
    }
}

public struct WindowState: Hashable, Sendable {
    /// The rows, oldest first.
    public let rows: [WindowRow]
    public let isAtStart: Bool
    /// Only a window at the end gets new messages and those of the outbox.
    public let isAtEnd: Bool
    /// A page is on its way. It is false while the node cannot be reached, and the page then follows later.
    public let isLoading: Bool
    public let pins: [Message]
    /// The names of the users who are typing.
    public let typing: [String]
    /// The profiles of the users whom `rows`, `pins` and `typing` name.
    public let people: [String: Profile]
    /// The user's permissions, once they are known.
    public let can: [String]?
    /// The conversation is encrypted end to end, so this library can neither read nor write it.
    public let isSealed: Bool

    public init(
        rows: [WindowRow] = [], isAtStart: Bool = true, isAtEnd: Bool = true, isLoading: Bool = false,
        pins: [Message] = [], typing: [String] = [], people: [String: Profile] = [:], can: [String]? = nil,
        isSealed: Bool = false
    ) {
        (self.rows, self.isAtStart, self.isAtEnd, self.isLoading) = (rows, isAtStart, isAtEnd, isLoading)
        (self.pins, self.typing, self.people, self.can, self.isSealed) = (pins, typing, people, can, isSealed)
    }
}
