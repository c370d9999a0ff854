/// Writes one message in pieces (docs/build/clients.md, "Streamed messages").
@ChatActor
final class GrowingWriter: Listener {
    private let session: Session
    private let sealed: SealedConversations
    private let to: String
    private let place: JSON  // The message's reply and thread.
    private let stoppable: Bool?
    private let counter = String(Int.random(in: 1..<1 << 52))
    private let woken = Signal()
    private var isWoken = false
    private var text = ""
    private var held = 0  // The bytes that the node has.
    private var isOver = false
    private var failure: (any Error)?

    init(_ session: Session, _ sealed: SealedConversations, to: String, place: JSON, stoppable: Bool) {
        (self.session, self.sealed, self.to, self.place) = (session, sealed, to, place)
        self.stoppable = stoppable ? true : nil
    }

    func write<Pieces: AsyncSequence & Sendable>(_ pieces: Pieces) async throws -> Sent where Pieces.Element == String {
        let feeder = Task {
            do { try await feed(pieces) } catch { failure = error }
            isOver = true
            wake()
        }
        session.listeners.append(self)
        defer {
            session.remove(self)
            feeder.cancel()
        }
        do {
            let sent = try await repeatSteps()
            if let failure { throw failure }
            return sent
        } catch {
            throw failure ?? error
        }
    }

    func receive(_ frame: ServerFrame) {
        if frame.session != nil || frame.piece?.over == true && frame.piece?.counter == counter { wake() }
    }

    private var unsent: String { String(decoding: text.utf8.dropFirst(held), as: UTF8.self) }

    private nonisolated func feed<Pieces: AsyncSequence>(_ pieces: Pieces) async throws where Pieces.Element == String {
        for try await piece in pieces { try await append(piece) }
    }

    private func wake() {
        isWoken = true
        woken.fire()
    }

    private func append(_ piece: String) throws {
        guard text.utf8.count + piece.utf8.count <= Limits.maxTextBytes else {
            throw ParleyError(.refused, .tooLarge, "a message has at most \(Limits.maxTextBytes) bytes")
        }
        text += piece
        wake()
    }

    private func repeatSteps() async throws -> Sent {
        while true {
            try await woken.wait(Limits.growingKeepalive) { isWoken || isOver || !unsent.isEmpty }
            try await session.awaitOnline()
            isWoken = false
            do {
                if let sent = try await step() { return sent }
            } catch let error as ParleyError {
                let hasLostText = failure != nil && error.code == .unknownMessage
                guard hasLostText || error.isTransient else { throw error }
                if hasLostText { held = 0 }
                wake()
                try await delay(error.retryAfterMs)
            }
            try await delay(Limits.shortestWait)  // The next piece has all that came meanwhile.
        }
    }

    private func step() async throws -> Sent? {
        let fields: JSON
        if isOver && failure == nil {
            fields = place.with(["step": "end", "text": text])
        } else if !unsent.isEmpty || held > 0 && !isOver {
            fields = place.with(["offset": held, "text": unsent, "stoppable": stoppable])
        } else if !isOver {
            return nil
        } else if held > 0 {
            fields = ["step": "interrupt"]
        } else {
            throw ParleyError(.refused, .badText, "nothing was written")
        }
        let answer = try await sealed.request("grow", fields.with(["to": to, "counter": counter]))
        held = answer.grown?.held ?? held
        return answer.sent
    }
}
