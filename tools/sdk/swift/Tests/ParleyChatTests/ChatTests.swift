import Foundation
import PlainSocket
import Testing

@testable import ParleyChat

@Test func typedRequestsMakeARoomVoteAndSearch() async throws {
    try await Stage.play { s in
        let (ada, bob) = (try await s.connect(s.ada), try await s.connect(s.bob))
        let room = try await ada.request(CreateRoomRequest(title: "Lunch", members: [bob.user])).room
        let window = try ada.window(room)
        let data: [String: JSON] = ["all": [1, 1.5, true, "1", .null, ["big": Int.max]]]
        let poll = SendMessageBody(text: "Pizza?", data: data, poll: PollInput(options: ["yes", "no"]))
        let seq = try await ada.send(poll, to: room).seq
        try await bob.request(VoteRequest(conversation: room, seq: seq, options: [1]))
        try await first(of: window.states) { $0.rows.last?.message.content?.tally?.counts == [0, 1] }
        let found = try await bob.request(SearchRequest(conversation: room, text: "pizza"))
        #expect(found.messages.map { $0.content?.data } == [data])
    }
}

@Test func aLiveRoomShowsAnOwnMessageOnceAndUnderOneId() async throws {
    try await Stage.play { s in
        let ada = try await s.connect(s.ada)
        let room = try await ada.request(CreateRoomRequest(title: "Stage", live: true)).room
        let window = try ada.window(room)
        try await ada.enqueue(SendMessageBody(text: "1"), to: room)
        let id = window.state.rows.last?.id
        try await ada.send("2", to: room)
        #expect(window.state.texts == ["1", "2"])
        #expect(window.state.rows.dropLast().last?.id == id)
    }
}

/// The node takes a page's `head` after it has read the records.
@Test func aMessageThatOnlyTheHeadOfAPageCountsIsShown() async throws {
    try await Stage.play { s in
        let bob = try await s.connect(s.bob)
        try await bob.send("1", to: s.ada)
        let options = ChatOptions.over { url in
            FakeNetwork(socket: PlainSocket(url: url)) {
                if ServerFrame(json: $0).history?.messages.count == 1 { $0["history"]["head"] = 2 }
            }
        }
        let window = try await s.connect(s.ada, options).window(s.bob)
        try await first(of: window.states) { $0.texts == ["1"] && $0.can != nil }
        try await bob.send("2", to: s.ada)
        try await first(of: window.states) { $0.texts == ["1", "2"] }
    }
}

@Test func wrongValuesAreRefusedAndTheChatGoesOn() async throws {
    try await Stage.play { s in
        let ada = try await s.connect(s.ada)
        let nowhere = SendMessageBody(location: LocationInput(latitude: .nan, longitude: 0))
        await expect(.malformed) { try await ada.send(nowhere, to: s.bob) }
        await expect(.malformed) { try await ada.send("no @", to: "bob") }
        await expect(.tooLarge) { try await ada.send(String(repeating: "x", count: 300_000), to: s.bob) }
        await expect(.malformed) { _ = try ada.window(s.bob, pageSize: 0) }
        await expect(.malformed) { try await ada.markRead(-1, in: s.bob) }
        await expect(.malformed) { try await ada.request("ping", 1) }
        await expect(.unknownUser) { try await ada.send("lost", to: "@nobody") }
        #expect(try await first(of: ada.unsent).isEmpty)
        try await ada.send("fine", to: s.bob)
        try await ada.markRead(.max, in: s.bob)
        try await first(of: ada.window(s.bob, thread: .max).states) { !$0.isLoading }
        try await first(of: ada.window(s.bob, pageSize: .max, at: .max).states) { $0.texts == ["fine"] }
        await ada.close()
        await expect(.closed) { try await ada.send("late", to: s.bob) }
    }
}

@Test func aCancelledTaskTakesNoMessageBackAndLosesNoRefusal() async throws {
    try await Stage.play { s in
        let ada = try await s.connect(s.ada)
        for to in [s.bob, "@nobody"] { Task { try await ada.send("kept", to: to) }.cancel() }
        try await first(of: ada.unsent) { $0.map { $0.refusal?.code } == [.unknownUser] }
        #expect(try ada.window(s.bob).state.texts == ["kept"])
    }
}

@Test func aMessageWhoseHandlerThrowsComesAgain() async throws {
    try await Stage.play { s in
        let ada = try await s.connect(s.ada)
        try await ada.awaitOnline()
        try await s.connect(s.bob).send("again", to: s.ada)
        for _ in 1...2 {
            await expect(.failed) { try await ada.forEachMessage { throw ParleyError(.refused, .failed, $0.sender) } }
        }
    }
}

@Test func aLoginThatThrowsIsRepeatedAndOneThatHangsHoldsNoCloseBack() async throws {
    try await Stage.play { s in
        let (thrown, hangs, released) = (Promise<Void>(), Promise<Void>(), Promise<Void>())
        let ada = try await s.connect(s.ada) { @ChatActor _ in
            if thrown.result == nil {
                thrown.succeed(())
                throw CancellationError()
            }
            hangs.succeed(())
            try await Task { try await released.value() }.value
            return .token("")
        }
        try await hangs.value()
        await ada.close()
        released.succeed(())
    }
}

@Test func aLogoutEmptiesTheScreensAndReleasesTheChat() async throws {
    try await Stage.play { s in
        weak var store: SQLiteStore?
        do {
            let (opened, token) = (SQLiteStore(folder: s.folder), try await s.node.token(of: s.ada.withoutAt))
            store = opened
            let ada = try await Chat.connect(url: s.node.url, user: s.ada, store: opened, options: .online) { _ in
                .token(token)
            }
            let (list, states) = (ada.conversations, try ada.window(s.bob).states)
            try await ada.send("private", to: s.bob)
            try await first(of: list) { !$0.isEmpty }
            try await first(of: states) { !$0.rows.isEmpty }
            try await ada.logout()
            try await first(of: list) { $0.isEmpty }
            try await first(of: states) { $0.rows.isEmpty }
        }
        while store != nil { try await delay(1) }
    }
}

@Test func aReadMarkAndTypingReachTheOtherWindow() async throws {
    try await Stage.play { s in
        let (ada, bob) = (try await s.connect(s.ada), try await s.connect(s.bob))
        let window = try bob.window(s.ada)
        try await ada.send("Hello", to: s.bob)  // A stranger would get no receipts.
        try await bob.send("Well?", to: s.ada)
        try await ada.markRead(2, in: s.bob).value
        try await first(of: window.states) { $0.rows.last?.receipt == .read }
        ada.typing(in: s.bob)
        try await first(of: window.states) { $0.typing == [ada.user] }
    }
}

@Test func anOwnReactionIsKnownAfterARestartAndCountsOnce() async throws {
    try await Stage.play { s in
        let ada = try await s.connect(s.ada)
        try await ada.react("yes", to: ada.send("Agreed?", to: s.bob).seq, in: s.bob)
        try await ada.send("Good", to: s.bob)
        try await first(of: ada.window(s.bob).states) { $0.rows.last?.message.ordinal == 2 }
        await ada.close()
        let next = try await s.connect(s.ada, .offline)
        let window = try next.window(s.bob)
        #expect(window.state.rows[0].reacted == ["yes"])
        for on in [true, false] {
            try await next.enqueueReaction("yes", to: 1, in: s.bob, on: on)
            #expect(window.state.rows[0].message.content?.reactions == (on ? ["yes": 1] : [:]))
        }
    }
}

@Test func mentionsGetPresentNames() {
    let spans: JSON = [["user": "bob", "offset": 3, "length": 4], ["user": "bob", "offset": 7, "length": 99]]
    let message = ContentMessage(json: ["text": "é @bob!", "mention_spans": spans])
    #expect(message.textWithNames(of: ["bob": Profile(json: ["display_name": "Bob B."])]) == "é @Bob B.!")
}

@Test func anAddressKeepsTlsAndItsPath() {
    #expect(Address("https://example.org/chat/")?.stream.absoluteString == "wss://example.org/chat/v1/stream")
    #expect(Address("example.org:7710") == nil)
}
