/// The base of all errors. [code] is one of `ErrorCode`, or the library's own.
sealed class ParleyException implements Exception {
  const ParleyException(this.code, this.text, {this.isRetryable = false, this.retryAfterMs = 0});

  final String code;
  final String text;

  /// The same request may succeed after [retryAfterMs].
  final bool isRetryable;
  final int retryAfterMs;

  @override
  String toString() => '$code: $text';
}

/// The request was refused.
final class RefusedException extends ParleyException {
  const RefusedException(super.code, super.text, {super.isRetryable, super.retryAfterMs, this.isStopped = false});

  /// A reader has stopped the growing message.
  final bool isStopped;
}

/// No usable answer came. The request may or may not have been carried out.
final class NetworkException extends ParleyException {
  const NetworkException(String text, {String code = 'retry', super.isRetryable = true, super.retryAfterMs})
    : super(code, text);
}

/// The chat has ended, for the reason in [code]. The next chat on its store sends the outbox.
final class ClosedException extends ParleyException {
  const ClosedException(super.code, super.text);
}

/// The store is full, damaged or in use.
final class StoreException extends ParleyException {
  const StoreException(String text) : super('store_failed', text);
}

/// Returns null if the request is refused or its connection breaks.
Future<T?> orNull<T>(Future<T>? request) async {
  try {
    return await request;
  } on ParleyException {
    return null;
  }
}
