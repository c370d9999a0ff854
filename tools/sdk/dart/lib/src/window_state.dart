import 'entry.dart';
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
    required this.rows,
    required this.isAtStart,
    required this.isAtEnd,
    required this.isLoading,
    required this.pins,
    required this.typing,
    required this.people,
    required this.can,
    required this.isSealed,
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

  @override
  List<Object?> get parts => [rows, isAtStart, isAtEnd, isLoading, pins, typing, people, can, isSealed];
}
