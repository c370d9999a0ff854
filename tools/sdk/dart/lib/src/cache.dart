import 'cached_conversation.dart';
import 'conversation_list.dart';
import 'entry.dart';
import 'generated/limits.dart';
import 'generated/models.dart' hide ConversationList;
import 'live.dart';
import 'outbox.dart';
import 'pager.dart';
import 'people.dart';
import 'rows.dart';
import 'stored_messages.dart';
import 'tasks.dart';

/// Keeps the list, the profiles and the ends of all conversations (docs/build/clients.md, "The cache").
///
/// Unless it [preloads], it reads no history of conversations in which nothing happens.
class Cache extends Live {
  Cache(super.session, this.rows, this._outbox, this._maxSize, {required this.preloads}) {
    rows.load(RowKeys.extent, Extent.new).forEach(_add);
    rows.beforeCommit = _save;
    session.onLoggedOut = drop;
    _outbox.onUnchanged = (x) => _all[x.conversation]?.receiveUnchanged(x);
  }

  final Rows rows;
  final bool preloads;
  late final people = People(session, rows);
  late final list = ConversationList(session, rows, this, _outbox.writesToTimeline);
  var isStarted = false;
  final Outbox _outbox;
  final int _maxSize;
  final _all = <String, CachedConversation>{};
  final _unsaved = <CachedConversation>{};

  /// Pruning makes room for a while.
  bool get _isCrowded => rows.cachedSize > _maxSize ~/ 5 * 4;

  /// Each window refreshes its own conversation.
  Iterable<CachedConversation> get _waiting => _all.values.where((x) => x.reader.isStale && x.pagers.isEmpty);

  @override
  bool get isStale => list.isCurrent && _waiting.isNotEmpty;

  CachedConversation of(String id) => _all[id] ?? _add(id, Extent());

  /// Returns the last own message of each conversation that is on its way into the cache.
  Iterable<Entry> lastPending() => {
    for (final x in _all.values.expand((x) => x.extent.answered).followedBy(_outbox.all))
      if (x.unsent.request == 'send' && !x.isRefused && !x.isFolded) x.conversation: x,
  }.values;

  @override
  void start() {
    if (isStarted) return;
    isStarted = true;
    list.start();
    super.start();
    people.start();
    session.tasks
      ..spawn(_keepSaving)
      ..spawn(_keepExpiring);
  }

  @override
  Future<void> refresh() async {
    int turnOf(CachedConversation x) => x.reader.failedAt > 0 ? x.reader.failedAt : -x.extent.active;
    final x = _waiting.reduce((a, b) => turnOf(a) <= turnOf(b) ? a : b);
    if (x.extent.isLeft) return x.evict();
    bool isNew(CachedConversation y) => y.extent.head == 0 && y.extent.answered.isEmpty;
    final rank = _all.values.where((y) => y.extent.active > x.extent.active).length;
    if (isNew(x) && (_isCrowded || rank >= preloadedConversations)) {
      return _waiting.where(isNew).forEach((y) => y.evict());
    }
    x.reader.failedAt = steadyTime();
    await x.reader.refresh();
    x.reader.failedAt = 0;
  }

  @override
  void receive(ServerFrame frame) {
    if (session.isReset(frame)) drop();
    if (frame.session != null && !(session.offers('changes') && list.hasCursor)) {
      // Without a cursor nothing tells what was hidden or erased meanwhile.
      for (final x in _all.values.where((x) => session.offers('changes') || x.pagers.isNotEmpty)) x.invalidate();
    }
    if (frame.message case final x?) of(x.conversation).receive(x);
    if (frame.live case final x?) _all[x.conversation]?.receiveLive(x);
    if (frame.hidden case final x?) _all[x.conversation]?.hide(x.seqs);
    if (frame.sent case final x?) of(x.conversation).reach(x.seq);
    if (frame.change case final x?) _all[x.room]?.reach(x.seq);
  }

  /// Returns a pager at the message [at], which must be started and stopped.
  Pager watch(String id, int pageSize, int? thread, int? at) {
    final x = of(id);
    final pager = Pager(session, x, pageSize, thread)..jump(at);
    x.watch(pager, hasPins: list[id]?.partner == null);
    pager.fill();
    if (session.online != null && !session.offers('changes')) x.invalidate();
    return pager;
  }

  /// Takes a row of the node, which replaces [known] in the list.
  void note(Conversation row, Conversation? known) {
    final x = preloads ? of(row.conversation) : _all[row.conversation];
    if (x == null) return;
    final hasMoved = x.extent.isLeft != (row.lastSeq > 0) || known != null && known.firstSeq != row.firstSeq;
    x.extent
      ..isLeft = row.lastSeq > 0
      ..active = row.active;
    // An account may have been erased.
    if (row.revised == true) people.doubt(x.id, x.tail.records.values, [?known?.partner]);
    if (row.revised == true || hasMoved) x.invalidate();
    if (row.trimmed == true) x.trim(row.firstSeq);
    x.reach((row.next ?? 0) > 0 ? row.next! - 1 : row.head);
    if (x.extent.head > 0) list.takeLast(x.id, x.tail);
  }

  void remove(String id) {
    if (_all[id] case final x?) {
      _unsaved.remove(
        x
          ..reset()
          ..save(),
      );
      if (x.pagers.isEmpty) _all.remove(id);
    }
    for (final prefix in [RowKeys.extent, RowKeys.can, RowKeys.members]) rows.delete(prefix + id);
  }

  void drop() {
    list.clear();
    people.clear();
    rows.clear(RowKeys.cache);
    _all.keys.toList().forEach(remove);
    session.changed.fire();
  }

  /// Writes changes as soon as the store is free.
  Future<void> _keepSaving() async {
    while (true) {
      await session.changed.until(() => _unsaved.isNotEmpty || rows.hasChanges);
      await rows.commit();
    }
  }

  /// The tick also ends typing, growing texts and the wait for a gap.
  Future<void> _keepExpiring() async {
    while (true) {
      for (final x in _all.values.where((x) => session.hasPassed(x.extent.expires))) x.changed();
      list.expire();
      session.changed.fire();
      await session.tasks.delay(expiryTick);
    }
  }

  CachedConversation _add(String id, Extent extent) =>
      _all[id] = CachedConversation(id, extent, session, rows, _outbox, (x) {
        if (_all[id] == x) _unsaved.add(x); // An answer may come after the removal.
        list.takeLast(id, x.tail);
        session.changed.fire();
      });

  void _save() {
    for (final x in _unsaved) x.save();
    if (rows.cachedSize > _maxSize) {
      final filled = _all.values.where((x) => x.pagers.isEmpty && x.extent.from <= x.extent.head).toList();
      filled.sort((a, b) => a.extent.active - b.extent.active);
      for (final x in filled.takeWhile((_) => _isCrowded))
        x
          ..evict()
          ..save();
    }
    _unsaved.clear();
  }
}
