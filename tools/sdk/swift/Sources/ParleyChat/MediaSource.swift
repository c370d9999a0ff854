/// Something whose bytes `Chat.media` loads.
public protocol MediaSource: Sendable {
    /// Returns its link to the node, if it has one. The link's ticket may have ended.
    func mediaLink(thumbnail: Bool) -> String?
}

extension File: MediaSource {
    /// An image without a thumbnail stands in for it.
    public func mediaLink(thumbnail: Bool) -> String? {
        thumbnail ? self.thumbnail?.url ?? (type.hasPrefix("image/") ? url : nil) : url
    }
}

extension Profile: MediaSource {
    public func mediaLink(thumbnail: Bool) -> String? { avatarUrl }
}

extension Conversation: MediaSource {
    public func mediaLink(thumbnail: Bool) -> String? { pictureUrl }
}

extension ListRow: MediaSource {
    public func mediaLink(thumbnail: Bool) -> String? { pictureUrl }
}

extension MessageAnnotation: MediaSource {
    public func mediaLink(thumbnail: Bool) -> String? { pictureUrl }
}
