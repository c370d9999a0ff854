/// A message that is being written. `senderId` and `counter` name it in a `StopGrowingRequest`.
public struct GrowingText: Hashable, Identifiable, Sendable {
    public let sender: String
    public let senderId: String
    public let counter: String
    public let text: String
    public let isStoppable: Bool

    public init(sender: String, senderId: String, counter: String, text: String, isStoppable: Bool = false) {
        (self.sender, self.senderId, self.counter) = (sender, senderId, counter)
        (self.text, self.isStoppable) = (text, isStoppable)
    }

    public var id: String { senderId + counter }
}

/// Puts the pieces of one conversation together (docs/build/clients.md, "Streamed messages").
@ChatActor
final class GrowingReader: Live {
    private final class Text {
        let first: Piece
        var bytes: [UInt8] = []
        var receivedAt = 0
        var askAt = 0
        var isMissing = false

        init(_ first: Piece) { self.first = first }

        func isOf(_ senderId: String, _ counter: String?) -> Bool {
            first.senderId == senderId && first.counter == counter
        }
    }

    private let session: Session
    private let id: String
    private var texts: [Text] = []

    init(_ session: Session, _ id: String) { (self.session, self.id) = (session, id) }

    var isStale: Bool { texts.contains { $0.isMissing } }

    func items() -> [GrowingText] {
        texts.removeAll { $0.receivedAt + Limits.growingForgottenAfter <= steadyTime() }
        return texts.filter { !$0.bytes.isEmpty }.map {
            GrowingText(
                sender: $0.first.sender, senderId: $0.first.senderId, counter: $0.first.counter,
                text: String(decoding: $0.bytes, as: UTF8.self), isStoppable: $0.first.stoppable == true)
        }
    }

    func receive(_ frame: ServerFrame) {
        if let message = frame.message { texts.removeAll { $0.isOf(message.senderId, message.clientId?.counter) } }
        guard let piece = frame.piece, piece.conversation == id else { return }
        let known = texts.first { $0.isOf(piece.senderId, piece.counter) }
        if piece.over == true { return texts.removeAll { $0 === known } }
        if known == nil && frame.id ?? 0 > 0 { return }  // An answer may come after the end.
        let x = known ?? Text(piece)
        let bytes = Array(piece.text.utf8)
        if known == nil { texts.append(x) }
        x.receivedAt = steadyTime()
        if piece.offset == x.bytes.count {
            x.bytes += bytes
        } else if piece.offset == 0 {
            if !x.bytes.starts(with: bytes) { x.bytes = bytes }
        } else if piece.offset > x.bytes.count - bytes.count && x.receivedAt >= x.askAt {
            x.isMissing = true
        }
    }

    func refresh() async throws {
        for x in texts where x.isMissing {
            x.isMissing = false
            x.askAt = steadyTime() + Limits.growingAskAgainAfter
            try await session.request(
                "growing", ["conversation": id, "sender_id": x.first.senderId, "counter": x.first.counter])
        }
    }
}
