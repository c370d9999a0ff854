import Foundation

#if canImport(CryptoKit)
    import CryptoKit
#endif

/// A file for `Chat.sendFile`.
public struct OutgoingFile: Sendable {
    /// An app may add `width`, `preview` and the like. The chat sets `size` and `sha256`.
    public var details: FileInput
    /// Returns the part at an offset. It is empty at the end.
    fileprivate let part: @Sendable (_ offset: Int) throws -> Data

    /// `type` is a media type, such as "image/jpeg".
    public init(_ url: URL, type: String? = nil) {
        details = FileInput(name: url.lastPathComponent, size: 0, type: type)
        part = { try readPart(of: url, at: $0) }
    }

    public init(_ data: Data, name: String, type: String? = nil) {
        details = FileInput(name: name, size: data.count, type: type)
        part = { data.dropFirst($0).prefix(Limits.partBytes) }
    }
}

private func readPart(of url: URL, at offset: Int) throws -> Data {
    do {
        let file = try FileHandle(forReadingFrom: url)
        defer { try? file.close() }
        try file.seek(toOffset: UInt64(clamping: offset))
        return try file.read(upToCount: Limits.partBytes) ?? Data()
    } catch {
        throw ParleyError(.refused, .badFile, "\(url.lastPathComponent) cannot be read: \(error.localizedDescription)")
    }
}

/// Writes a new file part by part, until `next` returns an empty one. A failure leaves no file.
func writeFile(_ url: URL, next: (_ offset: Int) async throws -> Data) async throws {
    do {
        try await blocking { try Data().write(to: url) }
        let file = try FileHandle(forWritingTo: url)
        defer { try? file.close() }
        var offset = 0
        while case let part = try await next(offset), !part.isEmpty {
            try Task.checkCancellation()
            try await blocking { try file.write(contentsOf: part) }
            offset += part.count
        }
        try await blocking { try file.synchronize() }
    } catch {
        unlink(url.path)
        try Task.checkCancellation()
        throw error as? ParleyError
            ?? .store("\(url.lastPathComponent) cannot be written: \(error.localizedDescription)")
    }
}

/// Keeps a copy of each file of the outbox, and uploads it in parts.
///
/// Entries name their copies without a path, because iOS moves an app's container at an update.
@ChatActor
final class Uploads {
    private static let prefix = "parley-upload-"
    private let folder: URL
    private let http: Http
    private let freed = Signal()
    private var running = 0

    init(_ folder: URL, _ http: Http) { (self.folder, self.http) = (folder, http) }

    func newName() -> String { Self.prefix + randomWord() }

    nonisolated func url(of copy: String) -> URL { folder.appendingPathComponent(copy, isDirectory: false) }

    /// Returns the file's details when the copy is durable.
    nonisolated func copy(_ file: OutgoingFile, to copy: String) async throws -> FileInput {
        var digest = SHA256()
        var details = file.details
        try await writeFile(url(of: copy)) { offset in
            let part = try await blocking { try file.part(offset) }
            digest.update(data: part)
            details.size = offset
            return part
        }
        try await blocking { [folder] in
            let names = open(folder.path, O_RDONLY)
            fsync(names)
            close(names)
        }
        details.sha256 = hex(digest.finalize())
        return details
    }

    /// Goes on from what the node holds. `onHeld` gets that number before each part.
    func upload(_ copy: String, _ file: FileInput, onHeld: (Int) throws -> Void) async throws {
        try await freed.wait { running < Limits.maxUploads }
        running += 1
        defer {
            running -= 1
            freed.fire()
        }
        var state = try await put(file, Data(), at: 0)  // An empty part only asks.
        while !state.stored {
            let held = state.held
            let part = try await blocking { try readPart(of: self.url(of: copy), at: held) }
            guard part.count == min(file.size - held, Limits.partBytes) else {
                throw ParleyError(.refused, .badFile, "the outbox's copy of \(file.name) is damaged")
            }
            try onHeld(held)
            state = try await put(file, part, at: held)
            if !state.stored && state.held == held {
                throw ParleyError.network("the node has not taken a part of the file")
            }
        }
    }

    func uploadWhole(_ bytes: Data) async throws -> Upload { try await put("/v1/files", bytes) }

    func delete(_ copies: [String]) {
        for copy in copies { unlink(url(of: copy).path) }
    }

    /// Deletes all other copies, such as those that a crash has left behind.
    func keepOnly(_ copies: [String]) {
        let names = (try? FileManager.default.contentsOfDirectory(atPath: folder.path)) ?? []
        delete(Set(names).subtracting(copies).filter { $0.hasPrefix(Self.prefix) })
    }

    private func put(_ file: FileInput, _ part: Data, at offset: Int) async throws -> FileState {
        try await put("/v1/files/\(file.sha256 ?? "")?size=\(file.size)&from=\(offset)", part)
    }

    private func put<Answer: JSONRecord>(_ path: String, _ bytes: Data) async throws -> Answer {
        let answer = try await http.call("PUT", path, body: bytes)
        guard let state = try? JSONDecoder().decode(Answer.self, from: answer) else {
            throw ParleyError.network("the answer to an upload is not Parley's")
        }
        return state
    }
}
