/// The conversation to which a push leads, and the message if it names one.
public struct Place: Hashable, Sendable {
    public let conversation: String
    public let seq: Int?

    init?(_ payload: [AnyHashable: Any], _ user: String) {
        guard payload["user"] as? String == user, let id = payload["conversation"] as? String, id.isId,
            id.contains(where: { $0 != "0" })
        else { return nil }
        let number = payload["seq"] as? Int ?? Int(payload["seq"] as? String ?? "") ?? 0
        conversation = id
        seq = number > 0 ? number : nil
    }
}

/// Registers the device's push token at each start, for each new token of the device, and after a restore.
@ChatActor
final class PushToken: Live {
    private(set) var refusal: ParleyError?
    private let session: Session
    private let rows: Rows
    private let doubt = Doubt()
    private var request: SetPushRequest?
    private var login = ""

    init(_ session: Session, _ rows: Rows) {
        (self.session, self.rows) = (session, rows)
        request = rows.get(Key.push)
    }

    var isStale: Bool { request != nil && doubt.isRaised }

    func set(_ next: SetPushRequest) {
        request = next
        rows.put(Key.push, next)
        doubt.raise()
        session.changed.fire()
    }

    func receive(_ frame: ServerFrame) {
        guard let device = frame.session?.device else { return }
        let next = device + session.me.token + session.me.incarnation
        if next != login || refusal != nil { doubt.raise() }
        login = next
    }

    func refresh() async throws {
        try await doubt.settle {
            do {
                try await session.request("set_push", request.json)
                refusal = nil
            } catch let error as ParleyError where error.isFinalRefusal {
                refusal = error
            }
        }
    }
}
