private let origin = ContinuousClock.now

/// Returns milliseconds by a clock that nobody can set, and that goes on while the device sleeps.
func steadyTime() -> Int { Int(origin.duration(to: .now) / .milliseconds(1)) }

@ChatActor
func delay(_ ms: Int) async throws {
    let end = steadyTime() + min(ms, 1 << 40)
    // The timer runs by another clock than `steadyTime`.
    repeat {
        try await Task.sleep(nanoseconds: UInt64(clamping: end - steadyTime()) * 1_000_000)
    } while steadyTime() < end
    try Task.checkCancellation()
}

/// Half of the pause is random, because thousands of clients lose their node at once.
func backoff(_ failures: Int, isAway: Bool = false) -> Int {
    let longest = min(isAway ? 300_000 : 5000, 100 << min(failures, 20))
    return .random(in: longest / 2..<longest)
}

/// Wakes all tasks that are waiting at this moment, in the order in which they came.
@ChatActor
final class Signal {
    private var waiters: [(id: Int, continuation: CheckedContinuation<Void, Never>)] = []
    private var lastId = 0
    private(set) var count = 0

    func fire() {
        count += 1
        for waiter in waiters { waiter.continuation.resume() }
        waiters = []
    }

    /// Also returns after `ms`. Throws if the task is cancelled.
    func wait(_ ms: Int? = nil) async throws {
        lastId += 1
        let id = lastId
        let timer = ms.map { ms in
            Task {
                try await delay(ms)
                wake(id)
            }
        }
        await withTaskCancellationHandler {
            await withCheckedContinuation { waiters.append((id, $0)) }
        } onCancel: {
            Task { await self.wake(id) }
        }
        timer?.cancel()
        try Task.checkCancellation()
    }

    /// Returns when the condition holds, or after `ms`.
    func wait(_ ms: Int? = nil, until condition: () -> Bool) async throws {
        let end = ms.map { steadyTime() + $0 }
        while !condition() && steadyTime() < end ?? .max { try await wait(end.map { $0 - steadyTime() }) }
    }

    private func wake(_ id: Int) {
        if let index = waiters.firstIndex(where: { $0.id == id }) { waiters.remove(at: index).continuation.resume() }
    }
}

/// A result that comes later. Only the first one counts.
@ChatActor
final class Promise<Value: Sendable> {
    private(set) var result: Result<Value, any Error>?
    private let settled = Signal()

    func succeed(_ value: Value) { settle(.success(value)) }

    func fail(_ error: any Error) { settle(.failure(error)) }

    func value() async throws -> Value {
        while true {
            if let result { return try result.get() }
            try await settled.wait()
        }
    }

    private func settle(_ outcome: Result<Value, any Error>) {
        result = result ?? outcome
        settled.fire()
    }
}
