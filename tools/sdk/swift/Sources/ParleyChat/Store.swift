import Foundation

/// Keeps token, cursors, outbox and cache of one device. Its methods may block, and a chat calls one at a time.
public protocol ChatStore: Sendable {
    /// The folder for the media cache and the outbox's copies of files. It exists after `open`.
    var uploadFolder: URL { get }

    /// Returns all rows. Throws if the store is damaged, or if another chat uses it.
    func open() throws -> [String: String]

    /// Makes all changes durable, or none. Nil deletes a row.
    func write(_ changes: [String: String?]) throws

    func close()
}
