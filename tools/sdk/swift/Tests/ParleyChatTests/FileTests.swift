import Foundation
import ParleyChat
import Testing

/// iOS moves an app's container at an update. The sizes lie at the edges of SHA-256's blocks, and of a part.
@Test func filesArriveFromAStoreThatHasMoved() async throws {
    try await Stage.play { s in
        let contents = [Data()] + [55, 56, 64, 1 << 20 + 1].map { Data(repeating: 7, count: $0 - 1) + [8] }
        let ada = try await s.connect(s.ada, .offline)
        try await ada.enqueue(SendMessageBody(), files: contents.map { OutgoingFile($0, name: "a") }, to: s.bob)
        #expect(try ada.window(s.bob).state.rows.map(\.progress) == [0])
        await ada.close()
        try FileManager.default.moveItem(at: s.path(s.ada), to: s.path("moved"))
        _ = try await s.connect(s.ada, store: "moved")
        let bob = try await s.connect(s.bob)
        let state = try await first(of: bob.window(s.ada).states) { !$0.rows.isEmpty }
        for (index, content) in contents.enumerated() {
            try await bob.download(#require(state.rows[0].message.content), index: index, to: s.path("got"))
            #expect(try Data(contentsOf: s.path("got")) == content)
        }
    }
}

@Test func aFileThatCannotBeReadIsRefusedAndHoldsNothingBack() async throws {
    try await Stage.play { s in
        let ada = try await s.connect(s.ada)
        for url in [s.path("missing"), s.folder] {
            let files = [OutgoingFile(Data([1]), name: "good"), OutgoingFile(url)]
            await expect(.badFile) { try await ada.enqueue(SendMessageBody(), files: files, to: s.bob) }
        }
        #expect(try await ada.send("next", to: s.bob).seq == 1)
        #expect(try s.files(in: s.ada).allSatisfy { $0.contains("sqlite") })
    }
}

@Test func aFailedDownloadLeavesItsTarget() async throws {
    try await Stage.play { s in
        let ada = try await s.connect(s.ada)
        try await ada.sendFile(OutgoingFile(Data([1]), name: "a"), to: s.bob)
        let message = try #require(try ada.window(s.bob).state.rows[0].message.content)
        await expect(.malformed) { try await ada.download(message, index: 1, to: s.path("old")) }
        await expect(.storeFailed) { try await ada.download(message, to: s.path(s.ada)) }
        try Data([9]).write(to: s.path("old"))
        try await ada.recall(1, in: s.bob)
        await expect(.unknownFile) { try await ada.download(message, to: s.path("old")) }
        #expect(try Data(contentsOf: s.path("old")) == Data([9]))
        #expect(try s.files(in: ".").sorted() == [s.ada, "old"])
    }
}

@Test func anUploadedPictureBecomesTheAvatar() async throws {
    try await Stage.play { s in
        let ada = try await s.connect(s.ada)
        let avatar = "file:" + (try await ada.uploadPicture(Data("GIF89a".utf8) + Data(count: 20)))
        try await ada.request(SetProfileRequest(avatar: avatar))
        #expect(try await ada.request(ProfileRequest()).avatar == avatar)
    }
}

@Test func aTokenThatHttpRefusesIsNotKeptAfterALogout() async throws {
    try await Stage.play { s in
        let phone = try await s.connect(s.ada)
        try await phone.awaitOnline()
        await phone.close()
        try await s.connect(s.ada, store: "tablet").request(RevokeRequest(others: true))
        try await s.connect(s.ada, .offline).logout()
        #expect(try SQLiteStore(folder: s.path(s.ada)).open() == [:])
    }
}
