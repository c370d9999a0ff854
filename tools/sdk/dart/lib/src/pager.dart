import 'dart:math';

import 'cached_conversation.dart';
import 'generated/limits.dart';
import 'history_reader.dart';
import 'live.dart';
import 'timeline.dart';

/// Keeps the range of a window. It takes pages from the cache if it can, and otherwise from the node.
class Pager extends Live {
  Pager(super.session, this.conversation, this._pageSize, this.thread);

  final CachedConversation conversation;
  final int? thread;
  late Timeline timeline;
  final int _pageSize;
  int? _anchor; // The window moves here once the cache has come so far.
  var _wantsOlder = 0;
  var _wantsNewer = 0;
  var _doubted = 0; // The records up to here must be read again.
  var _limit = 0; // It grows while pages have little to show.
  var _wasAtEnd = true;

  Timeline get _tail => conversation.tail;
  Timeline? get _cachedThread => conversation.threads[thread];
  HistoryReader get _reader => conversation.reader;
  bool get isAtEnd => timeline.head >= _tail.head;
  bool get _isShort => timeline.records.length < (thread == null ? 1 : _pageSize);
  bool get isLoading => _wantsOlder > 0 || _wantsNewer > 0 || (_reader.isBehind || _doubted > 0) && _isShort;

  @override
  bool get isStale {
    fill();
    return _reader.isStale || _wantsOlder > 0 || _wantsNewer > 0 || _doubted > 0;
  }

  /// Moves to a message, or with null to the end.
  void jump(int? seq) {
    _anchor = (seq ?? 0) > _tail.head ? seq : null;
    if (_anchor != null) _reader.isUnchecked = true;
    final at = min(seq ?? _tail.head, _tail.head);
    timeline = Timeline(at + 1, at, thread);
    _wantsNewer = min(_pageSize ~/ 2, _tail.head - at);
    _wantsOlder = _pageSize - _wantsNewer;
    _doubted = _limit = 0;
  }

  void older() {
    _wantsOlder = _pageSize;
    _anchor = null;
    _limit = 0;
  }

  void newer() {
    _wantsNewer = _pageSize;
    _limit = 0;
  }

  void restart() => jump(_anchor);

  /// The cache has jumped over records that nobody has read.
  void skip() => _wasAtEnd ? restart() : doubt();

  void doubt() => timeline.records.isEmpty && isAtEnd ? restart() : _doubted = timeline.head;

  /// Takes what the cache has of the wanted pages.
  void fill() {
    if (_anchor case final seq? when seq <= _tail.head) jump(seq);
    if (!_reader.isBehind) _anchor = null; // No message has that seq.
    _take(_cachedThread);
    final range = (timeline.from, timeline.head);
    _take(_tail);
    // Folded history has no thread-only replies, so the cache may lack some.
    if (thread != null && range != (timeline.from, timeline.head)) _doubted = timeline.head;
    timeline.expire(session.hasPassed);
  }

  @override
  void stop() {
    conversation.unwatch(this);
    super.stop();
  }

  @override
  Future<void> refresh() async {
    if (_reader.isStale) return _reader.refresh();
    _limit = min(max(_pageSize, 2 * _limit), page);
    if (_wantsOlder > 0) return _take(await _readBack(timeline.from - 1));
    if (_wantsNewer > 0) return _take(await _reader.read(timeline.head + 1, _tail.head, _limit, thread: thread));
    await _readAgain();
  }

  Future<Timeline?> _readBack(int to) => _reader.read(1, to, _limit, back: true, thread: thread);

  void _take(Timeline? source) {
    if (source == null) return;
    final older = timeline.takeOlder(source, _wantsOlder);
    _wantsOlder = timeline.isAtStart ? 0 : _wantsOlder - older;
    _wantsNewer -= timeline.takeNewer(source, _wantsNewer);
    if (isAtEnd) _wantsNewer = 0;
    final capacity = max(maxWindowMessages, 2 * _pageSize);
    older > 0 ? timeline.keepFirst(capacity) : timeline.keepLast(capacity);
    _wasAtEnd = isAtEnd;
  }

  Future<void> _readAgain() async {
    final (before, doubted) = (timeline, _doubted);
    final cached = thread == null
        ? _tail
        : conversation.extent.doubtedThreads.contains(thread)
        ? null
        : _cachedThread;
    final found = cached != null && cached.covers(_doubted) ? cached : await _readBack(_doubted);
    if (found == null || timeline != before || _doubted != doubted) return;
    final first = _isShort ? timeline.from : timeline.records.firstKey()!;
    if (found.from <= first) timeline.from = (found.records.lastKeyBefore(first) ?? found.from - 1) + 1;
    timeline.renew(found);
    _doubted = found.from <= first ? 0 : found.from - 1;
  }
}
