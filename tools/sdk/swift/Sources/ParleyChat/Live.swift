/// A read that makes no progress is not repeated more often (docs/build/clients.md, R15).
let maxFruitlessReads = 3

/// A part that follows the node: it takes in frames, and asks for what they do not tell.
@ChatActor
protocol Live: Listener {
    /// `refresh` has something to ask the node. It is read whenever `Session.changed` fires.
    var isStale: Bool { get }

    /// Asks the node for some of what is missing. It is called again after an error.
    func refresh() async throws
}

extension Tasks {
    /// Keeps a part current until the task is cancelled.
    @discardableResult
    func follow(_ part: any Live, _ session: Session) -> Task<Void, Never> {
        session.listeners.append(part)
        return spawn {
            var failures = 0
            while true {
                try await session.changed.wait { session.online != nil && part.isStale }
                do {
                    try await part.refresh()
                    failures = 0
                } catch let error as ParleyError {
                    try await session.backOff(failures, retryAfterMs: error.retryAfterMs)
                    failures += 1
                }
                session.changed.fire()
            }
        } finally: {
            session.remove(part)
        }
    }

    /// Returns a stream of what `present` gives, without nil and repeats. A slow reader gets only the latest value.
    ///
    /// The stream follows `part` while it is read, and ends with the chat or when `isOpen` is false.
    func show<T: Equatable & Sendable>(
        _ session: Session, following part: (any Live)? = nil, while isOpen: @escaping @ChatActor () -> Bool = { true },
        present: @escaping @ChatActor () -> T?, finally: (@ChatActor () -> Void)? = nil
    ) -> AsyncStream<T> {
        let (stream, reader) = AsyncStream.makeStream(of: T.self, bufferingPolicy: .bufferingNewest(1))
        let follower = part.map { follow($0, session) }
        var last: T?
        let publish: @ChatActor () -> Void = {
            guard let next = present(), next != last else { return }
            last = next
            reader.yield(next)
        }
        let task = spawn {
            while isOpen() {
                let begun = steadyTime()
                publish()
                // A costly value is followed by a pause, so that the next one covers several changes.
                let (cost, seen) = (steadyTime() - begun, session.changed.count)
                if cost > 1 { try await delay(min(4 * cost, Limits.refreshPause)) }
                try await session.changed.wait { session.changed.count > seen }
            }
        } finally: {
            if session.isLoggedOut { publish() }  // Screens become empty.
            follower?.cancel()
            finally?()
            reader.finish()
        }
        reader.onTermination = { _ in task.cancel() }
        return stream
    }
}

/// Says that something must be asked again. A doubt that arises during the request outlasts the answer.
@ChatActor
final class Doubt {
    private var count = 1

    var isRaised: Bool { count > 0 }

    func raise() { count += 1 }

    func settle(_ ask: @ChatActor () async throws -> Void) async throws {
        let asked = count
        try await ask()
        count -= asked
    }
}
