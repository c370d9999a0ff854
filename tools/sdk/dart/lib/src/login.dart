import 'dart:async';

/// A proof of who the user is.
final class Credentials {
  const Credentials.password(this.secret) : kind = 'password';

  /// A JSON Web Token of an issuer that the node trusts.
  const Credentials.jwt(this.secret) : kind = 'jwt';

  /// A device's token, or a short token that a backend has issued.
  const Credentials.token(this.secret) : kind = 'token';

  final String kind;
  final String secret;
}

/// [device] is the word for this device, which a backend passes on when it asks for a short token.
typedef Login = FutureOr<Credentials> Function(String device);
