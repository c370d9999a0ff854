import 'dart:math';

import 'entry.dart';
import 'generated/limits.dart';
import 'generated/models.dart';
import 'history_reader.dart';
import 'messages.dart';
import 'outbox.dart';
import 'own_records.dart';
import 'pager.dart';
import 'rows.dart';
import 'session.dart';
import 'stored_messages.dart';
import 'tasks.dart';
import 'timeline.dart';

/// The end of one conversation. It follows the node without a gap, and passes each record on to its [pagers].
class CachedConversation {
  CachedConversation(this.id, this.extent, this._session, Rows rows, Outbox outbox, this._onChange)
    : _stored = StoredMessages(id, extent, rows),
      own = OwnRecords(id, extent, _session, outbox);

  final String id;
  final Extent extent;
  final OwnRecords own;
  late final reader = HistoryReader(_session, this);
  final pagers = <Pager>[];

  /// The messages of a live room, while a window shows it.
  final live = <Message>[];

  /// The user is no member, and gets the records of a watch.
  var isOnlyWatched = false;

  final Session _session;
  final StoredMessages _stored;
  final void Function(CachedConversation) _onChange;
  final _early = <int, Message>{}; // The pushes behind a gap.
  final _streamed = <Message>[]; // The records of a watch, until history has been read up to its start.

  Timeline get tail => _stored.tail;
  Timeline get pins => _stored.pins;

  /// By root: the last replies of the threads that windows have shown.
  Map<int, Timeline> get threads => _stored.threads;
  bool get hasReplies => timelines.any((x) => x.records.values.any((y) => y.replyCount > 0));

  void watch(Pager pager, {required bool hasPins}) {
    pagers.add(pager);
    reader.isUnchecked = true;
    _followThread(pager.thread);
    if (hasPins && (!extent.keepsPins || extent.isLeft)) extent.keepsPins = extent.needsPins = true;
    changed();
  }

  void unwatch(Pager pager) {
    pagers.remove(pager);
    if (pagers.isNotEmpty) return;
    live.clear();
    reader.isUnchecked = false;
    if (extent.isLeft) evict();
  }

  // -- news ----------------------------------------------------------------------------------------------------------

  void receive(Message record) {
    if (record.seq <= extent.head) return;
    if (!reader.isBehind && extent.head > 0) reader.gapClosesAt = steadyTime() + gapTimeout;
    if (_early.length < maxCachedMessages) _early[record.seq] = record;
    if (record case RevisionMessage(change: RevisionKind.recall)) _fold(record); // It does not wait for a gap.
    extent.wanted = max(extent.wanted, record.seq);
    extent.active = record.time;
    advance();
  }

  void receiveRow(Conversation row, {required bool hasNewStay}) {
    final hasMoved = hasNewStay || isOnlyWatched || extent.isLeft != (row.lastSeq > 0);
    isOnlyWatched = false;
    extent
      ..isLeft = row.lastSeq > 0
      ..active = row.active;
    if (hasMoved) extent.needsPage = true;
    _catchUp(row.head, isSkipped: _session.skips(row.head - extent.head));
    if (row.keptFrom case final first? when first > 1) trim(first);
    if (extent.isLeft && pagers.isEmpty) return evict();
    if (hasMoved || row.revised == true && row.revisedSeqs == null) return invalidate();
    if (row.revisedSeqs case final seqs?) {
      seqs.forEach(reader.outdate);
      reader.doubtPins();
      changed();
    }
  }

  void receiveAnnouncement(Conversation row) {
    if (row.trimmed == true) trim(row.firstSeq);
    _catchUp(row.next! - 1, isSkipped: row.skipped == true);
  }

  void _catchUp(int seq, {required bool isSkipped}) {
    reach(seq);
    if (!isSkipped || extent.head == 0 || seq <= extent.head) return;
    skipTo(seq);
    advance();
  }

  void receiveWatching(Watching watch) {
    if (watch.member && !isOnlyWatched) return;
    isOnlyWatched = !watch.member;
    if (watch.member) extent.isLeft = false;
    restartStream(watch.head);
  }

  /// The watch goes on behind [head]. The records before it may have changed any message.
  void restartStream(int head) {
    _streamed.clear();
    reach(head);
    invalidate();
  }

  /// The seqs of a watch have holes, which history would not fill.
  void receiveWatched(List<Message> records) {
    _streamed.addAll(records);
    _streamed.length > maxWindowMessages ? restartStream(_streamed.last.seq) : advance();
  }

  void clearLive(LiveCleared x) =>
      live.removeWhere((y) => y.senderId == x.userId && x.since <= y.time && y.time <= x.until);

  void receiveLive(Message record) {
    if (pagers.isEmpty) return;
    own.recognise([record]);
    live
      ..removeWhere((x) => x.clientId != null && x.clientId == record.clientId)
      ..add(record);
    if (live.length > maxWindowMessages) live.removeAt(0);
  }

  /// The node pushes nothing that this device has written, so history brings the record.
  void receiveAnswered(Entry entry, int seq) {
    if (entry.isFolded) return;
    if (seq > extent.head) {
      extent.answered.add(entry);
      reach(seq);
    } else if (seq == 0) {
      entry.unsent.request == 'send' ? receiveLive(entry.draft(_session.me)) : invalidate();
    }
  }

  /// The refusal of a repeated reaction tells of one that this device has not seen.
  void receiveUnchanged(Entry entry) {
    if (entry.draft(_session.me) case final RevisionMessage draft) {
      _everywhere((timeline) => timeline.change(draft.target, (x) => x.withOwnReaction(draft)));
    }
    changed();
  }

  void receiveTally(int seq, Tally tally) {
    _everywhere((timeline) => timeline.change(seq, (x) => x.tallied(tally, isOwn: true)));
    changed();
  }

  /// The conversation goes up to [seq], which may not be pushed.
  void reach(int seq) {
    if (seq <= extent.head) return;
    extent.wanted = max(extent.wanted, seq);
    reader.gapClosesAt = 0;
    changed();
  }

  void hide(List<int> seqs) {
    for (final seq in seqs) {
      _early.remove(seq);
      if (seq > tail.head) reader.outdate(seq); // Its push may still come.
      extent.answered.removeWhere((x) => x.sent?.seq == seq);
      _everywhere((timeline) => timeline.change(seq, (x) => x.erased(why: TombstoneWhy.hidden)));
    }
    changed();
  }

  /// Retention or a backend has deleted the messages before [first].
  void trim(int first) {
    _everywhere((x) => x.records.removeWhere((seq, _) => seq < first));
    extent.answered.removeWhere((x) => x.sent!.seq < first);
    changed();
  }

  /// Reads all messages and pins again. They stay until their replacements have come.
  void invalidate() {
    reader
      ..voidAnswers()
      ..doubtPins();
    final end = max(tail.head, extent.wanted);
    if (tail.from <= end) extent.doubted = end;
    extent.doubtedThreads.addAll(threads.keys);
    for (final x in pagers) x.doubt();
    changed();
  }

  /// Drops messages and pins until a window asks for them.
  void evict() {
    tail.head = max(tail.head, extent.wanted);
    _early.clear();
    _empty();
    pins.records.clear();
    extent.answered.clear();
    extent.needsPage = extent.keepsPins = extent.needsPins = false;
    changed();
  }

  /// Forgets all seqs, also in windows.
  void reset() {
    tail.head = extent.wanted = 0;
    final keepsPins = extent.keepsPins;
    evict();
    extent
      ..needsPage = true
      ..keepsPins = keepsPins;
    reader.doubtPins();
    live.clear();
    for (final x in pagers) x.restart();
  }

  // -- records -------------------------------------------------------------------------------------------------------

  List<Timeline> get timelines => [tail, pins, ...threads.values, for (final x in pagers) x.timeline];

  /// The timelines that get new messages.
  List<Timeline> get _ends => [tail, ...threads.values, ...pagers.where((x) => x.isAtEnd).map((x) => x.timeline)];

  void _everywhere(void Function(Timeline) change) {
    timelines.forEach(change);
    reader.overtake(change);
  }

  void _fold(Message record) => _everywhere((x) => x.fold(record, _session.me.user));

  void advance() {
    extent.head = tail.head;
    if (_streamed.isNotEmpty && !reader.isBehind) {
      appendAll(_streamed, _streamed.last.seq);
      _streamed.clear();
    }
    while (_early.containsKey(tail.head + 1)) _append(_early[tail.head + 1]!);
    _early.removeWhere((seq, _) => seq <= tail.head);
    extent.answered.removeWhere((x) => x.sent!.seq <= tail.head);
    changed();
  }

  /// History has no other records up to [end].
  void appendAll(List<Message> records, int end) {
    records.where((x) => x.seq > tail.head).forEach(_append);
    for (final x in _ends) x.head = max(x.head, end);
  }

  void _append(Message record) {
    own.recognise([record]);
    _fold(record);
    for (final x in _ends) x.append(record);
    switch (record) {
      case RevisionMessage(change: RevisionKind.recall):
        reader.outdate(record.message ?? record.thread);
      case EventMessage(annotation: _?):
        reader.outdate(record.target);
      case EventMessage(eventKind: EventKind.pinned || EventKind.unpinned):
        reader.doubtPins();
      case EventMessage(eventKind: EventKind.pastShared || EventKind.historyClosed):
        invalidate(); // The user sees other earlier messages now.
      case TombstoneMessage(why: TombstoneWhy.hidden) when tail.records.containsKey(record.seq):
        invalidate(); // It may be a reply, which its root counts.
      case TombstoneMessage() when !tail.records.containsKey(record.seq - 1):
        reader.outdate(record.seq); // Only the ordinal before it would tell whether it was an edit.
      default:
    }
  }

  /// Jumps over unknown records, which may have changed all that came before.
  void skipTo(int head) {
    tail.head = head;
    _empty();
    reader.doubtPins();
    for (final x in pagers) x.skip();
  }

  /// Takes a page of the timeline or of a thread, if it adjoins what is cached.
  void extend(Timeline older) {
    final cached = older.thread == null ? tail : threads[older.thread];
    if (cached == null || !older.covers(cached.from - 1)) return;
    older.records.values.where((x) => x.seq < cached.from).forEach(cached.put);
    cached.from = older.from;
    changed();
  }

  void _followThread(int? root) {
    if (root == null || threads.containsKey(root)) return;
    threads[root] = Timeline(tail.head + 1, tail.head, root);
    extent.doubtedThreads.add(root);
  }

  /// The oldest replies go first. A thread without replies stays only while a window shows it.
  void _trimThreads() {
    for (final x in threads.values) x.expire(_session.hasPassed);
    final seqs = [for (final x in threads.values) ...x.records.keys]..sort();
    if (seqs.length > maxCachedMessages) {
      final first = seqs[seqs.length - maxCachedMessages];
      for (final x in threads.values) x.keepLast(x.records.keys.where((seq) => seq >= first).length);
    }
    threads.removeWhere((root, x) => x.records.isEmpty && pagers.every((y) => y.thread != root));
    extent.doubtedThreads.retainWhere(threads.containsKey);
  }

  void _empty() {
    reader.voidAnswers();
    tail.records.clear();
    tail.from = tail.head + 1;
    extent.outdated.clear();
    extent.doubted = 0;
    threads.clear();
    for (final x in pagers) _followThread(x.thread);
  }

  /// Erases what has had its time, and lets the next commit call [save].
  void changed() {
    tail
      ..keepLast(maxCachedMessages)
      ..expire(_session.hasPassed);
    _trimThreads();
    pins.records.removeWhere((_, x) => x is! ContentMessage || _session.hasPassed(x.expires));
    extent.answered.removeWhere((x) => _session.hasPassed(x.sent?.expires));
    extent.head = tail.head;
    if (pagers.isEmpty) own.keys.clear();
    _onChange(this);
  }

  void save() => _stored.save(isOnlyWatched: isOnlyWatched);
}
