/// Gives each value to all streams that are open. A slow reader loses the oldest.
@ChatActor
final class Broadcast<Value: Sendable> {
    private var readers: [AsyncStream<Value>.Continuation] = []
    private var isFinished = false

    func stream(beginningWith first: Value? = nil) -> AsyncStream<Value> {
        AsyncStream(bufferingPolicy: .bufferingNewest(Limits.maxUnreadFrames)) { reader in
            if let first { reader.yield(first) }
            if isFinished { reader.finish() } else { readers.append(reader) }
        }
    }

    func send(_ value: Value) {
        readers.removeAll { if case .terminated = $0.yield(value) { true } else { false } }
    }

    func finish() {
        isFinished = true
        for reader in readers { reader.finish() }
        readers = []
    }
}
