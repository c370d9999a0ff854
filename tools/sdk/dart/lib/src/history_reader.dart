import 'dart:math';

import 'cached_conversation.dart';
import 'generated/limits.dart';
import 'generated/models.dart';
import 'messages.dart';
import 'model.dart';
import 'session.dart';
import 'stored_messages.dart';
import 'tasks.dart';
import 'timeline.dart';

typedef _Change = void Function(Timeline);
typedef _Page = ({List<Message> records, bool hasMore, int head});

/// Reads from the node what a cached conversation lacks.
class HistoryReader {
  HistoryReader(this._session, this._conversation);

  /// The time of the last failed refresh. It lets other conversations go first.
  var failedAt = 0;
  var gapClosesAt = 0;

  /// Asks once for what follows the head. The answer also tells what retention has deleted.
  var isUnchecked = false;

  final Session _session;
  final CachedConversation _conversation;
  final _readers = <List<_Change>>{}; // The changes during each request.
  Future<void>? _refreshing;
  var _epoch = 0; // Rises when the answers that are on their way become void.
  var _pinEvents = 0;
  var _outdatings = 0;
  var _shortReads = 0;

  Extent get extent => _conversation.extent;
  Timeline get tail => _conversation.tail;
  bool get _mustAsk => extent.needsPage || isUnchecked;
  bool get isBehind => _mustAsk || extent.head < extent.wanted;
  bool get _isDue => _mustAsk || isBehind && gapClosesAt <= steadyTime();

  /// It waits for the missing pushes, because they have each message as it was written.
  bool get _mustRenew =>
      !isBehind && (extent.doubted > 0 || extent.outdated.isNotEmpty || extent.doubtedThreads.isNotEmpty);
  bool get isStale => _isDue || extent.needsPins || _mustRenew;

  /// Applies a change to the pages that are on their way.
  void overtake(void Function(Timeline) change) {
    for (final x in _readers) x.add(change);
  }

  void voidAnswers() => ++_epoch;

  void doubtPins() {
    ++_pinEvents;
    extent.needsPins = extent.keepsPins;
  }

  void outdate(int? seq) {
    if (seq == null || seq <= tail.head && _readers.isEmpty && _known(seq) == null) return;
    ++_outdatings;
    extent.outdated.add(seq);
  }

  Future<void> refresh() => _refreshing ??= _refresh().whenComplete(() => _refreshing = null);

  /// Reads one page of a range, at its start or from the [back]. Returns null if the answer has become void.
  Future<Timeline?> read(int from, int to, int limit, {bool back = false, int? thread}) async {
    final found = Timeline(from, to, thread);
    final answer = await _ask({'from': from, 'to': to, 'back': back, 'limit': limit, 'thread': thread}, found);
    if (answer == null) return null;
    if (answer.hasMore && back) found.from = answer.records.first.seqBefore + 1;
    if (answer.hasMore && !back) found.head = answer.records.last.seq;
    _conversation.extend(found);
    return found;
  }

  Message? _known(int seq) => _conversation.timelines.map((x) => x.records[seq]).nonNulls.firstOrNull;

  /// No message needs the records that follow the head.
  bool get _hasNoUse => tail.records.isEmpty && (_conversation.pagers.isEmpty || tail.head == 0);

  Future<void> _refresh() async {
    final gap = extent.wanted - tail.head;
    if (_isDue) {
      await (_hasNoUse || gap > maxCachedMessages || extent.needsPage && gap <= 0 ? _readEnd() : _readOn());
    } else if (extent.needsPins) {
      await _readPins();
    } else if (_mustRenew && extent.doubted == 0 && extent.outdated.isEmpty) {
      await _readThread(extent.doubtedThreads.first);
    } else if (_mustRenew) {
      await (extent.doubted > 0 ? _readDoubted() : _readAgain(extent.outdated.first));
    }
    _conversation.advance();
  }

  Future<void> _readEnd() async {
    final (wanted, found) = (max(extent.wanted, tail.head), Timeline.unbounded());
    final answer = await _ask({'back': true, 'limit': cachedPage}, found);
    if (answer == null) return;
    if (answer.hasMore) found.from = answer.records.first.seqBefore + 1;
    found.head = _endOf(answer, wanted);
    extent.needsPage = false;
    if (found.head > tail.head && (_hasNoUse || found.from > tail.head + 1)) {
      _conversation.own.recognise(answer.records);
      _conversation.skipTo(found.head);
    } else if (found.head > tail.head) {
      _conversation
        ..appendAll(answer.records, found.head)
        ..invalidate(); // The page lacks the revisions of earlier messages.
    }
    _conversation.extend(found);
    _noteEnd(wanted);
  }

  /// Reads the records that were not pushed, with revisions and thread-only replies.
  Future<void> _readOn() async {
    final wanted = extent.wanted;
    final answer = await _ask({'from': tail.head + 1, 'limit': page}, Timeline.unbounded(), folded: false);
    if (answer == null) return;
    _conversation.appendAll(answer.records, answer.hasMore ? answer.records.last.seq : _endOf(answer, wanted));
    answer.hasMore ? isUnchecked = true : _noteEnd(wanted);
  }

  /// `head` may name a message that came after the request. [wanted] was known before it.
  int _endOf(_Page answer, int wanted) => max(answer.records.lastOrNull?.seq ?? 0, min(answer.head, wanted));

  /// History may lag behind a push for a moment, and never reaches a seq that the user may not read.
  void _noteEnd(int wanted) {
    isUnchecked = false;
    _shortReads = tail.head < wanted ? _shortReads + 1 : 0;
    if (_shortReads > 0) gapClosesAt = steadyTime() + gapTimeout;
    if (_shortReads > 2) extent.wanted = tail.head;
  }

  Future<void> _readPins() async {
    final (before, found) = (_pinEvents, Timeline.unbounded());
    for (var from = 1; _session.offers('rich');) {
      final answer = await _ask({'pinned': true, 'from': from, 'limit': page}, found);
      if (answer == null) return;
      if (!answer.hasMore) break;
      from = answer.records.last.seq + 1;
    }
    _conversation.pins.renew(found);
    extent.needsPins = _pinEvents != before;
  }

  Future<void> _readDoubted() async {
    final end = min(extent.doubted, tail.head);
    if (tail.from <= end) {
      final found = await read(tail.from, end, page, back: true);
      if (found == null) return;
      for (final x in [tail, ..._conversation.pagers.map((x) => x.timeline)]) {
        if (x.thread == null) x.renew(found);
      }
      extent.doubted = found.from - 1;
    }
    if (min(extent.doubted, tail.head) < tail.from) extent.doubted = 0;
  }

  Future<void> _readThread(int root) async {
    final cached = _conversation.threads[root];
    if (cached != null && cached.head > 0) {
      final found = await read(1, cached.head, max(cachedPage, cached.records.length), back: true, thread: root);
      if (found == null) return;
      cached
        ..from = found.from
        ..records.removeWhere((seq, _) => seq < found.from)
        ..renew(found);
    }
    if (_conversation.threads[root] == cached) extent.doubtedThreads.remove(root);
  }

  Future<void> _readAgain(int seq) async {
    final (before, found) = (_outdatings, Timeline(seq, seq));
    if (await _ask({'from': seq, 'to': seq}, found, folded: _known(seq)?.apart != true) == null) return;
    for (final x in _conversation.timelines) x.replace(seq, found.records[seq]);
    if (_outdatings == before) extent.outdated.remove(seq);
  }

  /// Puts a page into [found], with the changes that have overtaken it. A refusal is an empty page.
  Future<_Page?> _ask(Json fields, Timeline found, {bool folded = true}) async {
    final isFolded = folded && _session.isExact;
    final (before, changes) = (_epoch, <_Change>[]);
    final HistoryPage? answer;
    _readers.add(changes);
    try {
      answer = await _session.history(_conversation.id, {
        ...fields,
        if (isFolded) 'folded': true,
        if (_session.offers('apps')) 'shared': true,
      });
    } finally {
      _readers.remove(changes);
    }
    if (_epoch != before) return null;
    if (answer == null) return (records: <Message>[], hasMore: false, head: 0);
    final records = answer.messages;
    // Only folded history has the user's reactions.
    for (final x in records) found.put(isFolded ? x : x.withOwnReactions(_known(x.seq)?.reacted ?? []));
    for (final change in changes) change(found);
    if (answer.first > 0) _conversation.trim(answer.first);
    _conversation.own.recognise(records.where((x) => x.seq <= tail.head));
    return (
      records: [for (final x in records) found.records[x.seq] ?? x],
      hasMore: answer.more && records.isNotEmpty,
      head: answer.head,
    );
  }
}
