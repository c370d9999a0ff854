import Foundation
import ParleyChat

@MainActor
func greetBob(url: URL, token: String, folder: URL, options: ChatOptions, show: ([String]) -> Void) async throws {
    let store = SQLiteStore(folder: folder)
    let chat = try await Chat.connect(url: url, user: "ada", store: store, options: options) { _ in .token(token) }
    try await chat.enqueue(SendMessageBody(text: "Hello"), to: "@bob")
    for await state in try await chat.window("@bob").states {  // It ends when the task is cancelled.
        show(state.rows.map { "\($0.message.content?.text ?? "") (\($0.receipt?.rawValue ?? "waiting"))" })
    }
    await chat.close()
}
