import 'dart:math';

import 'cache.dart';
import 'entry.dart';
import 'generated/limits.dart';
import 'generated/models.dart';
import 'live.dart';
import 'messages.dart';
import 'model.dart';
import 'people.dart';
import 'rows.dart';
import 'timeline.dart';

/// A row of the user's list, with the names that a screen shows.
final class ListRow extends Value {
  const ListRow(this.conversation, this.people);

  final Conversation conversation;

  /// The profiles of the other user in a direct chat, and of those whom the last message names.
  final Map<String, Profile> people;

  /// The title of a room, or the display name of the other user.
  String get title => people[conversation.partner]?.shownName ?? conversation.title;

  @override
  List<Object?> get parts => [conversation, people];
}

extension Counting on Conversation {
  String? get partner => kind == 'direct' ? title : null;

  Conversation _copy(Json changes) => Conversation.fromJson(patched(json, changes));

  Conversation _showing(Message? message) => _copy({'last': message?.json});

  Conversation _withLast(Message? message) {
    final last = this.last;
    if (message == null || message.isNeverShown) return this;
    if (message is RevisionMessage && last != null && last is! RevisionMessage) return _showing(last.revised(message));
    return message.seq > (last?.seq ?? 0) ? _showing(message) : this;
  }

  /// Writing counts as reading.
  Conversation _written(int seq) => _copy({'head': seq, 'read': seq, 'unread': 0, 'mentions': 0});
}

/// The user's conversations. The node pushes no row for a new message, so they are counted here.
class ConversationList extends Live {
  ConversationList(super.session, this._stored, this._cache, this._writesToTimeline)
    : _rows = _stored.load(RowKeys.row, Conversation.fromJson);

  final Rows _stored;
  final Cache _cache;
  final bool Function(String) _writesToTimeline;
  final Map<String, Conversation> _rows;
  final _doubted = <String, int>{}; // The rows to ask for, with their lowest heads.
  final _changes = Doubt();

  /// The rows have all changes up to here. It is empty if the node gave none, and null before the first list.
  String? get _cursor => _stored.get(RowKeys.list);

  bool get hasCursor => (_cursor ?? '').isNotEmpty;
  bool get isKnown => _cursor != null;
  bool get isCurrent => !_changes.isRaised;

  @override
  bool get isStale => _changes.isRaised || _doubted.isNotEmpty;

  Conversation? operator [](String id) => _rows[id];

  /// Returns the rows as they will be once the node has the read [marks] and the outbox.
  List<ListRow> items(Map<String, int> marks) {
    expire();
    final rows = {..._rows, for (final x in _cache.lastPending()) x.conversation: ?_foreseen(x)};
    final ranked = [for (final x in rows.values.where((x) => !x.hidden)) (x, x.active + (x.pinned ? 1 << 60 : 0))];
    ranked.sort((a, b) => b.$2 - a.$2);
    return List.unmodifiable(ranked.map((x) => _named(x.$1, marks[x.$1.conversation])));
  }

  void expire() {
    for (final x in _rows.values.where((x) => session.hasPassed(x.last?.expiry)).toList()) {
      _put(x._showing(x.last?.erased(expired: true)));
      if (x.unread > 0) _doubt(x.conversation, 0);
    }
  }

  /// The cache has own messages, and knows the message before a revision.
  void takeLast(String id, Timeline tail) {
    final (row, last) = (_rows[id], tail.records[tail.records.lastKey()]);
    if (row != null && last != null && tail.head >= (row.last?.seq ?? 0)) _put(row._showing(last));
  }

  void clear() {
    _rows.clear();
    _doubted.clear();
  }

  @override
  void receive(ServerFrame frame) {
    if (frame.session != null || frame.hidden != null) _changes.raise();
    if (_rows[frame.hidden?.conversation] case Conversation(:final last?) && final row) {
      if (frame.hidden!.seqs.contains(last is RevisionMessage ? last.target : last.seq)) _put(row._showing(null));
    }
    if (frame.conversation case final row?) {
      _update(row);
      if (row.next != null && row.unread > 0)
        _doubt(row.conversation, 0); // An announcement may count too few mentions.
    }
    if (frame.message case final message?) _count(message);
    if (frame.sent case final sent? when sent.seq > 0) _countOwn(sent);
  }

  @override
  Future<void> refresh() async {
    if (_changes.isRaised) return _changes.settle(_readChanges);
    // A row that fails must not always be the first.
    for (final id in _doubted.keys.toList()..shuffle()) {
      // The read cursor never moves back, so `read` only asks. But it would clear the mark "unread".
      final isMarked = _rows[id]?.unreadFrom != null;
      if (isMarked) _changes.raise();
      if (isMarked || await session.ask('read', {'conversation': id, 'seq': 0}) == null) _doubted.remove(id);
    }
    if (_doubted.isNotEmpty) await session.tasks.delay(refreshPause);
  }

  ListRow _named(Conversation row, int? mark) => ListRow(
    mark == null ? row : _readUpTo(row, mark)._copy({'unread_from': null}),
    _cache.people.show(row.conversation, [?row.last], [?row.partner]),
  );

  /// Reads all pages if the node cannot tell the changes.
  Future<void> _readChanges() async {
    final since = hasCursor && session.offers('changes') ? _cursor : null;
    final unlisted = {if (since == null) ..._rows.keys};
    final first = await _readPage({if (session.offers('changes')) 'with_cursor': true, 'changed_since': since});
    for (var x = first; x != null; x = x.next == null ? null : await _readPage({'page': x.next})) {
      unlisted.removeAll(x.conversations.map((row) => row.conversation));
    }
    unlisted.forEach(_remove);
    _stored.put(RowKeys.list, first?.cursor ?? '');
    if (first?.moreChanges == true) _changes.raise();
  }

  Future<ConversationsPage?> _readPage(Json fields) async {
    final answer = (await session.request('conversations', {...fields, 'which': 'all', 'limit': page})).conversations;
    if (answer?.tooOld == true) _cache.drop();
    answer?.removed?.forEach(_remove);
    answer?.conversations.forEach(_update);
    return answer;
  }

  Conversation? _foreseen(Entry entry) {
    final (row, draft) = (_rows[entry.conversation] ?? _newChat(entry), entry.draft(session.me));
    return row?._copy({'last': draft.json, 'active': max(row.active, draft.time), 'hidden': false});
  }

  Conversation? _newChat(Entry entry) {
    final to = entry.unsent.fields['to'] as String;
    if (!to.startsWith('@')) return null;
    return Conversation(
      conversation: entry.conversation,
      kind: 'direct',
      title: to.substring(1).toLowerCase(),
      head: 0,
      read: 0,
      unread: 0,
      firstSeq: 1,
      lastSeq: 0,
      mentions: 0,
      active: 0,
      pinned: false,
      mutedUntil: 0,
      hidden: false,
    );
  }

  void _put(Conversation row) {
    if (_rows[row.conversation] == row) return;
    _rows[row.conversation] = row;
    _stored.put(RowKeys.row + row.conversation, row.lastSeq > 0 ? row._showing(null) : row);
  }

  void _remove(String id) {
    _rows.remove(id);
    _stored.delete(RowKeys.row + id);
    _cache.remove(id);
  }

  /// Counts each seq that the cache lacks as a message.
  Conversation _readUpTo(Conversation row, int seq) {
    if (seq <= row.read) return row;
    final tail = _cache.of(row.conversation).tail;
    final unknown = max<int>(0, tail.from - 1 - seq) + max<int>(0, row.head - max(seq, tail.head));
    final left = min(row.unread, unknown + tail.shown().where((x) => x.seq > seq && x is ContentMessage).length);
    return row._copy({'read': min(seq, row.head), 'unread': left, 'mentions': min(row.mentions, left)});
  }

  void _doubt(String id, int head) => _doubted[id] = max(_doubted[id] ?? 0, head);

  void _update(Conversation row) {
    final id = row.conversation;
    final known = _rows[id];
    final keepsLast = (known?.last?.seq ?? 0) > row.head || row.revised != true && row.trimmed != true;
    final last = keepsLast ? known?.last : null;
    if (known != null && row.head < known.head && row.lastSeq == 0) {
      _put(_readUpTo(known, row.read)._showing(last)); // Messages have overtaken the row.
      _doubt(id, 0);
    } else {
      _put(row._copy({'last': last?.json, 'revised': null})._withLast(row.last));
      if (row.head >= (_doubted[id] ?? 0) || row.lastSeq > 0) _doubted.remove(id);
    }
    _cache.note(row, known);
  }

  void _countOwn(Sent sent) {
    final (id, seq, row) = (sent.conversation, sent.seq, _rows[sent.conversation]);
    if (row == null || seq != row.head + 1) return _doubt(id, seq);
    // Only the node's row can tell whether a record that may be apart counts as reading.
    final isRead = _writesToTimeline(id);
    _put((isRead ? row._written(seq) : row)._copy({'head': seq, 'active': sent.time}));
    if (!isRead || row.hidden || row.unreadFrom != null) _doubt(id, seq);
  }

  void _count(Message message) {
    final (id, seq) = (message.conversation, message.seq);
    var row = _rows[id]?._withLast(message);
    if (row == null || seq > row.head + 1) {
      if (row != null || message.aside == null) _doubt(id, seq);
    } else if (message.aside != null) {
      row = row._copy({'head': max(row.head, seq)});
    } else if (seq > row.head) {
      row = row._copy({'head': seq, 'active': message.time});
      switch (message) {
        case Message(apart: true):
          if (row.hidden) _doubt(id, seq);
        case Message(keepsUnread: true) when message.sender == session.me.user:
          _doubt(id, seq);
        case ContentMessage() || RevisionMessage() when message.sender == session.me.user:
          row = row._written(seq);
        case ContentMessage():
          if (seq > row.read) row = row._copy({'unread': row.unread + 1});
          // The user's settings decide on these.
          if (row.hidden || message.mentions != null || message.mentionAll == true) _doubt(id, seq);
        case RevisionMessage():
          if (row.unread > 0 && message.reaction == null) _doubt(id, seq); // It may change mentions.
        default:
          _doubt(id, seq);
      }
    }
    if (row != null) _put(row);
  }
}
