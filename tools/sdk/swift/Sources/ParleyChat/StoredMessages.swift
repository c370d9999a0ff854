/// The store has all replies to `root` from the seq `from` on.
struct ThreadExtent: Codable {
    let root: Int
    let from: Int
}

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
    var threads: [ThreadExtent]?
    private var staleRoots: Set<Int>?  // A store before release 0.6.0 lacks it.

    /// The threads of these roots must be read again.
    var staleThreads: Set<Int> {
        get { staleRoots ?? [] }
        set { staleRoots = newValue }
    }
    var isNew: Bool { head == 0 && answered.isEmpty }
}

/// The rows of one conversation in the store. Its messages are decoded at their first use.
@ChatActor
final class StoredMessages {
    private(set) lazy var tail = Timeline(from: extent.from, head: extent.head, records: load(folder(of: nil)))
    private(set) lazy var pins = Timeline(from: 1, head: .max, records: load(pinFolder))
    /// The last replies of the threads that were shown. The one that was shown last is last.
    lazy var threads = (extent.threads ?? []).map {
        Timeline(from: $0.from, head: extent.head, thread: $0.root, records: load(folder(of: $0.root)))
    }

    private let id: String
    private let extent: Extent
    private let rows: Rows
    private var saved: [String: [Int: Message]] = [:]  // By the folders of their keys, and their seqs.
    private lazy var savedNames: Set<String>? = rows.get(Key.cachedNames + id)

    init(_ id: String, _ extent: Extent, _ rows: Rows) { (self.id, self.extent, self.rows) = (id, extent, rows) }

    /// The records that the store has after the next `save`.
    var records: [Message] { extent.isLeft ? [] : (threads + [tail, pins]).flatMap(\.records) }
    /// The users whom the stored records name. A store before release 0.6.0 has no row for them.
    var names: Set<String> { savedNames ?? saveNames() }

    /// Returns whether the store has lost a name.
    func save() -> Bool {
        let timelines = (threads + [tail]).map { (folder(of: $0.thread), $0) } + [(pinFolder, pins)]
        var expiries = extent.answered.compactMap { $0.sent?.expires }
        var gone = saved
        saved = [:]
        for (folder, timeline) in extent.isLeft ? [] : timelines {
            for record in timeline.records {
                let seq = record.seq
                if gone[folder]?.removeValue(forKey: seq) != record { rows.put("\(folder)\(seq)", record) }
                saved[folder, default: [:]][seq] = record
                if let expiry = record.expiry { expiries.append(expiry) }
            }
        }
        for (folder, records) in gone {
            for seq in records.keys { rows.delete("\(folder)\(seq)") }
        }
        extent.from = extent.isLeft ? tail.head + 1 : tail.from
        extent.threads = extent.isLeft ? [] : threads.map { ThreadExtent(root: $0.thread ?? 0, from: $0.from) }
        extent.expires = expiries.min()
        extent.reacted = [:]
        rows.put(Key.cachedExtent + id, extent)
        let before = savedNames ?? []
        return !saveNames().isSuperset(of: before)
    }

    private var pinFolder: String { "\(Key.cachedPin)\(id)/" }

    private func folder(of thread: Int?) -> String {
        thread.map { "\(Key.cachedReply)\(id)/\($0)/" } ?? "\(Key.cachedMessage)\(id)/"
    }

    private func saveNames() -> Set<String> {
        let next = Set(records.flatMap(\.names))
        if next != savedNames { rows.put(Key.cachedNames + id, next.sorted()) }
        savedNames = next
        return next
    }

    private func load(_ folder: String) -> [Message] {
        let records = Array(rows.load(folder, as: Message.self).values)
        for record in records { saved[folder, default: [:]][record.seq] = record }
        return records.map { x in extent.reacted[x.seq].map { x.withOwnReactions(Set($0.filter { $1 > 0 }.keys)) } ?? x
        }
    }
}
