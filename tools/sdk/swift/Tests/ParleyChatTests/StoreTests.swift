import Foundation
import ParleyChat
import Testing

@Test func aStoreServesOneChatAndOneUser() async throws {
    try await Stage.play { s in
        let ada = try await s.connect(s.ada)
        await expect(.storeFailed) { _ = try await s.connect(s.ada) }
        try await ada.send("undisturbed", to: s.bob)
        await ada.close()
        await expect(.storeFailed) { _ = try await s.connect(s.bob, store: s.ada) }
        try await s.connect(s.ada).awaitOnline()
    }
}

/// iOS ends an app without a warning, so its store is never closed.
@Test func aStartAfterAKillErasesDeletedRowsFromTheFiles() async throws {
    try await Stage.play { s in
        let store = SQLiteStore(folder: s.path("running"))
        _ = try store.open()
        try store.write(["a": "needle", "b": "stays"])
        try store.write(["a": nil])
        try FileManager.default.copyItem(at: s.path("running"), to: s.path("killed"))
        let next = SQLiteStore(folder: s.path("killed"))
        #expect(try next.open() == ["b": "stays"])
        for name in try s.files(in: "killed") {
            #expect(try Data(contentsOf: s.path("killed/\(name)")).range(of: Data("needle".utf8)) == nil)
        }
        for opened in [store, next] { opened.close() }
    }
}

@Test func aDamagedEntryIsReportedAndKeepsItsFile() async throws {
    try await Stage.play { s in
        let ada = try await s.connect(s.ada, .offline)
        try await ada.enqueue(SendMessageBody(), files: [OutgoingFile(Data([1]), name: "a")], to: s.bob)
        await ada.close()
        let store = SQLiteStore(folder: s.path(s.ada))
        try store.write(store.open().filter { $0.key.hasPrefix("outbox/") }.mapValues { _ in "{" })
        store.close()
        await expect(.storeFailed) { _ = try await s.connect(s.ada) }
        #expect(try s.files(in: s.ada).count == 2)
    }
}

@Test func aFullCacheDropsTheOldestConversation() async throws {
    try await Stage.play { s in
        var options = ChatOptions.online
        options.cacheSize = 15_000
        let (ada, text) = (try await s.connect(s.ada, options), String(repeating: "x", count: 10_000))
        for to in [s.bob, s.ada] {
            try await ada.send(text, to: to)
            try await first(of: ada.window(to).states) { $0.rows.last?.message.ordinal == 1 }
        }
        await ada.close()
        let next = try await s.connect(s.ada, .offline)
        #expect(try [s.bob, s.ada].map { try next.window($0).state.rows.count } == [0, 1])
    }
}

@Test func aStoreOfRelease040OpensWithItsTokenItsCacheAndItsOutbox() async throws {
    try await Stage.play { s in
        try FileManager.default.copyItem(atPath: "Tests/store-0.4.0", toPath: s.path("@old").path)
        let old = try await s.connect("@old", .offline) { _ in throw ParleyError(.refused, .failed, "asked") }
        try await first(of: old.states) { if case .offline(let error) = $0 { error.code == .retry } else { false } }
        let state = try old.window("@old").state
        #expect(state.texts == ["cached", "unsent"])
        #expect(state.rows.first?.reacted == ["yes"])
        #expect(try await first(of: old.conversations).map(\.conversation.head) == [2])
        await old.close()
        let window = try await s.connect("@old").window("@old")
        try await first(of: window.states) { $0.texts == ["unsent"] && $0.rows[0].message.seq == 1 }
    }
}
