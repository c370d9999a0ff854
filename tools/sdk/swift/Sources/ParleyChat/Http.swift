import Foundation

#if canImport(FoundationNetworking)
    import FoundationNetworking
#endif

/// Calls the few routes that a device needs beside its stream.
@ChatActor
struct Http {
    let session: Session
    let urlSession: URLSession

    /// Calls with the device's token, and once more if a login replaces a refused one.
    func call(_ method: String, _ path: String, range: Range<Int>? = nil, body: Data? = nil) async throws -> Data {
        let first = try await session.key()
        do {
            return try await call(method, path, key: first, range: range, body: body)
        } catch let error as ParleyError where error.code == .tokenExpired || error.code == .wrongCredentials {
            let next = try await session.key(refused: first)
            if next == first { throw error }
            return try await call(method, path, key: next, range: range, body: body)
        }
    }

    func call(_ method: String, _ path: String, key: String, range: Range<Int>? = nil, body: Data? = nil) async throws
        -> Data
    {
        guard let url = URL(string: session.address.http.absoluteString + path) else {
            throw ParleyError.malformed("\(path) is not the path of a URL")
        }
        var request = URLRequest(url: url, timeoutInterval: Double(Limits.httpTimeout) / 1000)
        request.httpMethod = method
        request.httpBody = body
        request.setValue("Bearer \(key)", forHTTPHeaderField: "Authorization")
        if body != nil { request.setValue("application/octet-stream", forHTTPHeaderField: "Content-Type") }
        if let range {
            request.setValue("bytes=\(range.lowerBound)-\(range.upperBound - 1)", forHTTPHeaderField: "Range")
        }
        let (bytes, response) = try await send(request)
        let status = response?.statusCode ?? 0
        if (200..<300).contains(status) { return bytes }
        let pause = Int(response?.value(forHTTPHeaderField: "Retry-After").flatMap { UInt32($0) } ?? 0) * 1000
        throw ParleyError(status: status, body: bytes, pause: pause)
    }

    /// Reads a file or a range of it, with several attempts.
    func get(_ path: String, range: Range<Int>? = nil, attempt: Int = 1) async throws -> Data {
        do {
            let bytes = try await call("GET", path, range: range)
            if let range, bytes.count != range.count {
                throw ParleyError.network("the node sent \(bytes.count) bytes instead of \(range.count)")
            }
            return bytes
        } catch let error as ParleyError where error.isTransient && attempt < Limits.httpAttempts {
            try await delay(error.retryAfterMs + backoff(attempt))
            return try await get(path, range: range, attempt: attempt + 1)
        }
    }

    private func send(_ request: URLRequest) async throws -> (Data, HTTPURLResponse?) {
        try Task.checkCancellation()
        let answer = Promise<(Data, HTTPURLResponse?)>()
        let task = urlSession.dataTask(with: request) { bytes, response, error in
            Task { @ChatActor in
                if let error { answer.fail(ParleyError.network(error.localizedDescription)) }
                answer.succeed((bytes ?? Data(), response as? HTTPURLResponse))
            }
        }
        task.resume()
        defer { if answer.result == nil { task.cancel() } }
        return try await answer.value()
    }
}

extension ParleyError {
    /// Decides what is retried (docs/build/clients.md, S15). `pause` is that of `Retry-After`.
    init(status: Int, body: Data, pause: Int) {
        if let problem = try? JSONDecoder().decode(Problem.self, from: body), !problem.code.rawValue.isEmpty,
            !problem.title.isEmpty
        {
            self.init(
                .refused, problem.code, problem.title, isRetryable: problem.retryable == true, retryAfterMs: pause)
        } else {
            let isRetryable = status == 408 || status == 429 || (500...599).contains(status)
            self.init(
                .network, .badStatus, "a proxy answers with HTTP \(status)", isRetryable: isRetryable,
                retryAfterMs: pause)
        }
    }
}
