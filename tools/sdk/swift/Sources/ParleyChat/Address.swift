import Foundation

/// The URLs of one node.
struct Address: Equatable {
    let http: URL
    let stream: URL

    /// Takes the schemes http, https, ws and wss.
    init?(_ text: String) {
        guard var parts = URLComponents(string: text), parts.host?.isEmpty == false,
            let secure = ["http": "", "ws": "", "https": "s", "wss": "s"][parts.scheme?.lowercased() ?? ""]
        else { return nil }
        while parts.path.hasSuffix("/") { parts.path.removeLast() }
        (parts.scheme, parts.query, parts.fragment) = ("http" + secure, nil, nil)
        guard let http = parts.url else { return nil }
        parts.scheme = "ws" + secure
        parts.path += "/v1/stream"
        guard let stream = parts.url else { return nil }
        (self.http, self.stream) = (http, stream)
    }
}
