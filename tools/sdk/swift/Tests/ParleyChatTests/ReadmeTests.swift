import Foundation
import ParleyChat
import Testing

@Test func theReadmeBeginsWithTheExample() throws {
    let example = try String(contentsOfFile: "Tests/ParleyChatTests/Example.swift", encoding: .utf8)
    let blocks = try String(contentsOfFile: "README.md", encoding: .utf8).components(separatedBy: "```")
    #expect(blocks[1] == "swift\n" + example)
}

@Test func theExampleShowsItsMessageAgainWithoutANetwork() async throws {
    try await Stage.play { s in
        _ = try await s.node.token(of: "bob")
        let token = try await s.node.token(of: "ada")
        for (options, wanted) in [
            (ChatOptions.online, ["Hello (sent)"]), (.offline, ["Hello (sent)", "Hello (waiting)"]),
        ] {
            let (screens, screen) = AsyncStream.makeStream(of: [String].self)
            let app = Task { @MainActor in
                try await greetBob(url: s.node.url, token: token, folder: s.folder, options: options) {
                    screen.yield($0)
                }
            }
            try await first(of: screens) { $0 == wanted }
            app.cancel()
            try await app.value
        }
    }
}
