/// One WebSocket to a node: matches answers to requests, and stays within the node's credit.
@ChatActor
final class Connection {
    private let socket: any ChatSocket
    private var answers: [Int: Promise<ServerFrame>] = [:]
    private var queue: [(id: Int, text: String, cost: Int)] = []
    private var costs: [Int: Int] = [:]  // The requests that have left, and hold credit.
    private var unwritten: [String] = []
    private let written = Signal()
    private let probed = Signal()
    private let ended = Promise<Void>()
    private var lastId = 0
    private var maxRequests = 1
    private var maxBytes = 1
    private var receivedAt = steadyTime()
    private var deadline: Int?  // The connection is dead unless a frame comes by then.
    private var hasAnswered = false

    init(_ socket: any ChatSocket) { self.socket = socket }

    /// Requests leave in the order of the calls.
    @discardableResult
    func request(_ name: String, _ fields: JSON = [:]) async throws -> ServerFrame {
        try Task.checkCancellation()
        guard ended.result == nil else { throw ParleyError.network("the connection broke") }
        lastId += 1
        let text = try Self.text(name, fields, id: lastId)
        let answer = Promise<ServerFrame>()
        answers[lastId] = answer
        queue.append((lastId, text, Limits.pagedRequests.contains(name) ? Limits.pageCredit : text.utf8.count + 256))
        flush()
        return try await answer.value()
    }

    /// Returns a frame, or throws if no node could read it.
    static func text(_ name: String, _ fields: JSON, id: Int? = nil) throws -> String {
        guard fields.depth <= Limits.maxFieldDepth else {
            throw ParleyError.malformed("the request has over \(Limits.maxFieldDepth) levels")
        }
        let text = try encoded(["id": id, name: fields] as JSON)
        guard text.utf8.count <= Limits.maxRequestBytes else {
            let sizes = "the request has \(text.utf8.count) bytes, and a node takes \(Limits.maxRequestBytes)"
            throw ParleyError(.refused, .tooLarge, sizes)
        }
        return text
    }

    /// Sends a frame without waiting for credit or for an answer.
    func tell(_ name: String, _ fields: JSON = [:], id: Int? = nil) {
        do { write(try Self.text(name, fields, id: id)) } catch { ended.fail(error) }
    }

    /// Ends the connection unless it answers soon. An attempt without any answer so far ends at once.
    func doubt() {
        if hasAnswered { probe(Limits.pingTimeoutOnWake) } else { drop() }
    }

    func drop() { ended.fail(ParleyError.network("the device has dropped the connection")) }

    /// Runs `logIn` beside the connection, and throws the error that has ended it.
    func serve(
        onFrame: @escaping @ChatActor (ServerFrame) throws -> Void, logIn: @escaping @ChatActor () async -> Void
    ) async throws {
        let tasks = [
            start { await logIn() }, start { try await self.watch() }, start { try await self.keepWriting() },
            start { try await self.keepReading(onFrame) },
        ]
        defer {
            drop()
            socket.cancel()
            for task in tasks { task.cancel() }
            for (_, answer) in answers.sorted(by: { $0.key < $1.key }) {
                answer.fail(ParleyError.network("the connection broke"))
            }
        }
        try await ended.value()
    }

    private func start(_ work: @escaping @ChatActor () async throws -> Void) -> Task<Void, Never> {
        Task {
            do { try await work() } catch {
                ended.fail(error as? ParleyError ?? .network("the connection has failed: \(error)"))
            }
        }
    }

    private func keepReading(_ onFrame: @ChatActor (ServerFrame) throws -> Void) async throws {
        while true {
            let text = try await socket.receive()
            guard ended.result == nil else { return }
            receivedAt = steadyTime()
            deadline = nil
            hasAnswered = true
            guard let json: JSON = decoded(text) else { throw ParleyError.network("the node sent a malformed frame") }
            let frames = if case .array(let all) = json { all } else { [json] }
            for frame in frames.map(ServerFrame.init(json:)) {
                try onFrame(frame)
                receive(frame)
            }
            flush()
        }
    }

    /// After a failure the reader ends the connection, because a `closing` may still be unread.
    private func keepWriting() async throws {
        while true {
            try await written.wait { !unwritten.isEmpty }
            do { try await socket.send(unwritten.removeFirst()) } catch { break }
        }
        try await delay(Limits.pingTimeoutOnWake)
        drop()
    }

    private func receive(_ frame: ServerFrame) {
        if let welcome = frame.welcome { (maxRequests, maxBytes) = (welcome.creditSends, welcome.creditBytes) }
        if frame.ping != nil { tell("pong") }
        guard let id = frame.id, let answer = answers.removeValue(forKey: id) else { return }
        costs[id] = nil
        if let refusal = ParleyError(frame) { answer.fail(refusal) } else { answer.succeed(frame) }
    }

    private func flush() {
        while let next = queue.first {
            let hasCredit = costs.count < maxRequests && costs.values.reduce(next.cost, +) <= maxBytes
            guard hasCredit || costs.isEmpty else { return }
            costs[next.id] = next.cost
            write(queue.removeFirst().text)
        }
    }

    private func write(_ text: String) {
        guard ended.result == nil else { return }
        unwritten.append(text)
        written.fire()
    }

    /// The ping does not wait for credit, because a refusal is a sign of life too.
    private func probe(_ patience: Int) {
        deadline = min(deadline ?? .max, steadyTime() + patience)
        lastId += 1
        tell("ping", id: lastId)
        probed.fire()
    }

    private func watch() async throws {
        while true {
            let left = (deadline ?? receivedAt + Limits.maxSilence) - steadyTime()
            if left > 0 {
                try await probed.wait(left)
            } else if deadline == nil {
                probe(Limits.pingTimeout)
            } else {
                throw ParleyError.network("the node has not answered a ping")
            }
        }
    }
}
