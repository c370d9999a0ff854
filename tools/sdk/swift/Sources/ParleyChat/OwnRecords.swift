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
        (extent.answered + outbox.entries(of: id)).filter { !$0.isFolded }.sorted { $0.key < $1.key }
    }

    /// Lets records take the places and keys of their entries.
    mutating func recognise(_ records: [Message]) {
        let own = records.filter { $0.sender == session.me.user }
        if own.isEmpty { return }
        for record in own { noteReaction(record, at: record.seq) }
        let ids = own.map { $0.clientId }
        for entry in pending() where !entry.device.isEmpty && ids.contains(entry.clientId) {
            outbox.markFolded(entry)
            keys[entry.clientId] = entry.key
        }
        while keys.count > 2 * Limits.maxWindowMessages, let oldest = keys.min(by: { $0.value < $1.value }) {
            keys[oldest.key] = nil
        }
    }

    func noteReaction(_ record: Message, at seq: Int) {
        guard let x = record.revision, let reaction = x.reaction, seq >= abs(extent.reacted[x.target]?[reaction] ?? 0)
        else { return }
        extent.reacted[x.target, default: [:]][reaction] = x.change == .react ? seq : -seq
        guard extent.reacted.count > Limits.maxCachedMessages else { return }
        if let oldest = extent.reacted.keys.filter({ $0 != x.target }).min() { extent.reacted[oldest] = nil }
    }

    func row(of message: Message) -> WindowRow {
        let reacted = extent.reacted[message.seq, default: [:]].filter {
            $1 > 0 && message.content?.reactions?[$0] != nil
        }
        let id = message.clientId.flatMap { keys[$0] }.map(ownKey) ?? key(of: message)
        return WindowRow(id: id, message: message, reacted: Set(reacted.keys))
    }
}
