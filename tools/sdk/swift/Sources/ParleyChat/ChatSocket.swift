import Foundation

#if canImport(FoundationNetworking)
    import FoundationNetworking
#endif

/// A WebSocket with the subprotocol `parley.json.1`, which answers pings by itself.
///
/// A chat has at most one `send` and one `receive` under way. Both wait until the socket is open.
public protocol ChatSocket: Sendable {
    func send(_ text: String) async throws

    /// Returns the next message. Throws when the socket has closed, or cannot be opened.
    func receive() async throws -> String

    /// Closes the socket at once, and makes the calls that are waiting throw.
    func cancel()
}

struct URLSessionSocket: ChatSocket {
    private let task: URLSessionWebSocketTask

    init(url: URL, session: URLSession) {
        task = session.webSocketTask(with: url, protocols: ["parley.json.1"])
        // The node joins frames into one message, and escapes in JSON take up to six bytes for one.
        task.maximumMessageSize = 64 << 20
        task.resume()
    }

    func send(_ text: String) async throws {
        try await task.send(.string(text))
    }

    func receive() async throws -> String {
        guard case .string(let text) = try await task.receive() else { throw URLError(.cannotParseResponse) }
        return text
    }

    func cancel() {
        task.cancel()
    }
}
