typedef _Change = void Function(Timeline);
typedef _Page = ({List<Message> records, bool hasMore, int head});

/// The end of one conversation. It follows the node without a gap, and passes each record on to its [pagers].
class CachedConversation {
  CachedConversation(this.id, this.extent, this._session, this._rows, this._outbox, this._onChange);

  final String id;
  final Extent extent;
  late final tail = _load(RowKeys.message, Timeline(extent.from, extent.head));
  late final pins = _load(RowKeys.pin, Timeline.unbounded());
  final pagers = <Pager>[];

  /// The messages of a live room, while a window shows it.
  final live = <Message>[];
  final keys = <ClientId, int>{};

  /// The time of the last failed refresh. It lets other conversations go first.
  var failedAt = 0;

  final Session _session;
  final Rows _rows;
  final Outbox _outbox;
  final void Function(CachedConversation) _onChange;
  final _early = <int, Message>{}; // The pushes behind a gap.
  final _readers = <List<_Change>>{}; // The changes during each request.
  var _saved = <String, Message>{};
  Future<void>? _refreshing;
  var _epoch = 0; // Rises when the answers that are on their way become void.
  var _pinEvents = 0;
  var _outdatings = 0;
  var _isUnchecked = false;
  var _shortReads = 0;
  var _gapClosesAt = 0;

  bool get _mustAsk => extent.needsPage || _isUnchecked;
  bool get isBehind => _mustAsk || extent.head < extent.wanted;
  bool get _isDue => _mustAsk || isBehind && _gapClosesAt <= steadyTime();
  bool get isStale => _isDue || extent.needsPins || extent.outdated.isNotEmpty;

  /// Returns the own entries that [tail] does not reflect yet.
  List<Entry> pending() => [...extent.answered, ..._outbox.entriesOf(id)]..removeWhere((x) => x.isFolded)..sort((a, b) => a.key - b.key);

  void watch(Pager pager, {required bool hasPins}) {
    pagers.add(pager);
    check();
    if (hasPins && !extent.keepsPins) extent.keepsPins = extent.needsPins = true;
    changed();
  }

  /// Asks once for what follows the head. The answer also tells what retention has deleted.
  void check() => _isUnchecked = true;

  void unwatch(Pager pager) {
    pagers.remove(pager);
    if (pagers.isNotEmpty) return;
    live.clear();
    keys.clear();
    _isUnchecked = false;
    if (extent.isLeft) evict();
  }

  // -- news ----------------------------------------------------------------------------------------------------------

  void receive(Message record) {
    if (record.seq <= extent.head) return;
    if (!isBehind && extent.head > 0) _gapClosesAt = steadyTime() + gapTimeout;
    if (_early.length < maxCachedMessages) _early[record.seq] = record;
    if (record case RevisionMessage(change: RevisionKind.recall)) _fold(record); // It does not wait for a gap.
    extent.wanted = max(extent.wanted, record.seq);
    extent.active = record.time;
    _advance();
  }

  void receiveLive(Message record) {
    if (pagers.isEmpty) return;
    _recognise([record]);
    live..removeWhere((x) => x.clientId != null && x.clientId == record.clientId)..add(record);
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

  /// The conversation goes up to [seq], which may not be pushed.
  void reach(int seq) {
    if (seq <= extent.head) return;
    extent.wanted = max(extent.wanted, seq);
    _gapClosesAt = 0;
    changed();
  }

  void hide(List<int> seqs) {
    for (final seq in seqs) {
      _early.remove(seq);
      extent.answered.removeWhere((x) => x.sent?.seq == seq);
      _everywhere((timeline) => timeline.change(seq, (x) => x.erased(why: TombstoneWhy.hidden)));
    }
    changed();
  }

  /// Retention has deleted the messages before [first].
  void trim(int first) {
    _everywhere((x) => x.records.removeWhere((seq, _) => seq < first));
    changed();
  }

  /// Drops messages and pins, and reads them again. Windows show theirs until then.
  void invalidate() {
    _early.clear();
    _empty();
    extent.needsPage = pagers.isNotEmpty || !extent.isLeft;
    extent.needsPins = extent.keepsPins && extent.needsPage;
    for (final x in pagers) x.doubt();
    changed();
  }

  /// Drops messages and pins until a window asks for them.
  void evict() {
    tail.head = max(tail.head, extent.wanted);
    _empty();
    extent.answered.clear();
    extent.needsPage = extent.keepsPins = extent.needsPins = false;
    changed();
  }

  /// Forgets all seqs, also in windows.
  void reset() {
    tail.head = extent.wanted = 0;
    extent.answered.clear();
    live.clear();
    invalidate();
    for (final x in pagers) x.restart();
  }

  // -- the node ------------------------------------------------------------------------------------------------------

  Future<void> refresh() => _refreshing ??= _refresh().whenComplete(() => _refreshing = null);

  /// Reads one page of a range, at its start or from the [back]. Returns null if the answer has become void.
  Future<Timeline?> read(int from, int to, int limit, {bool back = false, int? thread}) async {
    final found = Timeline(from, to, thread);
    final answer = await _ask({'from': from, 'to': to, 'back': back, 'limit': limit, 'thread': thread}, found);
    if (answer == null) return null;
    if (answer.hasMore && back) found.from = answer.records.first.seqBefore + 1;
    if (answer.hasMore && !back) found.head = answer.records.last.seq;
    if (thread == null) _extend(found);
    return found;
  }

  Future<void> _refresh() async {
    final hasNoUse = tail.records.isEmpty && (pagers.isEmpty || tail.head == 0);
    final gap = extent.wanted - tail.head;
    if (_isDue) {
      await (hasNoUse || gap > maxCachedMessages || extent.needsPage && gap <= 0 ? _readEnd() : _readOn());
    } else if (extent.needsPins) {
      await _readPins();
    } else if (extent.outdated.firstOrNull case final seq?) {
      await _readAgain(seq);
    }
    _advance();
  }

  Future<void> _readEnd() async {
    final (wanted, found) = (extent.wanted, Timeline.unbounded());
    final answer = await _ask({'back': true, 'limit': cachedPage}, found);
    if (answer == null) return;
    if (answer.hasMore) found.from = answer.records.first.seqBefore + 1;
    found.head = answer.head;
    extent.needsPage = false;
    if (tail.head > 0 && found.from <= tail.head + 1) {
      _appendAll(answer.records, found.head);
    } else if (found.head > tail.head) {
      // Unknown records may have changed all that came before.
      _recognise(answer.records);
      tail.head = found.head;
      _empty();
      extent.needsPins = extent.keepsPins;
      for (final x in pagers) x.skip();
    }
    _extend(found);
    _noteEnd(wanted);
  }

  Future<void> _readOn() async {
    final wanted = extent.wanted;
    final answer = await _ask({'from': tail.head + 1, 'limit': page}, Timeline.unbounded());
    if (answer == null) return;
    _appendAll(answer.records, answer.hasMore ? 0 : answer.head);
    answer.hasMore ? reach(answer.head) : _noteEnd(wanted);
  }

  /// History may lag behind a push for a moment, and never reaches a seq that the user may not read.
  void _noteEnd(int wanted) {
    _isUnchecked = false;
    _shortReads = tail.head < wanted ? _shortReads + 1 : 0;
    if (_shortReads > 0) _gapClosesAt = steadyTime() + gapTimeout;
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
    pins.renew(found);
    extent.needsPins = _pinEvents != before;
  }

  Future<void> _readAgain(int seq) async {
    final before = _outdatings;
    final found = await read(seq, seq, 1);
    if (found == null) return;
    for (final x in _timelines) x.change(seq, (old) => found.records[seq] ?? old);
    if (_outdatings == before) extent.outdated.remove(seq);
  }

  /// Puts a page into [found], with the changes that have overtaken it. A refusal is an empty page.
  Future<_Page?> _ask(Json fields, Timeline found) async {
    final (before, changes) = (_epoch, <_Change>[]);
    final HistoryPage? answer;
    _readers.add(changes);
    try {
      answer = await _session.history(id, {...fields, if (_session.offers('apps')) 'shared': true});
    } finally {
      _readers.remove(changes);
    }
    if (_epoch != before) return null;
    if (answer == null) return (records: <Message>[], hasMore: false, head: 0);
    final records = answer.messages..forEach(found.put);
    for (final change in changes) change(found);
    if (answer.first > 0) trim(answer.first);
    _recognise(records.where((x) => x.seq <= tail.head));
    return (records: [for (final x in records) found.records[x.seq] ?? x], hasMore: answer.more && records.isNotEmpty, head: answer.head);
  }

  // -- records -------------------------------------------------------------------------------------------------------

  List<Timeline> get _timelines => [tail, pins, for (final x in pagers) x.timeline];

  /// The timelines that get new messages.
  List<Timeline> get _ends => [tail, ...pagers.where((x) => x.isAtEnd).map((x) => x.timeline)];

  void _everywhere(_Change change) {
    _timelines.forEach(change);
    for (final x in _readers) x.add(change);
  }

  void _fold(Message record) => _everywhere((x) => x.fold(record, _session.me.user));

  void _advance() {
    while (_early.containsKey(tail.head + 1)) _append(_early[tail.head + 1]!);
    _early.removeWhere((seq, _) => seq <= tail.head);
    extent.answered.removeWhere((x) => x.sent!.seq <= tail.head);
    changed();
  }

  /// History has no other records up to [end].
  void _appendAll(List<Message> records, int end) {
    records.where((x) => x.seq > tail.head).forEach(_append);
    for (final x in _ends) x.head = max(x.head, end);
  }

  void _append(Message record) {
    _recognise([record]);
    _fold(record);
    for (final x in _ends) x.append(record);
    switch (record) {
      case RevisionMessage(change: RevisionKind.recall):
        _outdate(record.message ?? record.thread);
      case EventMessage(annotation: _?):
        _outdate(record.target);
      case EventMessage(eventKind: EventKind.pinned || EventKind.unpinned):
        ++_pinEvents;
        extent.needsPins = extent.keepsPins;
      case EventMessage(eventKind: EventKind.pastShared || EventKind.historyClosed):
        invalidate(); // The user sees other earlier messages now.
      default:
    }
  }

  void _outdate(int? seq) {
    if (seq == null || _readers.isEmpty && !_timelines.any((x) => x.records.containsKey(seq))) return;
    ++_outdatings;
    extent.outdated.add(seq);
  }

  /// Lets records take the places and keys of their entries.
  void _recognise(Iterable<Message> records) {
    final own = records.map((x) => x.clientId).where((x) => _session.me.devices.contains(x?.device)).toSet();
    if (own.isEmpty) return;
    for (final entry in pending().where((x) => x.device.isNotEmpty && own.contains(x.clientId))) {
      _outbox.markFolded(entry);
      if (pagers.isNotEmpty) keys[entry.clientId] = entry.key;
      if (keys.length > 2 * maxWindowMessages) keys.remove(keys.keys.first);
    }
  }

  void _extend(Timeline older) {
    if (!older.covers(tail.from - 1)) return;
    older.records.values.where((x) => x.seq < tail.from).forEach(tail.put);
    tail.from = older.from;
    changed();
  }

  void _empty() {
    ++_epoch;
    tail.records.clear();
    tail.from = tail.head + 1;
    pins.records.clear();
    extent.outdated.clear();
  }

  // -- the store -----------------------------------------------------------------------------------------------------

  /// Erases what has had its time, and lets the next commit call [save].
  void changed() {
    tail..keepLast(maxCachedMessages)..expire(_session.hasPassed);
    pins.records.removeWhere((_, x) => x is! ContentMessage || _session.hasPassed(x.expires));
    extent.answered.removeWhere((x) => _session.hasPassed(x.sent?.expires));
    extent.head = tail.head;
    _onChange(this);
  }

  void save() {
    final next = {
      for (final x in tail.records.values) '${RowKeys.message}$id/${x.seq}': x,
      for (final x in pins.records.values) '${RowKeys.pin}$id/${x.seq}': x,
    };
    if (extent.isLeft) next.clear();
    _saved.keys.where((x) => !next.containsKey(x)).forEach(_rows.delete);
    for (final MapEntry(:key, :value) in next.entries) {
      if (!identical(_saved[key], value)) _rows.put(key, value);
    }
    _saved = next;
    final times = [for (final x in next.values) ?x.expiry, for (final x in extent.answered) ?x.sent?.expires];
    extent.expires = times.isEmpty ? null : times.reduce(min);
    extent.from = extent.isLeft ? tail.head + 1 : tail.from;
    _rows.put(RowKeys.extent + id, extent);
  }

  Timeline _load(String prefix, Timeline timeline) {
    for (final x in _rows.load('$prefix$id/', Message.fromJson).values) {
      timeline.records[x.seq] = _saved['$prefix$id/${x.seq}'] = x;
    }
    return timeline;
  }
}
