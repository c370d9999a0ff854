/// Follows the user's records in one conversation, from the outbox into the cache.
@ChatActor
struct OwnRecords {
    let id: String
    let extent: Extent
    let session: Session
    let outbox: Outbox
    /// The keys that messages had in the outbox.
    var keys: [ClientId: Int] = [:]

    /// Returns the own entries that the cache does not reflect yet.
    func pending() -> [Entry] {
        (extent.answered + outbox.entries(of: id)).filter { !$0.isFolded }.sorted { $0.order < $1.order }
    }

    /// Lets records take the places and keys of their entries.
    mutating func recognise(_ records: [Message]) {
        let own = records.filter { $0.sender == session.me.user }
        if own.isEmpty { return }
        let ids = own.map { $0.clientId }
        for entry in pending() where !entry.device.isEmpty && ids.contains(entry.clientId) {
            outbox.markFolded(entry)
            keys[entry.clientId] = entry.key
        }
        while keys.count > 2 * Limits.maxWindowMessages, let oldest = keys.min(by: { $0.value < $1.value }) {
            keys[oldest.key] = nil
        }
    }

    func row(of message: Message) -> WindowRow {
        let id = message.clientId.flatMap { keys[$0] }.map(ownKey) ?? key(of: message)
        return WindowRow(id: id, message: message, reacted: message.reacted)
    }
}
