#if canImport(Combine)
    import Combine

    extension ChatModel: ObservableObject {}
#endif

/// Holds the latest value of a chat's stream on the main actor. On Apple's systems it is an `ObservableObject`.
@MainActor
public final class ChatModel<Value: Sendable> {
    #if canImport(Combine)
        @Published public private(set) var value: Value
    #else
        public private(set) var value: Value
    #endif

    /// A preview shows this value, and follows no stream.
    public init(_ value: Value) { self.value = value }

    /// Returns when the stream ends or the task is cancelled. The last value stays.
    public func follow(_ stream: AsyncStream<Value>) async {
        for await next in stream { value = next }
    }
}
