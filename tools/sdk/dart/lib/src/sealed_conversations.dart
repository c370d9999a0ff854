import 'connection.dart';
import 'exceptions.dart';
import 'generated/models.dart';
import 'ids.dart';
import 'model.dart';
import 'rows.dart';
import 'session.dart';

const _beyondAllEpochs = (1 << 53) - 1;
const _contentFields = ['text', 'file', 'location', 'kind', 'body', 'attachments', 'data', 'summary', 'push', 'poll'];
const sealedOnly = RefusedException(
  ErrorCode.sealedOnly,
  'the conversation is encrypted end to end, and this library cannot encrypt',
);

/// Tells whether a request shows the node what the user writes for a conversation.
bool hasPlainContent(String request, Json fields) => switch (request) {
  'change_contact' => fields['change'] == 'request' && (fields['text'] ?? '') != '',
  'vote' || 'signal' || 'schedule' => true,
  'send' || 'revise' || 'grow' || 'search' || 'annotate' => _contentFields.any(fields.containsKey),
  _ => false,
};

/// Lets no plain content leave for a sealed conversation (docs/build/clients.md, S13).
class SealedConversations {
  SealedConversations(this._session, this._rows) : _seen = {..._rows.load(RowKeys.sealed, (bool x) => x).keys} {
    _session.listeners.add(_receive);
  }

  final Session _session;
  final Rows _rows;
  final Set<String> _seen;
  final _plain = <String>{}; // The node has called these not sealed on this connection.

  bool contains(String? id) => _seen.contains(id);

  bool needsAsking(String id) => _session.offers('sealing') && !contains(id) && !_plain.contains(id);

  /// Tells whether a conversation is sealed. It asks the node once for each connection.
  Future<bool> check(Connection connection, String id) async {
    if (!needsAsking(id)) return contains(id);
    try {
      final answer = await connection.request('key_log', {'conversation': id, 'after': _beyondAllEpochs});
      (answer.keyLog?.epoch ?? 0) != 0 ? _add(id) : _plain.add(id);
    } on RefusedException catch (e) {
      if (e.isRetryable) rethrow;
      // A service may never ask. Other refusals end when the user joins, or the chat begins.
      if (e.code == ErrorCode.forbidden) _plain.add(id);
    }
    return contains(id);
  }

  /// Stands around a request with plain content for this conversation.
  Future<ServerFrame> guard(String? id, Future<ServerFrame> Function() send) async {
    if (contains(id)) throw sealedOnly;
    try {
      return await send();
    } on RefusedException catch (e) {
      if (id != null && e.code == ErrorCode.sealedOnly) _add(id);
      rethrow;
    }
  }

  /// Sends any request once, on the connection on which it was checked.
  Future<ServerFrame> request(String name, Json fields) async {
    final to = name == 'change_contact'
        ? '@${fields['name']}'.replaceFirst('@@', '@')
        : fields['to'] ?? fields['conversation'];
    final id = to is String && hasPlainContent(name, fields) ? conversationId(_session.me.user, to) : null;
    final answer = await guard(id, () async {
      final connection = await _session.awaitOnline();
      if (id != null && await check(connection, id)) throw sealedOnly;
      return connection.request(name, fields);
    });
    if (answer.change case final change? when name == 'create_room' && fields['sealed'] == true) _add(change.room);
    return answer;
  }

  /// Nothing but a logout takes this back, whatever a node answers later.
  void _add(String id) {
    if (!_seen.add(id)) return;
    _rows.put(RowKeys.sealed + id, true);
    _session.tasks.spawn(_rows.commit);
    _session.changed.fire();
  }

  void _receive(ServerFrame frame) {
    if (frame.welcome != null) _plain.clear();
    for (final row in [...?frame.conversations?.conversations, ?frame.conversation]) {
      if (row.sealed == true) _add(row.conversation);
    }
    for (final x in [...?frame.history?.messages, ...?frame.versions?.messages, ?frame.message]) {
      if (x.json['sealed'] != null || x.json['event_kind'] == EventKind.sealed) _add(x.conversation);
    }
  }
}
