import Foundation

private let prefix = "parley-media-"
private let partialSuffix = ".part"

/// Keeps files of up to `limit` bytes in all, and evicts the least recently used. A disk error is only a miss.
@ChatActor
final class DiskCache {
    private let folder: URL
    private let limit: Int
    private var files: [String: (size: Int, lastUse: Int)] = [:]
    private var total = 0
    private var uses = 0

    init(_ folder: URL, limit: Int) {
        (self.folder, self.limit) = (folder, limit)
        var found: [(name: String, size: Int, used: Date)] = []
        for name in (try? FileManager.default.contentsOfDirectory(atPath: folder.path)) ?? [] {
            guard name.hasPrefix(prefix) else { continue }
            let path = folder.appendingPathComponent(name).path
            guard !name.hasSuffix(partialSuffix), let details = try? FileManager.default.attributesOfItem(atPath: path),
                let size = details[.size] as? NSNumber, let used = details[.modificationDate] as? Date
            else {
                unlink(path)
                continue
            }
            found.append((String(name.dropFirst(prefix.count)), size.intValue, used))
        }
        for file in found.sorted(by: { $0.used < $1.used }) { add(file.name, file.size) }
    }

    var names: some Collection<String> { files.keys }

    func contains(_ name: String) -> Bool { files[name] != nil }

    func read(_ name: String) async -> Data? {
        guard contains(name) else { return nil }
        uses += 1
        files[name]?.lastUse = uses
        return try? await blocking { [file = url(of: name)] in
            utimes(file.path, nil)
            return try Data(contentsOf: file)
        }
    }

    /// Stores the bytes if `isWanted` still holds once they are on the disk. One call at a time may use a name.
    func write(_ name: String, _ bytes: Data, isWanted: @ChatActor () -> Bool = { true }) async {
        guard bytes.count <= limit / 4, isWanted() else { return }
        let partial = url(of: name + partialSuffix)
        defer { unlink(partial.path) }
        guard await Self.save(bytes, to: partial) else { return }
        remove(name)
        if isWanted() && rename(partial.path, url(of: name).path) == 0 { add(name, bytes.count) }
    }

    func remove(_ name: String) {
        guard let file = files.removeValue(forKey: name) else { return }
        total -= file.size
        unlink(url(of: name).path)
    }

    private nonisolated static func save(_ bytes: Data, to url: URL) async -> Bool {
        (try? await writeFile(url) { $0 == 0 ? bytes : Data() }) != nil
    }

    private func add(_ name: String, _ size: Int) {
        (uses, total) = (uses + 1, total + size)
        files[name] = (size, uses)
        while total > limit, let oldest = files.min(by: { $0.value.lastUse < $1.value.lastUse }) { remove(oldest.key) }
    }

    private func url(of name: String) -> URL { folder.appendingPathComponent(prefix + name, isDirectory: false) }
}
