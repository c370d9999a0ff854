import Foundation
import FoundationNetworking
import ParleyChat
import PlainSocket
import Testing

/// A real node for all tests, from the folder in PARLEY_BIN. It ends with its standard input.
struct Node: Sendable {
    static let shared = Result { try Node() }

    let url: URL
    private let key: String
    private let process = Process()

    private init() throws {
        let output = Pipe()
        process.executableURL = URL(
            fileURLWithPath: try #require(ProcessInfo.processInfo.environment["PARLEY_BIN"]) + "/parleyd")
        process.arguments = ["--dev", "--fixture", "--search", "--log-level", "error"]
        (process.standardInput, process.standardOutput) = (Pipe(), output)
        try process.run()
        let line = try JSONDecoder().decode(JSON.self, from: output.fileHandleForReading.availableData)
        url = try #require(URL(string: String(json: line["url"])))
        key = String(json: line["api_key"])
    }

    /// Makes a device of a user, and the user if there is none.
    func token(of user: String) async throws -> String {
        let session = Session(json: try await call("POST", "users/@\(user)/sessions", [:]))
        return try #require(session.token)
    }

    /// Calls a route as the app's backend.
    @discardableResult
    func call(_ method: String, _ path: String, _ body: JSON) async throws -> JSON {
        var request = URLRequest(url: url.appendingPathComponent("v1/\(path)"))
        (request.httpMethod, request.httpBody) = (method, try JSONEncoder().encode(body))
        request.allHTTPHeaderFields = ["Authorization": "Bearer \(key)", "Content-Type": "application/json"]
        let (answer, _) = try await URLSession.shared.data(for: request)
        return answer.isEmpty ? .null : try JSONDecoder().decode(JSON.self, from: answer)
    }
}

/// Changes the node's frames on their way. Without a socket it is a network that is down.
struct FakeNetwork: ChatSocket {
    var socket: PlainSocket?
    var change: @Sendable (inout JSON) -> Void = { _ in }

    func send(_ text: String) async throws { try await socket?.send(text) }

    func receive() async throws -> String {
        guard let text = try await socket?.receive() else { throw URLError(.notConnectedToInternet) }
        var frames = try JSONDecoder().decode([JSON].self, from: Data((text.hasPrefix("[") ? text : "[\(text)]").utf8))
        for i in frames.indices { change(&frames[i]) }
        return String(decoding: try JSONEncoder().encode(frames), as: UTF8.self)
    }

    func cancel() { socket?.cancel() }
}

extension ChatOptions {
    static let online = over { PlainSocket(url: $0) }
    static let offline = over { _ in FakeNetwork() }

    static func over(_ openSocket: @escaping @Sendable (URL) -> any ChatSocket) -> Self {
        var options = ChatOptions()
        options.openSocket = openSocket
        return options
    }
}

/// Two new users and a temporary folder for one test.
@ChatActor
final class Stage {
    let node: Node
    let folder = FileManager.default.temporaryDirectory.appendingPathComponent("parley-swift-\(UUID())")
    let ada = "@ada\(UInt32.random(in: 0...UInt32.max))"
    let bob = "@bob\(UInt32.random(in: 0...UInt32.max))"
    private var chats: [() -> Chat?] = []

    private init() throws { node = try Node.shared.get() }

    static func play(_ scene: @escaping @ChatActor (Stage) async throws -> Void) async throws {
        let stage = try Stage()
        try FileManager.default.createDirectory(at: stage.folder, withIntermediateDirectories: true)
        for user in [stage.ada, stage.bob] { _ = try await stage.node.token(of: String(user.dropFirst())) }
        let playing = Task { try await scene(stage) }
        let limit = Task {  // Only a test that has failed reaches it.
            try await Task.sleep(for: .seconds(Int(ProcessInfo.processInfo.environment["PARLEY_TIMEOUT"] ?? "") ?? 120))
            playing.cancel()
        }
        let result = await playing.result
        limit.cancel()
        for chat in stage.chats { await chat()?.close() }
        try FileManager.default.removeItem(at: stage.folder)
        try result.get()
    }

    func path(_ name: String) -> URL { folder.appendingPathComponent(name) }

    func files(in name: String) throws -> [String] {
        try FileManager.default.contentsOfDirectory(atPath: path(name).path)
    }

    func connect(_ user: String, _ options: ChatOptions = .online, store: String? = nil, login: ChatLogin? = nil)
        async throws -> Chat
    {
        let newDevice: ChatLogin = { [node] _ in .token(try await node.token(of: String(user.dropFirst()))) }
        let chat = try await Chat.connect(
            url: node.url, user: user, store: SQLiteStore(folder: path(store ?? user)), options: options,
            login: login ?? newDevice)
        chats.append { [weak chat] in chat }
        return chat
    }
}

/// Returns the first value for which the condition holds.
@ChatActor @discardableResult
func first<T: Sendable>(of stream: AsyncStream<T>, line: Int = #line, where holds: (T) -> Bool = { _ in true })
    async throws -> T
{
    var last: T?
    for await value in stream {
        if holds(value) { return value }
        last = value
    }
    throw ParleyError(.closed, .failed, "the stream of line \(line) ended with \(String(describing: last))")
}

@ChatActor
func expect(
    _ code: ErrorCode, at place: SourceLocation = #_sourceLocation, from call: @ChatActor () async throws -> Void
) async {
    var thrown: (any Error)?
    do { try await call() } catch { thrown = error }
    #expect((thrown as? ParleyError)?.code == code, sourceLocation: place)
}

extension WindowState {
    var texts: [String] { rows.compactMap { $0.message.content?.text } }
}
