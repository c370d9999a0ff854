/// In microseconds.
private let checkEvery = 86_400_000_000

/// Confirms the stored profiles once a day, for an erasure that no record shows (docs/build/clients.md, K9).
@ChatActor
final class ProfileCheck: Live {
    private let session: Session
    private let rows: Rows
    private let people: People
    private var checkedAt: Int

    init(_ session: Session, _ rows: Rows, _ people: People) {
        (self.session, self.rows, self.people) = (session, rows, people)
        checkedAt = rows.get(Key.profilesChecked) ?? 0
    }

    var isStale: Bool { session.now() - checkedAt > checkEvery && session.offers("apps") }

    func receive(_ frame: ServerFrame) {}

    func refresh() async throws {
        let (time, names) = (session.now(), people.unconfirmed)
        for from in stride(from: 0, to: names.count, by: Limits.profilesPerRequest) {
            let some = Array(names[from...].prefix(Limits.profilesPerRequest))
            if let page = try await session.ask("people", ["names": some])?.people { people.confirm(some, page.people) }
        }
        checkedAt = time
        rows.put(Key.profilesChecked, time)
    }
}
