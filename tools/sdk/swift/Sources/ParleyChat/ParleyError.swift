import Foundation
@_exported import ParleyModels

/// The error of every call, unless its task was cancelled.
public struct ParleyError: LocalizedError, Hashable, CustomStringConvertible {
    public enum Kind: Sendable {
        /// The node or the library has refused the request.
        case refused
        /// No usable answer came. The request may or may not have been carried out.
        case network
        /// The chat has ended. The next chat on its store sends the outbox.
        case closed
        /// The store is full, damaged or in use.
        case store
    }

    public let kind: Kind
    public let code: ErrorCode
    public let text: String
    /// The same request may succeed after `retryAfterMs`.
    public let isRetryable: Bool
    public let retryAfterMs: Int
    /// A reader has stopped the growing message.
    public private(set) var isStopped = false

    public init(_ kind: Kind, _ code: ErrorCode, _ text: String, isRetryable: Bool = false, retryAfterMs: Int = 0) {
        self.kind = kind
        self.code = code
        self.text = text
        self.isRetryable = isRetryable
        self.retryAfterMs = retryAfterMs
    }

    /// Returns nil unless the frame is `error` or `closing`.
    init?(_ frame: ServerFrame) {
        guard let x: Refusal = frame.error ?? frame.field("closing") else { return nil }
        self.init(.refused, x.code, x.text, isRetryable: x.retryable, retryAfterMs: x.retryAfterMs ?? 0)
        isStopped = x.stopped == true
    }

    public var description: String { "\(code): \(text)" }
    public var errorDescription: String? { text }

    var isFinalRefusal: Bool { kind == .refused && !isRetryable }
    /// Waiting is worth it (docs/build/clients.md, S7 and S8).
    var isTransient: Bool { isRetryable && !(code == .tooFast && retryAfterMs > Limits.longestWait) }

    static func network(_ text: String) -> Self { Self(.network, .retry, text, isRetryable: true) }
    static func malformed(_ text: String) -> Self { Self(.refused, .malformed, text) }
    static func store(_ text: String) -> Self { Self(.store, .storeFailed, text) }
    static let sealedOnly = Self(
        .refused, .sealedOnly, "the conversation is encrypted end to end, and this library cannot encrypt")
}

/// The library's own codes.
extension ErrorCode {
    public static let badStatus = Self(rawValue: "bad_status")
    public static let cancelled = Self(rawValue: "cancelled")
    public static let closed = Self(rawValue: "closed")
    public static let failed = Self(rawValue: "failed")
    public static let loggedOut = Self(rawValue: "logged_out")
    public static let outboxFull = Self(rawValue: "outbox_full")
    public static let restored = Self(rawValue: "restored")
    public static let storeFailed = Self(rawValue: "store_failed")
}

func require(_ name: String, _ value: Int?, atLeast lowest: Int) throws {
    if let value, value < lowest { throw ParleyError.malformed("\(name) must be at least \(lowest), not \(value)") }
}
