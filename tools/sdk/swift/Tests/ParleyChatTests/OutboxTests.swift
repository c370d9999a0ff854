import ParleyChat
import Testing

@Test func aVoteShowsAtOnceSurvivesARestartAndKeepsItsPlace() async throws {
    try await Stage.play { s in
        var ada = try await s.connect(s.ada)
        try await ada.send(SendMessageBody(text: "Lunch?", poll: PollInput(options: ["pizza", "ramen"])), to: s.bob)
        #expect(try await s.connect(s.bob).vote([0], on: 1, in: s.ada).counts == [1, 0])
        try await first(of: ada.window(s.bob).states) { $0.rows.first?.message.content?.tally != nil }
        await ada.close()
        ada = try await s.connect(s.ada, .offline)
        for option in [0, 1] { try await ada.enqueueVote([option], on: 1, in: s.bob) }
        let tally = try #require(try ada.window(s.bob).state.rows.first?.message.content?.tally)
        #expect([tally.counts, tally.chosen, [tally.voters]] == [[1, 1], [1], [2]])
        await ada.close()
        #expect(try await s.connect(s.ada).send("after the votes", to: s.bob).seq == 5)
    }
}

@Test func aRefusedMessageIsRetriedAfterLaterOnesUnderItsId() async throws {
    try await Stage.play { s in
        let (ada, to) = (try await s.connect(s.ada), s.bob + "-late")
        let window = try ada.window(to)
        try await ada.enqueue(SendMessageBody(text: "first"), to: to)
        let row = try await first(of: window.states) { $0.rows.first?.unsent?.refusal != nil }.rows[0]
        _ = try await s.node.token(of: String(to.dropFirst()))
        try await ada.send("second", to: to)
        for isRefused in [true, false] { #expect(try await ada.retry(row.unsent?.key ?? 0) == isRefused) }
        let state = try await first(of: window.states) { $0.rows.last?.message.seq == 2 }
        #expect(state.texts == ["second", "first"])
        #expect(state.rows.last?.id == row.id)
    }
}

@Test func theListShowsAWaitingEditAndAWaitingRecall() async throws {
    try await Stage.play { s in
        var ada = try await s.connect(s.ada)
        try await ada.send("needle", to: s.bob)
        try await first(of: ada.conversations) { $0.first?.conversation.last?.ordinal == 1 }
        await ada.close()
        ada = try await s.connect(s.ada, .offline)
        try await ada.enqueueEdit(1, in: s.bob, to: SendMessageBody(text: "edited"))
        #expect(try await first(of: ada.conversations).map { $0.conversation.last?.content?.text } == ["edited"])
        try await ada.enqueueRecall(1, in: s.bob)
        #expect(try await first(of: ada.conversations).map { $0.conversation.last } == [nil])
    }
}
