// Runs the vectors that all SDKs share (tests/clients/README.md, "Test vectors").

import Foundation
import Testing

@testable import ParleyChat

private func vectors(_ file: String, _ name: String) throws -> (group: JSON, cases: [JSON]) {
    let bytes = try Data(contentsOf: URL(fileURLWithPath: "../../../tests/clients/vectors/\(file).json"))
    let group = try JSONDecoder().decode(JSON.self, from: bytes)[name]
    let cases = [JSON](json: group["cases"])
    try #require(!cases.isEmpty)
    return (group, cases)
}

extension JSON {
    fileprivate func text(_ name: String) -> String { String(json: self[name]) }
    fileprivate func texts(_ name: String) -> [String] { [String](json: self[name]) }
    fileprivate func number(_ name: String) -> Int { Int(json: self[name]) }
}

private func summary(of record: Message) -> String {
    var parts = [String(record.seq)]
    guard let x = record.content else { return parts[0] }
    parts.append(x.text ?? "")
    for (reaction, count) in x.reactions ?? [:] { parts.append("\(reaction)=\(count)") }
    if let replies = x.replies { parts.append("replies=\(replies)") }
    return parts.joined(separator: " ")
}

@Test func listVectors() throws {
    let (group, cases) = try vectors("list", "lists")
    for x in cases {
        let given = x["filter"]
        let tags = given.texts("tags") + [given.text("tag")].filter { !$0.isEmpty }
        let filter = ListFilter(
            tags: tags, title: given.text("title"), unread: given["unread"] == true, hidden: given["which"] == "hidden")
        let rows = filter.select([Conversation](json: group["rows"]))
        let (ids, sums) = (rows.map { $0.conversation }, x["totals"])
        #expect(ids == x.texts("ids"))
        if sums == .null { continue }
        let expected = ListTotals(
            total: sums.number("total"), unread: sums.number("unread"), mutedUnread: sums.number("muted_unread"),
            mentions: sums.number("mentions"), threadMentions: sums.number("thread_mentions"))
        #expect(ListTotals(of: rows, now: group.number("now")) == expected)
    }
}

@Test func recordVectors() throws {
    let (group, cases) = try vectors("list", "records")
    for x in cases {
        let record = Message(json: x["record"])
        var row = Conversation(json: group["row"]).revised(by: record).followed(by: record, "ada").json
        row["last"] = row["last"]["text"]
        for (name, value) in [String: JSON](json: x["expected"]) { #expect(row[name] == value, "\(x["name"])") }
    }
}

@Test func foldingVectors() throws {
    for x in try vectors("cache", "folding").cases {
        let timeline = Timeline(from: 1, head: 0, thread: Int?(json: x["thread"]))
        for record in [Message](json: x["records"]) {
            timeline.fold(record, "ada")
            timeline.append(record)
        }
        let shown = timeline.shown().map(summary)
        #expect(shown == x.texts("shown"))
    }
}

@ChatActor @Test func linkVectors() throws {
    let (group, cases) = try vectors("cache", "links")
    let signer = LinkSigner(group.text("user"))
    signer.receive(ServerFrame(json: ["session": group]))
    for x in cases {
        signer.now = { x.number("seconds") * 1_000_000 }
        let signed = signer.sign(x.text("link"))
        #expect(signed == x.text("expected"))
    }
}

@Test func mediaKeyVectors() throws {
    for x in try vectors("cache", "media_keys").cases { #expect(MediaLink(x.text("link"))?.key == x.text("key")) }
}

@ChatActor @Test func evictionVectors() async throws {
    for x in try vectors("cache", "eviction").cases {
        let folder = FileManager.default.temporaryDirectory.appendingPathComponent("parley-swift-\(UUID())")
        try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
        defer { try? FileManager.default.removeItem(at: folder) }
        let cache = DiskCache(folder, limit: x.number("limit"))
        for load in [[JSON]](json: x["loads"]) {
            let key = String(json: load[0])
            if await cache.read(key) == nil { await cache.write(key, Data(count: Int(json: load[1]))) }
        }
        let kept = DiskCache(folder, limit: .max).names.sorted()
        #expect(kept == x.texts("kept"))
    }
}

@Test func httpVectors() throws {
    for x in try vectors("retry", "http").cases {
        let error = ParleyError(status: x.number("status"), body: Data(x.text("body").utf8), pause: 0)
        #expect(error.isRetryable.json == x["retryable"], "\(x)")
    }
}

@Test func backoffVectors() throws {
    for x in try vectors("retry", "backoff").cases {
        let pauses = (1...100).map { _ in backoff(x.number("failures"), isAway: x["background"] == true) }
        let isWithin = pauses.allSatisfy((x.number("least")...x.number("most")).contains)
        #expect(isWithin, "\(x)")
    }
}
