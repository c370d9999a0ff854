import Dispatch

/// All chats run on this actor, so their state needs no locks. It waits neither for the network nor for a write.
@globalActor
public actor ChatActor {
    public static let shared = ChatActor()
}

/// The tasks of one chat, which end together.
@ChatActor
final class Tasks {
    var onEnd: ((ParleyError) -> Void)?
    /// The reason why the chat has ended.
    private(set) var error: ParleyError?

    private var running: [Int: Task<Void, Never>] = [:]
    private var lastId = 0

    /// Runs `work` in the background. Its failure ends the chat. `finally` runs even if `work` never begins.
    @discardableResult
    func spawn(_ work: @escaping @ChatActor () async throws -> Void, finally: (@ChatActor () -> Void)? = nil) -> Task<
        Void, Never
    > {
        start {
            defer { finally?() }
            do {
                try Task.checkCancellation()
                try await work()
            } catch {
                if Task.isCancelled { return }
                self.end(error as? ParleyError ?? ParleyError(.closed, .failed, "the chat has failed: \(error)"))
            }
        }
    }

    /// Awaits `work`, or throws `error` if the chat ends first.
    func call<T: Sendable>(_ work: @escaping @ChatActor () async throws -> T) async throws -> T {
        let outcome = Promise<T>()
        let task = start {
            do {
                try Task.checkCancellation()
                outcome.succeed(try await work())
            } catch {
                outcome.fail(self.error ?? error)
            }
        }
        defer { task.cancel() }
        return try await outcome.value()
    }

    func end(_ reason: ParleyError) {
        guard error == nil else { return }
        error = reason
        for task in running.values { task.cancel() }
        onEnd?(reason)
        onEnd = nil
    }

    func join() async {
        while let task = running.values.first { await task.value }
    }

    /// All tasks have one priority, so that they take their turns in order.
    private func start(_ work: @escaping @ChatActor () async -> Void) -> Task<Void, Never> {
        lastId += 1
        let task = Task(priority: .userInitiated) { [id = lastId] in
            await work()
            running[id] = nil
        }
        running[lastId] = task
        if error != nil { task.cancel() }
        return task
    }
}

/// Cancels `work` after `ms`, and ignores its failure.
@ChatActor
func attempt(for ms: Int, _ work: @escaping @ChatActor () async throws -> Void) async {
    let task = Task { try await work() }
    let timer = Task {
        try await delay(ms)
        task.cancel()
    }
    _ = await task.result
    timer.cancel()
}

/// Awaits code of the app. A cancellation ends the wait, also if that code ignores it.
@ChatActor
func awaitApp<T: Sendable>(_ work: @escaping @Sendable () async throws -> T) async throws -> T {
    let outcome = Promise<T>()
    let task = Task {
        do { outcome.succeed(try await work()) } catch { outcome.fail(error) }
    }
    #if canImport(FoundationNetworking)
        _ = task  // On Linux, cancelling a task that awaits URLSession can deadlock.
    #else
        defer { task.cancel() }
    #endif
    return try await outcome.value()
}

/// Foundation's buffers are released after each item, so a large file is never whole in memory.
private let diskQueue = DispatchQueue(
    label: "parley.disk", qos: .userInitiated, attributes: .concurrent, autoreleaseFrequency: .workItem)

/// Runs a call that waits for the disk outside of the threads of Swift's tasks.
func blocking<T: Sendable>(_ work: @escaping @Sendable () throws -> T) async throws -> T {
    try await withCheckedThrowingContinuation { waiting in
        diskQueue.async { waiting.resume(with: Result(catching: work)) }
    }
}
