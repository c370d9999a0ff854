import Foundation
import FoundationNetworking
import ParleyChat
import PlainSocket

@ChatActor
func write(_ line: JSON) {
    try? FileHandle.standardOutput.write(contentsOf: JSONEncoder().encode(line) + [10])
}

func fetchToken(_ url: String) async throws -> Credentials {
    let (body, response) = try await URLSession.shared.data(from: URL(string: url)!)
    guard (response as? HTTPURLResponse)?.statusCode == 200 else { throw URLError(.badServerResponse) }
    return .token(String(decoding: body, as: UTF8.self))
}

/// Opens and closes chats, and answers commands.
@ChatActor
final class Adapter {
    private var app: App?

    /// Only the commands that open or close a chat hold back the next one.
    func begin(_ id: JSON?, _ name: String, _ fields: JSON) async {
        let task = Task(priority: .userInitiated) {
            var isQueued = false
            do {
                let result = try await carryOut(name, fields) {
                    isQueued = true
                    write(["id": id, "queued": true])
                }
                write(["id": id, "ok": result])
            } catch let error as ParleyError {
                if error.kind == .closed && isQueued { return }  // The next chat sends it.
                write(["id": id, "error": ["code": error.code, "text": error.text] as JSON])
            }
        }
        if ["open", "close", "logout"].contains(name) { _ = await task.result }
    }

    func close() async {
        await app?.close()
        app = nil
    }

    private func carryOut(_ name: String, _ x: JSON, onQueued: @ChatActor () -> Void) async throws -> JSON {
        switch name {
        case "open":
            var options = ChatOptions()
            options.openSocket = { PlainSocket(url: $0) }
            options.maxBacklog = x.number("max_backlog") ?? 0
            options.mediaCacheBytes = x.number("media_cache_bytes") ?? options.mediaCacheBytes
            let store = SQLiteStore(folder: URL(fileURLWithPath: x.text("store")))
            let url = URL(string: x.text("url"))!
            app = App(
                try await Chat.connect(url: url, user: x.text("user"), store: store, options: options) {
                    x["tokens"] == .null ? .jwt(x.text("jwt")) : try await fetchToken("\(x.text("tokens"))/\($0)")
                })
        case "close":
            await close()
        case "logout":
            try await app?.chat.logout()
            await close()
        default:
            guard let app else { throw ParleyError(.closed, .closed, "no chat is open") }
            return try await app.carryOut(name, x, onQueued)
        }
        return [:]
    }
}
