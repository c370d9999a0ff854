import Foundation
import ParleyChat

/// A WebSocket to a port of 127.0.0.1, without TLS. Tests need it, because Foundation's does not work on Linux.
///
/// Each of its two queues makes the blocking calls of one direction.
public final class PlainSocket: ChatSocket {
    private struct Closed: Error {}

    private enum Opcode: UInt8 {
        case continuation = 0
        case text = 1
        case ping = 9
        case pong = 10
    }

    private let descriptor = socket(AF_INET, Int32(SOCK_STREAM.rawValue | SOCK_CLOEXEC.rawValue), 0)
    private let reading = DispatchQueue(label: "reading")
    private let writing = DispatchQueue(label: "writing")

    public init(url: URL) {
        var on: Int32 = 1
        setsockopt(descriptor, Int32(IPPROTO_TCP), TCP_NODELAY, &on, 4)
        var address = sockaddr_in()
        address.sin_family = sa_family_t(AF_INET)
        address.sin_port = UInt16(url.port ?? 0).bigEndian
        address.sin_addr.s_addr = INADDR_LOOPBACK.bigEndian
        // On the loopback this does not wait. After a failure the handshake fails too.
        _ = withUnsafeBytes(of: address) {
            connect(descriptor, $0.assumingMemoryBound(to: sockaddr.self).baseAddress, socklen_t($0.count))
        }
        writing.suspend()
        reading.async { [self] in
            do { try shakeHands(url) } catch { cancel() }
            writing.resume()
        }
    }

    deinit { close(descriptor) }

    public func send(_ text: String) async throws {
        try await run(on: writing) { try self.write(.text, Array(text.utf8)) }
    }

    public func receive() async throws -> String {
        try await run(on: reading) { try self.readMessage() }
    }

    public func cancel() {
        shutdown(descriptor, Int32(SHUT_RDWR))
    }

    private func run<T: Sendable>(on queue: DispatchQueue, _ work: @escaping @Sendable () throws -> T) async throws -> T
    {
        try await withCheckedThrowingContinuation { waiting in
            queue.async { waiting.resume(with: Result(catching: work)) }
        }
    }

    private func shakeHands(_ url: URL) throws {
        let lines = [
            "GET \(url.path) HTTP/1.1", "Host: 127.0.0.1:\(url.port ?? 0)", "Connection: Upgrade", "Upgrade: websocket",
            "Sec-WebSocket-Version: 13", "Sec-WebSocket-Protocol: parley.json.1",
            "Sec-WebSocket-Key: \(Data(count: 16).base64EncodedString())", "", "",
        ]
        try write(Array(lines.joined(separator: "\r\n").utf8))
        var answer: [UInt8] = []
        while answer.suffix(4) != [13, 10, 13, 10] { answer += try read(1) }
        guard answer.starts(with: "HTTP/1.1 101".utf8) else { throw Closed() }
    }

    private func readMessage() throws -> String {
        var message: [UInt8] = []
        while true {
            let head = try read(2)
            let size = head[1] < 126 ? [head[1]] : try read(head[1] == 126 ? 2 : 8)
            let payload = try read(size.reduce(0) { $0 << 8 | Int($1) })
            switch Opcode(rawValue: head[0] & 15) {
            case .text, .continuation:
                message += payload
                if head[0] >= 128 { return String(decoding: message, as: UTF8.self) }
            case .ping: writing.async { try? self.write(.pong, payload) }
            case .pong: break
            case nil: throw Closed()
            }
        }
    }

    /// The mask is zero, and so changes nothing.
    private func write(_ opcode: Opcode, _ payload: [UInt8]) throws {
        let size = withUnsafeBytes(of: payload.count.bigEndian) { Array($0) }
        var head = [128 | opcode.rawValue]
        switch payload.count {
        case ..<126: head += [128 | size[7]]
        case ..<65536: head += [254, size[6], size[7]]
        default: head += [255] + size
        }
        head += [0, 0, 0, 0]
        try write(head + payload)
    }

    private func write(_ bytes: [UInt8]) throws {
        try bytes.withUnsafeBytes { all in
            try transfer(all.count) {
                Glibc.send(descriptor, all.baseAddress! + $0, all.count - $0, Int32(MSG_NOSIGNAL))
            }
        }
    }

    private func read(_ count: Int) throws -> [UInt8] {
        try Array(unsafeUninitializedCapacity: count) { all, filled in
            try transfer(count) { recv(descriptor, all.baseAddress! + $0, count - $0, 0) }
            filled = count
        }
    }

    private func transfer(_ count: Int, from step: (_ offset: Int) -> Int) throws {
        var done = 0
        while done < count {
            let moved = step(done)
            if moved < 0 && errno == EINTR { continue }
            guard moved > 0 else { throw Closed() }
            done += moved
        }
    }
}
