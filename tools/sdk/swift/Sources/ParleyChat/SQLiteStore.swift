import Foundation

#if os(Linux)
    import ParleySQLite
#else
    import SQLite3
#endif

/// A store in a folder of its own, which it creates and excludes from backups.
///
/// The folder must not lie in an app group's container: iOS ends a suspended app that holds a lock there.
public final class SQLiteStore: ChatStore, @unchecked Sendable {
    private struct Failure: Error, CustomStringConvertible {
        let description: String
    }

    private let folder: URL
    private let lock = NSLock()  // It guards `database`.
    private var database: OpaquePointer?

    public init(folder: URL) { self.folder = folder }

    deinit { sqlite3_close(database) }

    public var uploadFolder: URL { folder }

    public func open() throws -> [String: String] {
        try lock.withLock {
            guard database == nil else { throw Failure(description: "another chat uses it") }
            try createFolder()
            do {
                try check(sqlite3_open(folder.appendingPathComponent("parley.sqlite").path, &database))
                for setting in Self.settings { try run("PRAGMA \(setting)") }
                try run("CREATE TABLE IF NOT EXISTS rows (key TEXT PRIMARY KEY NOT NULL, value TEXT NOT NULL)")
                let rows = try run("SELECT key, value FROM rows")
                eraseRemains()
                return Dictionary(rows.map { ($0[0], $0[1]) }) { first, _ in first }
            } catch {
                release()
                throw error
            }
        }
    }

    public func write(_ changes: [String: String?]) throws {
        try lock.withLock {
            guard database != nil else { throw Failure(description: "it is not open") }
            do {
                try run("BEGIN")
                for (key, value) in changes {
                    if let value {
                        try run("REPLACE INTO rows VALUES (?, ?)", key, value)
                    } else {
                        try run("DELETE FROM rows WHERE key = ?", key)
                    }
                }
                try run("COMMIT")
            } catch {
                _ = try? run("ROLLBACK")
                throw error
            }
        }
    }

    public func close() {
        lock.withLock {
            if database != nil { eraseRemains() }
            release()
        }
    }

    /// The exclusive lock keeps other chats out. On Apple's systems only `fullfsync` reaches the medium.
    private static let settings = [
        "locking_mode = EXCLUSIVE", "journal_mode = WAL", "synchronous = FULL", "fullfsync = ON", "temp_store = MEMORY",
    ]

    private func createFolder() throws {
        try FileManager.default.createDirectory(
            at: folder, withIntermediateDirectories: true, attributes: [.posixPermissions: 0o700])
        #if !os(Linux)
            // A backup would bring the token to another phone, and the two would replace each other's connections.
            var values = URLResourceValues()
            values.isExcludedFromBackup = true
            var excluded = folder
            try excluded.setResourceValues(values)
        #endif
    }

    /// Free space and the log hold the texts of deleted rows. On a full disk they stay until the next time.
    private func eraseRemains() {
        _ = try? run("VACUUM")
        _ = try? run("PRAGMA wal_checkpoint(TRUNCATE)")
    }

    private func release() {
        sqlite3_close(database)
        database = nil
    }

    @discardableResult
    private func run(_ sql: String, _ values: String...) throws -> [[String]] {
        let transient = unsafeBitCast(-1, to: sqlite3_destructor_type.self)  // Swift cannot import SQLITE_TRANSIENT.
        var statement: OpaquePointer?
        try check(sqlite3_prepare_v2(database, sql, -1, &statement, nil))
        defer { sqlite3_finalize(statement) }
        for (i, value) in values.enumerated() {
            try check(sqlite3_bind_text(statement, Int32(i + 1), value, -1, transient))
        }
        func text(_ column: Int32) -> String {
            sqlite3_column_text(statement, column).map { String(cString: $0) } ?? ""
        }
        var rows: [[String]] = []
        while try check(sqlite3_step(statement)) == SQLITE_ROW {
            rows.append((0..<sqlite3_column_count(statement)).map(text))
        }
        return rows
    }

    @discardableResult
    private func check(_ code: Int32) throws -> Int32 {
        switch code {
        case SQLITE_OK, SQLITE_ROW, SQLITE_DONE: return code
        case SQLITE_BUSY: throw Failure(description: "another chat uses it")
        default: throw Failure(description: String(cString: sqlite3_errmsg(database)))
        }
    }
}
