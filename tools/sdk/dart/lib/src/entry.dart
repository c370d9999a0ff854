import 'dart:async';

import 'connection.dart';
import 'generated/models.dart';
import 'http.dart';
import 'model.dart';
import 'rows.dart';
import 'sealed_conversations.dart';
import 'session.dart';

/// A message, a revision or a vote that the node has not stored.
final class Unsent extends Model {
  const Unsent.fromJson(super.json);

  int get key => json['key'] as int;
  String get conversation => json['conversation'] as String;

  /// The name of the request: `send`, `revise` or `vote`.
  String get request => json['request'] as String;
  Json get fields => json['fields'] as Json;
  String? get text => fields['text'] as String?;

  /// The node has refused it while no call was waiting. It stays until `Chat.retry` or `Chat.discard`.
  ErrorInfo? get refusal => json['refusal'] == null ? null : ErrorInfo.fromJson(json['refusal'] as Json);
}

/// An entry that the store has. An app may ignore it.
abstract interface class Queued<T> {
  /// Completes when the node has the entry. Asking for it takes over a refusal, which then leaves the outbox.
  Future<T> get done;
}

extension QueuedKey on Queued<Object?> {
  /// The entry's key in the outbox, for `Chat.cancel`. A read mark has none.
  int? get key => switch (this) {
    Outcome(:final key) => key,
    _ => null,
  };
}

class Outcome<T> implements Queued<T> {
  Outcome([this.key, this._onAwaited]) {
    result.future.ignore();
  }

  final int? key;
  final result = Completer<T>();
  final void Function()? _onAwaited;
  var isAwaited = false;

  @override
  Future<T> get done {
    isAwaited = true;
    _onAwaited?.call();
    return result.future;
  }
}

/// An entry of the outbox. A counter holds only for the device under whose id the entry has left.
class Entry {
  Entry(Json x)
    : unsent = Unsent.fromJson(x['unsent'] as Json),
      device = x['device'] as String? ?? '',
      counter = x['counter'] as int? ?? 0,
      tried = x['tried'] as int? ?? 0,
      written = x['written'] as int,
      retried = x['retried'] as int?,
      unseenFrom = x['unseenFrom'] as int?,
      copies = readList(x['copies'], (x) => x as String),
      isFolded = x['isFolded'] == true,
      sent = x['sent'] == null ? null : Sent.fromJson(x['sent'] as Json);

  Unsent unsent;
  String device;
  int counter;
  int tried;
  final int written;

  /// The entry's place in the outbox after a retry.
  int? retried;

  /// The first seq that the device lacked when the entry was written.
  int? unseenFrom;

  /// The names of the copies of its first attachments.
  final List<String> copies;

  /// The cache has its record, so windows no longer show the entry.
  bool isFolded;
  Sent? sent;

  (Unsent, Sent?, Message)? _drafted;
  var isCopying = false;
  var failures = 0;
  Http? upload;
  Connection? uploadedOn;
  late double? progress = copies.isEmpty ? null : 0;
  late final int key = unsent.key;
  late final String conversation = unsent.conversation;

  int get order => retried ?? key;
  ({int seq, List<int> options})? get vote => unsent.request != 'vote'
      ? null
      : (seq: unsent.fields['seq'] as int, options: readList(unsent.fields['options'], (x) => x as int));
  bool get namesSeq => unsent.request != 'send' || (unsent.fields['reply_to'] ?? unsent.fields['thread'] ?? 0) != 0;
  ClientId get clientId => ClientId.fromJson({'device': device, 'counter': '$counter'});
  bool get isPlain => hasPlainContent(unsent.request, unsent.fields);
  bool get isRefused => unsent.refusal != null;
  String get row => RowKeys.outbox + '$key'.padLeft(16, '0');

  /// Of two entries with the same subject, the newer one replaces the older. A message has none.
  Record? get subject {
    final x = unsent.fields;
    return unsent.request == 'send' ? null : (conversation, x['target'] ?? x['seq'], x['reaction'] ?? x['change']);
  }

  List<FileInput> get attachments => SendMessageBody.fromJson(unsent.fields).attachments ?? [];

  set attachments(List<FileInput> files) => change({
    'fields': {...unsent.fields, 'attachments': files},
  });

  void change(Json changes) => unsent = Unsent.fromJson(patched(unsent.json, {...changes, ...fieldsOf(changes)}));

  /// Returns the record that the node will probably make of the entry.
  Message draft(Identity me) {
    if (!identical(_drafted?.$1, unsent) || !identical(_drafted?.$2, sent)) _drafted = (unsent, sent, _draft(me));
    return _drafted!.$3;
  }

  Message _draft(Identity me) {
    final content = SendMessageBody.fromJson(unsent.fields);
    final files = [
      for (final x in [?content.file, ...attachments]) {'type': '', 'sha256': '', ...x.json}..remove('thumbnail'),
    ];
    final isSingle = files.length == 1 && (content.text ?? '').isEmpty;
    return Message.fromJson(
      patched(content.json, {
        if (content.location case final x?) 'location': {'label': '', ...x.json},
        'type': const {'send': 'message', 'revise': 'revision'}[unsent.request] ?? 'vote',
        'conversation': conversation,
        'seq': sent?.seq ?? 0,
        'ordinal': 0,
        'time': sent?.time ?? written,
        'expires': sent?.expires,
        'sender': me.user,
        'sender_id': me.id,
        if (sent != null) 'client_id': clientId.json,
        'file': isSingle ? files.single : null,
        'attachments': isSingle || files.isEmpty ? null : files,
      }),
    );
  }

  Json toJson() => {
    'unsent': unsent,
    'device': device,
    'counter': counter,
    'tried': tried,
    'written': written,
    'retried': ?retried,
    'unseenFrom': ?unseenFrom,
    'copies': copies,
    'isFolded': isFolded,
    'sent': ?sent,
  };
}
