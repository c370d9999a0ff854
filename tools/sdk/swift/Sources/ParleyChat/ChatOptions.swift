import Foundation

#if canImport(FoundationNetworking)
    import FoundationNetworking
#endif

public struct ChatOptions: Sendable {
    /// The name of the device in the user's list of devices.
    public var label: String?
    public var kind: DeviceKind?
    /// The greatest size of all cached messages, in bytes of JSON. Open windows may exceed it.
    public var cacheSize = Limits.defaultCacheSize
    /// The greatest size of the files that `Chat.media` keeps on the disk. With 0 it keeps none.
    public var mediaCacheBytes = 100_000_000
    /// The device skips what it has missed of a conversation if that is more records than this. With 0 it skips nothing.
    ///
    /// Windows read skipped messages from history, but `forEachRecord` and `forEachMessage` never get them.
    public var maxBacklog = 0
    /// Carries files and the WebSocket. An app's own one may pin certificates, and should have no `urlCache`.
    public var urlSession = sessionWithoutCache
    /// Opens a WebSocket in the place of `urlSession`.
    public var openSocket: (@Sendable (URL) -> any ChatSocket)?

    public init(label: String? = nil, kind: DeviceKind? = nil) {
        self.label = label
        self.kind = kind
    }
}

/// A cache would keep the files of recalled messages.
private let sessionWithoutCache: URLSession = {
    let configuration = URLSessionConfiguration.ephemeral
    configuration.urlCache = nil
    return URLSession(configuration: configuration)
}()
