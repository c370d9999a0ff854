import Foundation

/// Reads one file of a message from the node, part by part.
struct Download {
    private let http: Http
    private let path: String
    private let size: Int

    init(_ http: Http, _ message: ContentMessage, index: Int) throws {
        try require("the message's seq", message.seq, atLeast: 1)
        guard message.files.indices.contains(index) else {
            throw ParleyError.malformed("the message has no file with the index \(index)")
        }
        self.http = http
        path = "/v1/conversations/\(message.conversation)/messages/\(message.seq)/file?index=\(index)"
        size = message.files[index].size
    }

    /// `target` is replaced only by the whole file.
    func write(to target: URL) async throws {
        let partial = target.deletingLastPathComponent().appendingPathComponent("parley-download-\(randomWord())")
        try await writeFile(partial) {
            $0 < size ? try await http.get(path, range: $0..<min(size, $0 + Limits.partBytes)) : Data()
        }
        guard rename(partial.path, target.path) != 0 else { return }
        let reason = String(cString: strerror(errno))
        unlink(partial.path)
        throw ParleyError.store("\(target.lastPathComponent) cannot be written: \(reason)")
    }
}
