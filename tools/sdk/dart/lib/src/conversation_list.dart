import 'cache.dart';
import 'cached_conversation.dart';
import 'entry.dart';
import 'generated/limits.dart';
import 'generated/models.dart';
import 'list_rows.dart';
import 'live.dart';
import 'messages.dart';
import 'model.dart';
import 'rows.dart';

/// The user's conversations, as the node states them (docs/build/protocol.md, "Row updates").
///
/// It applies the record after a row's head. If that is not enough, it asks for the changes since its cursor.
class ConversationList extends Live {
  ConversationList(super.session, this._stored, this._cache)
    : _rows = _stored.load(RowKeys.row, Conversation.fromJson)..updateAll((_, x) => x.showing(x.last));

  /// The list has caught up on this connection.
  var isCurrent = false;

  /// The last own message of each conversation that the node has stored and the row does not have yet.
  final answered = <String, Entry>{};

  final Rows _stored;
  final Cache _cache;
  final Map<String, Conversation> _rows;
  final _changes = Doubt();

  /// The rows have all changes up to here. It is empty if the node gave none, and null before the first list.
  String? get _cursor => _stored.get(RowKeys.list);

  /// A cache that was filled without `exact_list` lacks previews and own reactions, so its cursor does not count.
  bool get hasCursor => (_cursor ?? '').isNotEmpty && (_stored.get<bool>(RowKeys.isExact) ?? false) == session.isExact;

  bool get isKnown => _cursor != null;
  Map<String, Conversation> get all => _rows;

  @override
  bool get isStale => _changes.isRaised;

  Conversation? operator [](String id) => _rows[id];

  void doubt() => _changes.raise();

  /// A new direct chat gets a provisional row, because the chat may close before the node's row arrives.
  void receiveAnswered(Entry entry, Sent sent) {
    final known = _rows[entry.conversation];
    if (entry.unsent.request != 'send' || sent.seq <= (known?.head ?? 0)) return;
    answered[entry.conversation] = entry;
    if (known != null || sent.repeated == true) return; // The chat may have been deleted since the first answer.
    if (newChat(entry) case final row?) {
      _put(row.copy({'head': sent.seq - 1, 'active': sent.time}).showing(entry.draft(session.me)));
      doubt();
    }
  }

  /// A node that lacks `exact_list` names only the last record, so the cache supplies the message before it.
  void takePreview(CachedConversation x) {
    final row = _rows[x.id];
    if (row == null || session.online == null || session.isExact || x.reader.isBehind || x.reader.isStale) return;
    final last = x.tail.shown().whereType<ContentMessage>().lastOrNull;
    if (last == null || last.seq < row.firstSeq || last.seq >= row.head || x.tail.head < row.head) return;
    if (last.seq > (row.last?.seq ?? 0)) _put(row.showing(last));
  }

  void expire() {
    answered.removeWhere((_, x) => session.hasPassed(x.sent?.expires));
    for (final x in _rows.values.where((x) => session.hasPassed(x.last?.expiry)).toList()) {
      _put(x.showing(null));
      if (!session.isExact) doubt();
    }
  }

  void clear() {
    _rows.clear();
    answered.clear();
  }

  @override
  void receive(ServerFrame frame) {
    if (frame.session != null) isCurrent = false;
    if (frame.session != null || !session.isExact && _needsRowUpdate(frame)) doubt();
    if (frame.conversations case final page? when frame.id == null) _take(page);
    if (frame.conversation case final row? when frame.id != null) _takeSettings(row);
    if (frame.counts case final x?) _takeCounts(x);
    if (frame.message case final x?) _advance(x.conversation, [x], x.seq);
    // The node does not push this device's own records.
    if (frame.history case final x? when !_cache.isOnlyWatched(x.conversation)) {
      if ((answered[x.conversation]?.sent?.seq ?? 0) < x.first) answered.remove(x.conversation); // It was deleted.
      _advance(x.conversation, x.messages, x.head);
    }
    if (_rows[frame.hidden?.conversation] case final row? when frame.hidden!.seqs.contains(row.last?.seq)) {
      _put(row.showing(null));
    }
  }

  @override
  Future<void> refresh() async {
    await _changes.settle(() async {
      while (await _readChanges()) {}
    });
    isCurrent = true;
    session.changed.fire();
    if (_changes.isRaised) await session.tasks.delay(refreshPause);
  }

  /// Tells whether a node with `exact_list` might push a row after this frame.
  bool _needsRowUpdate(ServerFrame frame) => switch (frame.message) {
    null => (frame.conversation ?? frame.hidden ?? frame.sent) != null,
    final ContentMessage x => x.sender == session.me.user || _rows[x.conversation]?.hidden == true,
    _ => true,
  };

  /// Reads all pages if the node cannot tell the changes. Returns whether further changes follow.
  Future<bool> _readChanges() async {
    final since = hasCursor && session.offers('changes') ? _cursor : null;
    final unlisted = {if (since == null) ..._rows.keys};
    final first = await _readPage({if (session.offers('changes')) 'with_cursor': true, 'changed_since': since});
    for (var x = first; x != null; x = x.next == null ? null : await _readPage({'page': x.next})) {
      unlisted.removeAll(x.conversations.map((row) => row.conversation));
    }
    unlisted.forEach(_remove);
    _stored
      ..put(RowKeys.list, first?.cursor ?? '')
      ..put(RowKeys.isExact, session.isExact);
    return first?.moreChanges == true;
  }

  Future<ConversationsPage?> _readPage(Json fields) async {
    final asked = {...fields, 'which': 'all', 'limit': page, if (session.isExact) 'previews': true};
    if (session.offers('compact')) asked['compact'] = true;
    final answer = (await session.request('conversations', asked)).conversations;
    if (answer?.tooOld == true) _cache.drop();
    if (answer != null) _take(answer);
    return answer;
  }

  void _take(ConversationsPage page) {
    // A room that the user only watches has no row to lose, and its windows go on.
    page.removed?.where((x) => _rows.containsKey(x) || !_cache.isOnlyWatched(x)).forEach(_remove);
    for (final row in page.conversations) {
      final known = _rows[row.conversation];
      if (known != null && row.head < known.head && row.lastSeq == 0) {
        _takeSettings(row); // Messages have overtaken the row.
        doubt();
      } else {
        _put(row.copy({'preview': null, 'revised': null, 'revised_seqs': null}).showing(_previewOf(row, known)));
      }
      _cache.note(row, known);
    }
  }

  Message? _previewOf(Conversation row, Conversation? known) => switch (row.last) {
    _ when session.isExact => row.preview,
    null => null,
    final ContentMessage x when x.apart != true => x,
    final x => known?.revisedBy(x).last,
  };

  /// Takes what the user has changed. The exact counts follow in a row update.
  void _takeSettings(Conversation row) {
    final settings = {
      for (final key in const ['pinned', 'hidden', 'muted_until', 'notify', 'unread_from']) key: row.json[key],
    };
    if (_rows[row.conversation] case final known?) _put(_cache.readUpTo(known, row.read).copy(settings));
  }

  /// The counts hold only for their head. A later own message has left nothing to count.
  void _takeCounts(ReadCounts x) {
    final known = _rows[x.conversation]?.copy({'unread_from': x.unreadFrom});
    if (known == null) return doubt();
    if (known.head == x.head) {
      return _put(known.copy({'read': x.read, 'unread': x.unread ?? 0, 'mentions': x.mentions ?? 0}));
    }
    _put(_cache.readUpTo(known, x.read));
    if (known.head < x.head || known.unread > 0) doubt();
  }

  /// Applies [records] of a conversation that is known to reach [head].
  void _advance(String id, List<Message> records, int head) {
    var row = _rows[id];
    if (row == null) return doubt();
    for (final x in records) {
      final before = row!.revisedBy(x);
      row = x.seq == before.head + 1 && before.lastSeq == 0 ? before.followedBy(x, session.me.user) : before;
      if (row.mentions > before.mentions) doubt(); // The user's settings and blocks decide whether it counts.
    }
    _put(row!);
    if (head > row.head) doubt();
  }

  void _put(Conversation row) {
    if (row.head >= (answered[row.conversation]?.sent?.seq ?? 0)) answered.remove(row.conversation);
    if (_rows[row.conversation] != row) _stored.put(RowKeys.row + row.conversation, _rows[row.conversation] = row);
  }

  void _remove(String id) {
    _rows.remove(id);
    answered.remove(id);
    _stored.delete(RowKeys.row + id);
    _cache.remove(id);
  }
}
