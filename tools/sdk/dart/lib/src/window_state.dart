import 'entry.dart';
import 'exceptions.dart';
import 'generated/models.dart';
import 'model.dart';

/// How far an own message has come, by the furthest other member.
enum ReceiptState { sent, delivered, read }

/// A message, an event or a tombstone in a window.
final class WindowRow extends Value {
  const WindowRow(
    this.key,
    this.message, {
    this.unsent,
    this.progress,
    this.name,
    this.receipt,
    this.reacted = const [],
  });

  /// Stays the same while the window is open, also when the node stores an own message.
  final String key;

  /// Its `seq` is 0 while it is in the outbox.
  final Message message;

  /// The entry of the outbox, for `Chat.cancel`, or with a refusal for `Chat.retry` and `Chat.discard`.
  final Unsent? unsent;

  /// The uploaded share of its files, from 0 to 1.
  final double? progress;

  /// The sender's display name, once the chat has the profile.
  final String? name;
  final ReceiptState? receipt;

  /// The user's own reactions.
  final List<String> reacted;

  @override
  List<Object?> get parts => [key, message, unsent, progress, name, receipt, reacted];
}

final class WindowState extends Value {
  const WindowState({
    this.rows = const [],
    this.isAtStart = true,
    this.isAtEnd = true,
    this.isLoading = false,
    this.pins = const [],
    this.typing = const [],
    this.people = const {},
    this.can,
    this.isSealed = false,
    this.watching,
    this.watchError,
  });

  /// The rows, oldest first.
  final List<WindowRow> rows;
  final bool isAtStart;

  /// Only a window at the end gets new messages and those of the outbox.
  final bool isAtEnd;

  /// A page is on its way. It is false while the node cannot be reached, and the page then follows later.
  final bool isLoading;
  final List<Message> pins;

  /// The names of the users who are typing.
  final List<String> typing;

  /// The profiles of the users whom rows, pins and [typing] name.
  final Map<String, Profile> people;

  /// The user's permissions, once they are known.
  final List<String>? can;

  /// The conversation is encrypted end to end, so this library can neither read nor write it.
  final bool isSealed;

  /// The state of `Chat.watchRoom`, once the node has accepted it. It stays while there is no connection.
  final Watching? watching;

  /// The reason why the node has refused or ended that watch.
  final RefusedException? watchError;

  @override
  List<Object?> get parts => [
    rows,
    isAtStart,
    isAtEnd,
    isLoading,
    pins,
    typing,
    people,
    can,
    isSealed,
    watching,
    watchError,
  ];
}
