import 'dart:math';

import 'entry.dart';
import 'exceptions.dart';
import 'generated/models.dart';
import 'live.dart';
import 'rows.dart';

/// The part of the outbox that passes all else: the highest read mark of each conversation.
class ReadMarks extends Live {
  ReadMarks(super.session, this._rows) : waiting = _rows.load(RowKeys.read, (int x) => x) {
    session.tasks.onEnd(_abandon);
  }

  final Map<String, int> waiting;
  final Rows _rows;
  final _outcomes = <String, Outcome<void>>{};

  @override
  bool get isStale => waiting.isNotEmpty;

  /// Returns when the mark is durable.
  Future<Queued<void>> add(String id, int seq) async {
    final outcome = _outcomes[id] ??= Outcome();
    _rows.put(RowKeys.read + id, waiting[id] = max(waiting[id] ?? 0, seq));
    session.changed.fire();
    await _rows.commit();
    return outcome;
  }

  /// After a restore a seq may be that of a message which the user has not seen.
  @override
  void receive(ServerFrame frame) {
    if (!session.isReset(frame)) return;
    _abandon(const RefusedException('cancelled', 'the node was restored from a backup'));
    waiting.clear();
    _rows.clear(RowKeys.read);
  }

  @override
  Future<void> refresh() async {
    final id = waiting.keys.first;
    final seq = waiting[id] = waiting.remove(id)!; // Its next turn is the last.
    try {
      await session.request('read', {'conversation': id, 'seq': seq, if (session.offers('compact')) 'compact': true});
    } on RefusedException catch (e) {
      if (e.isRetryable) rethrow;
      _outcomes.remove(id)?.result.completeError(e);
    }
    if (waiting[id] != seq) return;
    waiting.remove(id);
    _rows.delete(RowKeys.read + id);
    _outcomes.remove(id)?.result.complete();
  }

  void _abandon(ParleyException error) {
    for (final x in _outcomes.values) x.result.completeError(error);
    _outcomes.clear();
  }
}
