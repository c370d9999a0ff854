// The parts of media, threads, lists and watches that the conformance suite does not reach.

import Foundation
import ParleyChat
import PlainSocket
import Testing

@MainActor @Test func aModelOfAPreviewShowsItsRowsAndThenThoseOfAStream() async {
    let message = Message(json: ["type": "message", "text": "preview"])
    let row = WindowRow(id: "1", message: message, unsent: Unsent(key: 1, conversation: "a"))
    let model = ChatModel(WindowState(rows: [row]))
    #expect(model.value.texts == ["preview"])
    let (states, source) = AsyncStream.makeStream(of: WindowState.self)
    source.yield(WindowState(isLoading: true))
    source.finish()
    await model.follow(states)
    #expect(model.value.isLoading)
    let list = ListState(conversations: [ListRow(conversation: Conversation(json: ["title": "Tea"]))])
    #expect(list.conversations.map(\.title) == ["Tea"])
}

@Test func aDamagedMediaCacheIsOnlyAMiss() async throws {
    try await Stage.play { s in
        let (ada, picture) = (try await s.connect(s.ada), Data("GIF89a".utf8) + Data(count: 20))
        try await ada.sendFile(OutgoingFile(picture, name: "a.gif", type: "image/gif"), to: s.bob)
        let state = try await first(of: ada.window(s.bob).states) { $0.rows.first?.message.content?.file?.url != nil }
        let file = try #require(state.rows[0].message.content?.file)
        _ = try await ada.media(file)
        let cached = try #require(try s.files(in: s.ada).first { $0.contains("media") })
        try FileManager.default.removeItem(at: s.path("\(s.ada)/\(cached)"))
        #expect(try await ada.media(file, thumbnail: true) == picture)
        await ada.close()
        #expect(try await s.connect(s.ada, .offline).media(file) == picture)
    }
}

@Test func theThreadThatWasShownLastKeepsItsReplies() async throws {
    try await Stage.play { s in
        try await s.node.call("PUT", "room-types/team", ["threads_apart": true])
        let bob = try await s.connect(s.bob)
        let members = [bob.user, String(s.ada.dropFirst())]
        let room = Change(
            json: try await s.node.call("POST", "rooms", ["title": "a", "members": members, "type": "team"])
        ).room
        let (short, long) = (try await bob.send("short", to: room).seq, try await bob.send("long", to: room).seq)
        let texts = (1...200).map { String($0) }
        try await bob.send(SendMessageBody(text: "needle", thread: short), to: room)
        for text in texts { try await bob.enqueue(SendMessageBody(text: text, thread: long), to: room) }
        try await first(of: bob.unsent) { $0.isEmpty }
        await bob.close()
        let ada = try await s.connect(s.ada)
        try await first(of: ada.window(room, thread: short).states) { $0.texts == ["needle"] }
        try await first(of: ada.window(room, pageSize: 200, thread: long).states) { $0.texts == texts && $0.isAtStart }
        await ada.close()
        let offline = try await s.connect(s.ada, .offline)
        #expect(try offline.window(room, thread: short).state.texts == [])
        #expect(try offline.window(room, pageSize: 200, thread: long).state.texts == texts)
    }
}

@Test func aWatchLastsUntilTheLastOfItsStreamsEnds() async throws {
    try await Stage.play { s in
        let roles: JSON = [["name": "audience", "can": ["write"]]]
        try await s.node.call("PUT", "room-types/stream", ["roles": roles, "watcher_role": "audience"])
        let (ada, bob) = (try await s.connect(s.ada), try await s.connect(s.bob))
        let body: JSON = ["title": "a", "members": [bob.user], "type": "stream", "access": "open", "history": "shared"]
        let room = Change(json: try await s.node.call("POST", "rooms", body)).room
        try await bob.send("before", to: room)
        let (window, kept) = (try ada.window(room), try ada.watchRoom(room))
        try await first(of: ada.watchRoom(room)) { $0.watching?.member == false }
        try await ada.send("own", to: room)
        try await bob.send("after", to: room)
        try await first(of: window.states) { $0.texts == ["before", "own", "after"] && $0.can == ["write"] }
        try await first(of: kept) { $0.watching != nil }
        try await first(of: ada.watchRoom(String(repeating: "1", count: 32))) { $0.error?.code == .unknownConversation }
    }
}

@Test func aBadNameDoesNotSpoilThePresenceOfOthers() async throws {
    try await Stage.play { s in
        let (ada, bob) = (try await s.connect(s.ada), try await s.connect(s.bob))
        try await bob.request("set_presence", ["visibility": "everyone"])
        ada.watch(["not a name", s.bob])
        try await first(of: ada.presence) { $0[bob.user]?.state == .online }
        ada.unwatch([bob.user])
        #expect(try await first(of: ada.presence)[bob.user] == nil)
    }
}

@Test func aClosedPushRemovesTheProfileFromAWindow() async throws {
    try await Stage.play { s in
        // Only this push tells of the closing, because it replaces a message of an account that stays open.
        let options = ChatOptions.over {
            FakeNetwork(socket: PlainSocket(url: $0)) { frame in
                guard frame["message"]["text"] == "close" else { return }
                frame = ["people": ["people": [] as JSON, "closed": [frame["message"]["sender_id"]]] as JSON]
            }
        }
        let (ada, bob) = (try await s.connect(s.ada, options), try await s.connect(s.bob))
        try await bob.send("hello", to: s.ada)
        let window = try ada.window(s.bob)
        try await first(of: window.states) { $0.people[bob.user] != nil }
        try await bob.send("close", to: s.ada)
        try await first(of: window.states) { $0.people[bob.user] == nil }
    }
}
