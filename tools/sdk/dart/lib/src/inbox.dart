import 'dart:collection';
import 'dart:math';

import 'connection.dart';
import 'exceptions.dart';
import 'generated/limits.dart';
import 'generated/models.dart';
import 'model.dart';
import 'rows.dart';
import 'session.dart';
import 'tasks.dart';

/// So many reads in a row may leave a gap as it is. History can lag behind a push for a moment.
const _maxStalls = 3;

class _Position {
  _Position([Json x = const {}])
    : handled = x['handled'] as int? ?? 0,
      head = x['head'] as int? ?? 0,
      start = x['start'] as int? ?? 0,
      latest = x['latest'] as int? ?? 0;

  int handled;
  int head;

  /// The first seq that the node has offered. Earlier ones count since the first login.
  int start;

  /// The time of the last handled message, which outlasts a restore.
  int latest;

  /// Null stands for an own message.
  final buffer = SplayTreeMap<int, Message?>();

  /// Up to here, the buffer has all that history has.
  var complete = 0;

  /// The time at which a gap is read from history.
  var readAt = 0;

  /// The reads without progress since the last record or login.
  var stalls = 0;
  var failures = 0;

  /// Returns the end of the gap behind [handled], or [limit] if that is lower.
  int gapEnd(int limit) => min(limit, (buffer.firstKeyAfter(handled) ?? limit + 1) - 1);

  Json toJson() => {'handled': handled, 'head': head, 'start': start, 'latest': latest};
}

/// Hands over each message once and in order (docs/build/clients.md, "Receiving").
///
/// A push is acknowledged once the store has the conversation's head. Whatever lies between the last handled
/// message and that head can be read from history, so the buffer may drop it.
class Inbox {
  Inbox(this._session, this._rows) {
    final stored = _rows.load(RowKeys.cursor, _Position.new).entries.toList();
    _positions.addEntries(stored..sort((a, b) => a.value.latest - b.value.latest));
    _due.addEntries(_positions.entries.where((x) => x.value.head > x.value.handled));
    _session.listeners.add(_receive);
    _session.resume = () => [
      for (final x in _positions.entries)
        if (x.value.handled > 0) _cursorOf(x.key, x.value.head),
    ].reversed.take(maxResumed).toList();
  }

  final Session _session;
  final Rows _rows;
  final _positions = <String, _Position>{}; // The most recent one is last.
  final _due = <String, _Position>{}; // They take turns.
  final _live = Queue<Message>();
  final _pushed = <String, int>{}; // The highest seqs of this connection.
  final _unacknowledged = <String>{};
  late final _changed = Wakeup(_session.tasks);
  var _gathered = 0; // The messages since the last acknowledgement.
  var _buffered = 0;

  int headOf(String id) => _positions[id]?.head ?? 0;

  /// Returns the next message, and the same one until it is [handled].
  Future<Message> peek() async {
    while (true) {
      if (_live.firstOrNull ?? _firstReady() case final message?) return message;
      final gaps = _due.entries.where((x) => x.value.stalls < _maxStalls);
      if (gaps.isEmpty || _session.online == null) {
        await _changed.next();
        continue;
      }
      final gap = gaps.reduce((a, b) => b.value.readAt < a.value.readAt ? b : a);
      final left = gap.value.readAt - steadyTime();
      await (left <= 0 ? _read(gap.key, gap.value) : _changed.next(left));
    }
  }

  void handled(Message message) {
    if (identical(_live.firstOrNull, message)) _live.removeFirst();
    final x = _positions[message.conversation];
    if (x == null || !identical(x.buffer[message.seq], message)) return; // A reset empties the buffers.
    x.latest = message.time;
    _pass(x, message.seq);
    _due.remove(message.conversation); // Its next turn is the last.
    _save(message.conversation, x);
  }

  /// Fills the place of a message of this device.
  void fill(Sent sent) {
    if (sent.seq > 0) _add(sent.conversation, sent.seq, null);
  }

  Future<void> acknowledge() async {
    while (true) {
      await _changed.until(() => _unacknowledged.isNotEmpty);
      await _sendAcks();
      final end = steadyTime() + ackPause;
      while (_gathered < ackMessages && !_session.isAway && steadyTime() < end) await _changed.next(end - steadyTime());
    }
  }

  /// Sends the acknowledgements that wait. The answer to a ping shows that they have left.
  Future<void> flush() async {
    if (_unacknowledged.isEmpty) return;
    await _sendAcks();
    await Future.any<void>([orNull(_session.online?.request('ping')), _session.tasks.delay(lastAckTimeout)]);
  }

  /// Turns what was written while the device was logged out into gaps.
  Future<void> catchUp() async {
    for (var failures = 0; ; failures = _session.me.isBehind ? failures + 1 : 0) {
      await _changed.until(() => _session.me.isBehind);
      await orNull(_reachAll(await _session.awaitOnline()));
      if (_session.me.isBehind) await _session.tasks.delay(gapTimeout + backoff(failures, inBackground: true));
    }
  }

  Future<void> _sendAcks() async {
    final connection = _session.online;
    final cursors = [for (final id in _unacknowledged) _cursorOf(id, _pushed[id]!)];
    _unacknowledged.clear();
    _gathered = 0;
    await _rows.commit();
    for (var i = 0; i < cursors.length; i += maxCursors) {
      connection?.tell('ack', {'cursors': cursors.skip(i).take(maxCursors).toList()});
    }
  }

  Future<void> _reachAll(Connection connection) async {
    String? next;
    do {
      final answer = await connection.request('conversations', {'which': 'all', 'limit': page, 'page': next});
      for (final row in [...?answer.conversations?.conversations]) {
        if (row.active >= _session.me.since) _reach(row.conversation, row.head);
      }
      next = answer.conversations?.next;
    } while (next != null);
    _session.me.isBehind = false;
    _session.save();
  }

  bool _isOwn(Message message) => _session.me.devices.contains(message.clientId?.device);

  Json _cursorOf(String id, int seq) => {'conversation': id, 'seq': seq};

  void _receive(ServerFrame frame) {
    if (frame.message case Message(conversation: final id, :final seq) && final message) {
      _offer(id, seq);
      _add(id, seq, message);
      _pushed[id] = max(_pushed[id] ?? 0, seq);
      _unacknowledged.add(id);
      ++_gathered;
    }
    if (frame.live case final message? when !_isOwn(message)) {
      if (_live.length >= maxBuffered) _live.removeFirst();
      _live.add(message);
    }
    if (frame.conversation case Conversation(conversation: final id, :final next?) when next > 0) {
      _offer(id, next);
      _reach(id, next - 1, isSkipped: frame.conversation?.skipped == true);
    }
    if (frame.change case final change? when change.seq > 0) _reach(change.room, change.seq);
    if (frame.welcome != null) {
      _pushed.clear();
      _unacknowledged.clear();
      for (final x in _due.values) x.stalls = 0;
    }
    frame.conversations?.removed?.forEach(_remove);
    if (_session.isReset(frame)) _reset();
    _changed.fire();
  }

  /// The conversation was deleted. Its position stays in memory, because a direct chat may have gone on already.
  void _remove(String id) {
    if (_positions[id] case final x?) {
      _buffered -= x.buffer.length;
      x
        ..buffer.clear()
        ..head = x.handled
        ..complete = 0;
    }
    _due.remove(id);
    _rows.delete(RowKeys.cursor + id);
  }

  /// Forgets all seqs. Each conversation goes on behind the time of its last message.
  void _reset() {
    _buffered = 0;
    _positions
      ..updateAll((_, x) => _Position()..latest = x.latest)
      ..forEach(_save);
  }

  _Position _touch(String id) => _positions[id] = (_positions.remove(id) ?? _Position())..stalls = 0;

  void _offer(String id, int seq) {
    final x = _touch(id);
    if (x.start == 0 || seq < x.start) x.start = seq;
  }

  void _add(String id, int seq, Message? message) {
    final x = _touch(id);
    if (seq > x.head + 1 && x.readAt <= steadyTime()) x.readAt = steadyTime() + gapTimeout;
    x.head = max(x.head, seq);
    if (_buffered < maxBuffered) _keep(x, seq, message);
    _save(id, x);
  }

  /// The conversation goes up to [head], and what is missing up to there is not pushed.
  void _reach(String id, int head, {bool isSkipped = false}) {
    final x = _touch(id);
    if (isSkipped || x.head > 0 && _session.skips(head - x.head)) {
      while ((x.buffer.firstKey() ?? head + 1) <= head) _pass(x, x.buffer.firstKey()!);
      x.handled = max(x.handled, head);
    }
    x.head = max(x.head, head);
    if (head > x.handled) x.readAt = 0;
    _save(id, x);
  }

  void _keep(_Position x, int seq, Message? message) {
    if (seq <= x.handled || x.buffer.containsKey(seq)) return;
    x.buffer[seq] = message;
    ++_buffered;
  }

  void _pass(_Position x, int seq) {
    x.handled = seq;
    if (x.buffer.containsKey(seq)) --_buffered;
    x.buffer.remove(seq);
  }

  void _save(String id, _Position x) {
    _rows.put(RowKeys.cursor + id, x);
    x.head > x.handled ? _due[id] = x : _due.remove(id);
    _changed.fire();
  }

  /// Passes own messages, and places that history has shown to be empty.
  Message? _firstReady() {
    for (final MapEntry(key: id, value: x) in _due.entries.toList()) {
      while (x.buffer.containsKey(x.handled + 1) || x.handled < x.complete) {
        final seq = x.handled + 1;
        if (x.buffer[seq] case final message? when !_isOwn(message)) return message;
        _pass(x, x.buffer.containsKey(seq) ? seq : x.gapEnd(x.complete));
        _save(id, x);
      }
    }
    return null;
  }

  Future<void> _read(String id, _Position x) async {
    final isBeforeStart = x.handled == 0 && x.start != 1;
    var end = x.gapEnd(isBeforeStart && x.start > 0 ? min(x.head, x.start - 1) : x.head);
    try {
      final found = await _session.history(id, {
        'from': isBeforeStart && _session.skips(end) ? end - _session.maxBacklog + 1 : x.handled + 1,
        'to': end,
        'limit': _buffered < maxBuffered ? page : smallPage,
        if (isBeforeStart) 'since': max(_session.me.since, x.latest + 1),
      });
      if (!_due.containsKey(id)) return; // It was removed meanwhile.
      if (found != null && _positions[id] == x) {
        for (final message in found.messages) _keep(x, message.seq, message);
        end = found.more && found.messages.isNotEmpty ? found.messages.last.seq : min(end, found.head);
      }
      x
        ..complete = end
        ..failures = 0
        ..stalls = end > x.handled ? 0 : x.stalls + 1;
      if (end <= x.handled) x.readAt = steadyTime() + gapTimeout; // The node's history does not reach so far yet.
    } on ParleyException catch (e) {
      x.readAt = steadyTime() + max<int>(e.retryAfterMs, refreshPause) + backoff(x.failures++);
    }
  }
}
