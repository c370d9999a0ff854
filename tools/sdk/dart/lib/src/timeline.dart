import 'dart:collection';
import 'dart:math';

import 'entry.dart';
import 'generated/models.dart';
import 'messages.dart';

/// All that a conversation, or one [thread] of it, has from the seq [from] to [head]. It uses no clock and no network.
///
/// Revisions and events aside are folded into their targets and not kept, so a recall leaves no text of an edit.
class Timeline {
  Timeline(this.from, this.head, [this.thread]);

  Timeline.unbounded() : this(1, 1 << 62);

  int from;
  int head;
  final int? thread;
  final records = SplayTreeMap<int, Message>();

  bool get isAtStart => from <= (thread ?? 0) + 1;

  bool covers(int seq) => from <= seq && seq <= head;

  /// Takes a record within the range, without applying it to others.
  void put(Message record) {
    if (record is! RevisionMessage && !record.isNeverShown && !_isErasedRevision(record)) records[record.seq] = record;
  }

  /// Takes the record that follows [head].
  void append(Message record) {
    head = record.seq;
    if (thread == null || record.threadRoot == thread) put(record);
  }

  /// Applies a record to the message that it names. Applying it again changes nothing.
  void fold(Message record, String user) => switch (record) {
    RevisionMessage() => change(
      record.target,
      (x) => (record.sender == user ? x.withOwnReaction(record) : x).revised(record),
    ),
    EventMessage() => change(record.target, (x) => x.tallied(record.tally, isOwn: record.sender == user)),
    _ => change(record.threadRoot, (x) => x.withReply(record.seq)),
  };

  void change(int? seq, Message Function(Message) how) {
    if (records[seq] case final x?) records[x.seq] = how(x);
  }

  /// Takes a message that was read again. A tombstone that folded history lacks was an edit or a reaction.
  void replace(int seq, Message? fresh) {
    if (fresh != null) return change(seq, (_) => fresh);
    if (records[seq] case TombstoneMessage(apart: != true)) records.remove(seq);
  }

  void expire(bool Function(int?) hasPassed) {
    for (final x in records.values.where((x) => hasPassed(x.expiry)).toList()) records[x.seq] = x.erased(expired: true);
  }

  /// Extends the range backwards by up to [count] shown messages, if [source] adjoins it. Returns their number.
  int takeOlder(Timeline source, int count) {
    if (count == 0 || !source.covers(from - 1)) return 0;
    final found = _select(source).where((x) => x.seq < from).toList();
    final surplus = max(0, found.length - count);
    from = surplus > 0 ? found[surplus - 1].seq + 1 : source.from;
    return (found.skip(surplus)..forEach(put)).length;
  }

  /// Does the same forwards.
  int takeNewer(Timeline source, int count) {
    if (count == 0 || !source.covers(head + 1)) return 0;
    final found = _select(source).where((x) => x.seq > head).toList();
    head = found.length > count ? found[count].seq - 1 : source.head;
    return (found.take(count)..forEach(put)).length;
  }

  /// Replaces the records that lie in both ranges.
  void renew(Timeline source) {
    records.removeWhere((seq, _) => source.covers(seq));
    source.records.values.where((x) => covers(x.seq)).forEach(put);
  }

  void keepLast(int count) {
    while (records.length > count) from = records.remove(records.firstKey())!.seq + 1;
  }

  void keepFirst(int count) {
    while (records.length > count) head = records.remove(records.lastKey())!.seq - 1;
  }

  /// Returns the messages that people see, as the node has them.
  List<Message> shown() => records.values.where(_isShown).toList()..removeWhere(_isErasedRevision);

  /// The node takes a recalled or expired reply out of its thread.
  bool _isShown(Message x) =>
      thread == null ? x.apart != true : !(x is TombstoneMessage && x.why == TombstoneWhy.recalled);

  /// A tombstone that does not raise the ordinal was an edit or a reaction.
  bool _isErasedRevision(Message x) =>
      x is TombstoneMessage && x.apart != true && x.ordinal == records[records.lastKeyBefore(x.seq)]?.ordinal;

  Iterable<Message> _select(Timeline source) =>
      source.records.values.where((x) => _isShown(x) && (source.thread == thread || x.threadRoot == thread));
}

/// A row of a window while it is being made. An own message keeps the key that it had in the outbox.
class BareRow {
  BareRow(this.message, int? ownKey, [this.entry]) : key = ownKey == null ? _keyOf(message) : 'own-$ownKey';

  final String key;
  final Entry? entry;
  Message message;

  /// Makes the row what it will be once the node has an own reply, revision or vote.
  void foresee(Entry entry, Message draft) => message = switch ((message, draft)) {
    (final x, _) when entry.vote != null => x.voted(entry.vote!.options),
    (final x, ContentMessage()) => x.copy({'replies': x.replyCount + 1}),
    (final ContentMessage x, final RevisionMessage y) => x.withOwnReaction(y).revised(y.after(x)),
    (final x, _) => x,
  };
}

/// Returns [stored] with the [drafts] of the outbox applied. [isAppended] chooses the new messages that follow.
List<BareRow> rowsOf(Iterable<BareRow> stored, Map<Entry, Message> drafts, bool Function(Message) isAppended) {
  final rows = [...stored];
  for (final MapEntry(key: entry, value: draft) in drafts.entries) {
    final target = draft is RevisionMessage ? draft.target : draft.threadRoot ?? entry.vote?.seq;
    if (target != null && !entry.isRefused)
      rows.where((x) => x.message.seq == target).firstOrNull?.foresee(entry, draft);
    if (draft is ContentMessage && isAppended(draft)) rows.add(BareRow(draft, entry.key, entry));
  }
  return rows;
}

String _keyOf(Message x) => x.seq > 0 ? '${x.seq}' : 'live-${x.sender}-${x.time}-${x.clientId?.counter}';
