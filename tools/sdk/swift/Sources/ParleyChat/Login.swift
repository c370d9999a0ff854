/// A proof of who the user is.
public enum Credentials: Sendable {
    case password(String)
    /// A JSON Web Token of an issuer that the node trusts.
    case jwt(String)
    /// A device's token, or a short token that a backend has issued.
    case token(String)

    var token: String? { if case .token(let x) = self { x } else { nil } }
    var password: String? { if case .password(let x) = self { x } else { nil } }
    var jwt: String? { if case .jwt(let x) = self { x } else { nil } }
}

/// Gets the word for this device, which a backend passes on when it asks for a short token.
public typealias ChatLogin = @Sendable (_ device: String) async throws -> Credentials
