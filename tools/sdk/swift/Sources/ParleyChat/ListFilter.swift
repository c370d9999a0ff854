import Foundation

/// Chooses the rows of a live list. A row must pass all conditions.
public struct ListFilter: Hashable, Sendable {
    /// Only rooms with all of these tags.
    public var tags: [String]
    /// Only conversations whose title contains each of these words, whatever their case and accents.
    public var title: String
    /// Only conversations that have unread messages, or are marked as unread.
    public var unread: Bool
    /// The hidden conversations instead of the shown ones.
    public var hidden: Bool

    public init(tags: [String] = [], title: String = "", unread: Bool = false, hidden: Bool = false) {
        (self.tags, self.title, self.unread, self.hidden) = (tags, title, unread, hidden)
    }

    /// Returns the rows that pass: pinned ones first, and then by their last messages (docs/build/clients.md, V7).
    func select(_ rows: [Conversation]) -> [Conversation] {
        let words = folded(title).split(whereSeparator: \.isWhitespace)
        let passing = rows.filter { row in
            guard row.hidden == hidden, Set(tags).isSubset(of: row.tags ?? []) else { return false }
            if unread && row.unread == 0 && row.unreadFrom ?? 0 == 0 { return false }
            return words.allSatisfy { folded(row.title).contains($0) }
        }
        let ranked = passing.map { (rank: ($0.pinned ? 1 : 0, $0.sortTime ?? $0.active, $0.conversation), row: $0) }
        return ranked.sorted { $0.rank > $1.rank }.map(\.row)
    }
}

private func folded(_ text: String) -> String {
    let scalars = text.decomposedStringWithCompatibilityMapping.unicodeScalars
    return String(scalars.filter { !(0x300...0x36f).contains($0.value) }).lowercased()
}
