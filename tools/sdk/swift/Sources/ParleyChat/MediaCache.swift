import Foundation

extension MediaLink {
    fileprivate var fileName: String { "\(owner)-\(seq)-" + parameters.joined().filter { $0.isLetter || $0.isNumber } }
}

/// Keeps media on the disk while the store has their links (docs/build/clients.md, M2 and M3).
@ChatActor
final class MediaCache {
    /// Returns the store's links of a conversation or a user, by the id.
    var storedLinks: (_ owner: String) -> [String] = { _ in [] }

    private let disk: DiskCache
    private var names: [String: Set<String>] = [:]  // By their owners.
    private var changed: Set<String> = []
    private var loading: Set<String> = []
    private let loaded = Signal()

    init(_ disk: DiskCache) {
        self.disk = disk
        for name in disk.names { names[String(name.prefix { $0 != "-" }), default: []].insert(name) }
    }

    /// Concurrent calls for one link take turns, so that the later ones find it on the disk.
    func load(_ link: MediaLink, from http: Http) async throws -> Data {
        let name = link.fileName
        try await loaded.wait { loading.insert(name).inserted }
        defer {
            if disk.contains(name) { names[link.owner, default: []].insert(name) }
            loading.remove(name)
            loaded.fire()
        }
        if storedNames(link.owner).contains(name), let bytes = await disk.read(name) { return bytes }
        let bytes = try await http.get(link.key)
        await disk.write(name, bytes) { storedNames(link.owner).contains(name) }
        return bytes
    }

    /// The store may have lost links of this conversation or user.
    func noteChange(_ owner: String) {
        if names[owner] != nil { changed.insert(owner) }
    }

    /// Call it before the store is written, so that no crash leaves media without their links.
    func deleteUnlinked() {
        for owner in changed { keepOnly(owner, storedNames(owner)) }
        changed = []
    }

    func clear() {
        for owner in names.keys { keepOnly(owner, []) }
    }

    private func keepOnly(_ owner: String, _ wanted: Set<String>) {
        let all = names[owner] ?? []
        for name in all.subtracting(wanted) { disk.remove(name) }
        names[owner] = all.isDisjoint(with: wanted) ? nil : all.intersection(wanted)
    }

    private func storedNames(_ owner: String) -> Set<String> {
        Set(storedLinks(owner).compactMap { MediaLink($0)?.fileName })
    }
}
