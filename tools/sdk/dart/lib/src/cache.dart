import 'dart:math';

import 'cached_conversation.dart';
import 'conversation_list.dart';
import 'entry.dart';
import 'generated/limits.dart';
import 'generated/models.dart' hide ConversationList;
import 'list_rows.dart';
import 'live.dart';
import 'messages.dart';
import 'outbox.dart';
import 'pager.dart';
import 'people.dart';
import 'profile_check.dart';
import 'room_watches.dart';
import 'rows.dart';
import 'stored_messages.dart';
import 'tasks.dart';

/// Keeps the list, the profiles and the ends of all conversations (docs/build/clients.md, "The cache").
///
/// Unless it [preloads], it reads no history of conversations in which nothing happens.
class Cache extends Live {
  Cache(super.session, this.rows, this._outbox, this._maxSize, {required this.preloads}) {
    rows.load(RowKeys.extent, Extent.new).forEach(_add);
    rows.beforeCommit.add(_save);
    session.onLoggedOut = drop;
    _outbox.onUnchanged = (x) => _all[x.conversation]?.receiveUnchanged(x);
    _outbox.onVoted = (x, tally) => _all[x.conversation]?.receiveTally(x.vote!.seq, tally);
  }

  final Rows rows;
  final bool preloads;
  late final people = People(session, rows);
  late final list = ConversationList(session, rows, this);
  late final watches = RoomWatches(session, this);
  var isStarted = false;
  final Outbox _outbox;
  final int _maxSize;
  final _all = <String, CachedConversation>{};
  final _unsaved = <CachedConversation>{};
  var _loginTime = 0;
  var _backlogEndsAt = 0; // Until then the node is taken to be pushing what the device has missed.

  /// Pruning makes room for a while.
  bool get _isCrowded => rows.cachedSize > _maxSize ~/ 5 * 4;

  /// Each window refreshes its own conversation. History would only repeat a backlog that is being pushed.
  Iterable<CachedConversation> get _waiting {
    final hasBacklog = steadyTime() < _backlogEndsAt;
    return _all.values.where((x) => x.reader.isStale && x.pagers.isEmpty && !(hasBacklog && x.reader.isBehind));
  }

  @override
  bool get isStale => list.isCurrent && _waiting.isNotEmpty;

  CachedConversation of(String id) => _all[id] ?? _add(id, Extent());

  /// Tells whether the user watches the room, or has watched it, without being a member.
  bool isOnlyWatched(String id) => _all[id]?.isOnlyWatched == true;

  /// Returns the last seq of a conversation that the list or a window may have shown.
  int headOf(String id) => max(list[id]?.head ?? 0, _all[id]?.extent.head ?? 0);

  /// Returns the own entries that are on their way into the list, by conversation.
  Map<String, List<Entry>> pending() {
    final found = list.answered.map((id, x) => MapEntry(id, [x]));
    for (final x in _all.values.expand((x) => x.extent.answered).followedBy(_outbox.all)) {
      if (!x.isRefused && !x.isFolded) (found[x.conversation] ??= []).add(x);
    }
    return found;
  }

  Conversation readUpTo(Conversation row, int seq) =>
      seq <= row.read ? row : row.readUpTo(seq, of(row.conversation).tail, session.me.user);

  @override
  void start() {
    if (isStarted) return;
    isStarted = true;
    list.start();
    super.start();
    people.start();
    watches.start();
    ProfileCheck(session, rows, people).start();
    session.tasks
      ..spawn(_keepSaving)
      ..spawn(_keepExpiring);
  }

  @override
  Future<void> refresh() async {
    int turnOf(CachedConversation x) => x.reader.failedAt > 0 ? x.reader.failedAt : -x.extent.active;
    final x = _waiting.reduce((a, b) => turnOf(a) <= turnOf(b) ? a : b);
    if (x.extent.isLeft || x.isOnlyWatched) return x.evict();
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
    if (frame.session case final x?) {
      _loginTime = x.time;
      _all.values.where(_missesChanges).forEach((x) => x.invalidate());
    }
    if (frame.message case final x?) {
      if (x.time < _loginTime) _backlogEndsAt = steadyTime() + gapTimeout;
      of(x.conversation).receive(x);
    }
    if (frame.conversation case final x? when (x.next ?? 0) > 0) {
      // The skipped records may tell of an erasure.
      if (x.skipped == true) people.doubt(x.conversation, _all[x.conversation]?.tail.records.values ?? [], []);
      _find(x.conversation)?.receiveAnnouncement(x);
    }
    if (frame.people?.closed case final closed?) {
      list.doubt();
      for (final x in _all.values.where((x) => x.pagers.isNotEmpty)) {
        x
          ..live.removeWhere((y) => closed.contains(y.senderId))
          ..invalidate();
      }
    }
    if (frame.conversations case final page? when frame.id == null) {
      // Only the changes name a root whose reply has expired.
      if (page.conversations.any((x) => _all[x.conversation]?.hasReplies == true)) list.doubt();
    }
    if (frame.live case final x?) _all[x.conversation]?.receiveLive(x);
    if (frame.liveCleared case final x?) _all[x.conversation]?.clearLive(x);
    if (frame.hidden case final x?) _all[x.conversation]?.hide(x.seqs);
    if (frame.sent case final x?) of(x.conversation).reach(x.seq);
    if (frame.change case final x?) _all[x.room]?.reach(x.seq);
  }

  void receiveAnswered(Entry entry, Sent sent) {
    if (!isOnlyWatched(sent.conversation)) list.receiveAnswered(entry, sent);
    of(sent.conversation).receiveAnswered(entry, sent.seq);
  }

  /// Returns a pager at the message [at], which must be started and stopped.
  Pager watch(String id, int pageSize, int? thread, int? at) {
    final x = of(id);
    final pager = Pager(session, x, pageSize, thread)..jump(at);
    x.watch(pager, hasPins: list[id]?.partner == null);
    pager.fill();
    if (x.extent.isLeft || x.isOnlyWatched) _markUnusedProfiles();
    if (session.online != null && !session.offers('changes')) x.invalidate();
    return pager;
  }

  void receiveWatching(Watching watch) {
    of(watch.conversation).receiveWatching(watch);
    if (!watch.member) _markUnusedProfiles();
  }

  /// Takes a row of the node, which replaces [known] in the list.
  void note(Conversation row, Conversation? known) {
    if (row.lastSeq > 0 && known?.lastSeq == 0) _markUnusedProfiles();
    final x = _find(row.conversation);
    if (x == null || x.isOnlyWatched && row.lastSeq > 0) return;
    // An account may have been erased.
    if (row.revised == true) people.doubt(x.id, x.tail.records.values, [?known?.partner]);
    x.receiveRow(row, hasNewStay: known != null && row.firstSeq > max(known.firstSeq, row.keptFrom ?? 0));
    list.takePreview(x);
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
    _markUnusedProfiles();
  }

  void drop() {
    list.clear();
    people.clear();
    _all.keys.toList().forEach(remove);
    rows.clear(RowKeys.cache);
    session.changed.fire();
  }

  CachedConversation? _find(String id) => preloads ? of(id) : _all[id];

  /// Tells whether the list's changes may omit what was hidden or erased while the device was offline.
  bool _missesChanges(CachedConversation x) =>
      session.offers('changes') && !x.extent.isLeft ? !list.hasCursor : x.pagers.isNotEmpty;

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
        // An answer may come after the removal.
        if (_all[id] == x) {
          _unsaved.add(x);
          list.takePreview(x);
        }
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
    if (rows.textOf(RowKeys.hasUnusedProfiles) != null) _forgetUnusedProfiles();
  }

  /// The node will report nothing about the users whom only a former or a watched conversation names.
  void _markUnusedProfiles() => rows.put(RowKeys.hasUnusedProfiles, true);

  void _forgetUnusedProfiles() {
    if (_all.values.any((x) => x.pagers.isNotEmpty && (x.extent.isLeft || x.isOnlyWatched))) return;
    rows.delete(RowKeys.hasUnusedProfiles);
    people.keepOnly({
      session.me.user,
      for (final x in list.all.values) ...[?x.partner, ...?x.last?.userNames],
      for (final x in _all.values.where((x) => !x.isOnlyWatched).expand((x) => x.timelines))
        ...x.records.values.expand((y) => y.userNames),
    });
  }
}
