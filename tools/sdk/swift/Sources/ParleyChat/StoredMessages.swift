/// The stored state of a cached conversation, without its messages.
final class Extent: Codable {
    var from = 1
    var head = 0
    /// The highest seq that is known to exist.
    var wanted = 0
    /// The messages up to here must be read again.
    var doubted: Int?
    /// The time of the last activity.
    var active = 0
    /// The time at which the first stored message disappears.
    var expires: Int?
    /// The user has left, so the store gets no messages.
    var isLeft = false
    var needsPage = false
    var keepsPins = false
    var needsPins = false
    /// These messages must be read again.
    var outdated: Set<Int> = []
    /// The node has stored these own entries behind `head`. Windows show them until their records come.
    var answered: [Entry] = []
    /// Release 0.4.0 kept the user's reactions here, by message. A negative value stands for `unreact`.
    var reacted: [Int: [String: Int]] = [:]

    var isNew: Bool { head == 0 && answered.isEmpty }
}

/// The rows of one conversation in the store. Its messages are decoded at their first use.
@ChatActor
final class StoredMessages {
    private(set) lazy var tail = Timeline(from: extent.from, head: extent.head, records: load(Key.cachedMessage))
    private(set) lazy var pins = Timeline(from: 1, head: .max, records: load(Key.cachedPin))

    private let id: String
    private let extent: Extent
    private let rows: Rows
    private var saved: [String: [Int: Message]] = [:]  // By the beginnings of their keys, and their seqs.

    init(_ id: String, _ extent: Extent, _ rows: Rows) { (self.id, self.extent, self.rows) = (id, extent, rows) }

    func save() {
        var expiries = extent.answered.compactMap { $0.sent?.expires }
        for (prefix, timeline) in [(Key.cachedMessage, tail), (Key.cachedPin, pins)] {
            var gone = saved.removeValue(forKey: prefix) ?? [:]
            for record in extent.isLeft ? [] : timeline.records {
                let seq = record.seq
                if gone.removeValue(forKey: seq) != record { rows.put("\(prefix)\(id)/\(seq)", record) }
                saved[prefix, default: [:]][seq] = record
                if let expiry = record.expiry { expiries.append(expiry) }
            }
            for seq in gone.keys { rows.delete("\(prefix)\(id)/\(seq)") }
        }
        extent.from = extent.isLeft ? tail.head + 1 : tail.from
        extent.expires = expiries.min()
        extent.reacted = [:]
        rows.put(Key.cachedExtent + id, extent)
    }

    private func load(_ prefix: String) -> [Message] {
        let records = Array(rows.load("\(prefix)\(id)/", as: Message.self).values)
        for record in records { saved[prefix, default: [:]][record.seq] = record }
        return records.map { x in extent.reacted[x.seq].map { x.withOwnReactions(Set($0.filter { $1 > 0 }.keys)) } ?? x
        }
    }
}
