/// The keys of a store, or their beginnings.
enum Key {
    static let identity = "identity"
    static let cursor = "cursor/"
    static let outbox = "outbox/"
    static let revoke = "revoke/"
    static let sealed = "sealed/"
    static let read = "read/"
    static let push = "push"
    static let cache = "cache/"
    static let cachedList = "cache/list"
    static let cachedIsExact = "cache/exact"
    static let cachedRow = "cache/row/"
    static let cachedExtent = "cache/extent/"
    static let cachedMessage = "cache/message/"
    static let cachedReply = "cache/reply/"
    static let cachedNames = "cache/names/"
    static let cachedPin = "cache/pin/"
    static let cachedProfile = "cache/profile/"
    static let profilesChecked = "cache/profiles-checked"
    static let cachedCan = "cache/can/"
    static let cachedMembers = "cache/members/"
}

/// Collects changes of a store, and writes them in the order of the commits.
///
/// A damaged row or a failed write ends the chat, and nothing is written after it.
@ChatActor
final class Rows {
    /// Stages changes that must be written together with all others.
    var beforeCommit: (() -> Void)?
    /// The bytes of all cached messages and pins.
    private(set) var cachedSize = 0

    private let store: any ChatStore
    private let tasks: Tasks
    private var folders: [String: [String: String]] = [:]  // A key's folder ends with its last slash.
    private var staged: [String: String?] = [:]
    private var waitingForStaged: [CheckedContinuation<Void, Never>] = []
    private var waitingForWrite: [CheckedContinuation<Void, Never>] = []
    private var writer: Task<Void, Never>?
    private var failure: ParleyError?
    private var isClosed = false

    init(_ store: any ChatStore, _ loaded: [String: String], _ tasks: Tasks) {
        self.store = store
        self.tasks = tasks
        for (key, text) in loaded { set(key, text) }
        staged = [:]
    }

    var hasChanges: Bool { !staged.isEmpty }

    /// Returns the rows of a folder, by the rest of their keys.
    func load<T: Decodable>(_ folder: String, as type: T.Type = T.self) -> [String: T] {
        var found: [String: T] = [:]
        for key in folders[folder, default: [:]].keys { found[String(key.dropFirst(folder.count))] = get(key) }
        return found
    }

    func get<T: Decodable>(_ key: String) -> T? {
        guard let text = folders[folder(of: key)]?[key] else { return nil }
        let value: T? = decoded(text)
        if value == nil { fail("the store has a damaged row in \(key)") }
        return value
    }

    func put(_ key: String, _ value: some Encodable) {
        do { set(key, try encoded(value)) } catch { fail("the row \(key) cannot be written: \(error)") }
    }

    func delete(_ key: String) { set(key, nil) }

    func clear(_ prefixes: String...) {
        for key in folders.values.flatMap(\.keys) where prefixes.contains(where: key.hasPrefix) { delete(key) }
    }

    /// Returns when all changes so far are durable.
    func commit() async throws {
        try await commitEvenIfCancelled()
        try Task.checkCancellation()
    }

    func commitEvenIfCancelled() async throws {
        beforeCommit?()
        if hasChanges && !isClosed {
            writer = writer ?? Task(priority: .userInitiated) { await writeStaged() }
            await withCheckedContinuation { waitingForStaged.append($0) }
        } else if writer != nil {
            await withCheckedContinuation { waitingForWrite.append($0) }
        }
        if let failure { throw failure }
    }

    /// Releases the store. Later changes are dropped.
    func close() async {
        isClosed = true
        beforeCommit = nil
        await writer?.value
        try? await blocking { [store] in store.close() }
    }

    private func folder(of key: String) -> String { key.lastIndex(of: "/").map { String(key[...$0]) } ?? "" }

    private func set(_ key: String, _ text: String?) {
        let folder = folder(of: key)
        let before = folders[folder]?[key]
        if before == text { return }
        folders[folder, default: [:]][key] = text
        staged.updateValue(text, forKey: key)
        if key.hasPrefix(Key.cachedMessage) || key.hasPrefix(Key.cachedReply) || key.hasPrefix(Key.cachedPin) {
            cachedSize += (text?.utf8.count ?? 0) - (before?.utf8.count ?? 0)
        }
    }

    private func writeStaged() async {
        repeat {
            beforeCommit?()
            let changes = staged
            staged = [:]
            waitingForWrite += waitingForStaged
            waitingForStaged = []
            do {
                if failure == nil { try await blocking { [store] in try store.write(changes) } }
            } catch {
                fail("the store cannot be written: \(error)")
            }
            for waiter in waitingForWrite { waiter.resume() }
            waitingForWrite = []
        } while !waitingForStaged.isEmpty
        writer = nil
    }

    private func fail(_ text: String) {
        failure = failure ?? .store(text)
        tasks.end(.store(text))
    }
}
