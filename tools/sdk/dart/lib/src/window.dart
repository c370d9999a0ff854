import 'dart:collection';

import 'cache.dart';
import 'cached_conversation.dart';
import 'exceptions.dart';
import 'generated/models.dart';
import 'live.dart';
import 'live_value.dart';
import 'members.dart';
import 'messages.dart';
import 'pager.dart';
import 'people.dart';
import 'permissions.dart';
import 'sealed_conversations.dart';
import 'session.dart';
import 'timeline.dart';
import 'window_state.dart';

Window openWindow(Cache cache, SealedConversations sealed, Pager pager) => Window._(cache, sealed, pager);

/// A part of a conversation or of a thread, for one screen (docs/build/clients.md, "Paginated views").
///
/// The calls that page return when [state] has the page. Without a connection they return with what the cache has,
/// and the rest follows later.
final class Window implements LiveValue<WindowState> {
  Window._(this._cache, this._sealed, this._pager) {
    _shown = Shown(_session, [_pager, _permissions, _members], _present);
  }

  final Cache _cache;
  final SealedConversations _sealed;
  final Pager _pager;
  late final _permissions = Permissions(_session, _cache.rows, _conversation.id);
  late final _members = Members(_session, _cache.rows, _conversation.id);
  late final Shown<WindowState> _shown;
  late final _value = LatestValue(_shown);

  Session get _session => _cache.session;
  CachedConversation get _conversation => _pager.conversation;

  /// The present state. A new window has the cache's at once.
  WindowState get state => _shown.value;

  /// Begins with [state], and ends with the window or its chat.
  Stream<WindowState> get states => _shown.stream;

  @override
  WindowState get value => state;

  @override
  void addListener(void Function() listener) => _value.addListener(listener);

  @override
  void removeListener(void Function() listener) => _value.removeListener(listener);

  Future<void> older() => _move(_pager.older);

  Future<void> newer() => _move(_pager.newer);

  /// Moves to a message, or without one to the end.
  Future<void> jump([int? seq]) {
    checkPositive('seq', seq);
    return _move(() => _pager.jump(seq));
  }

  void close() => _shown.close();

  Future<void> _move(void Function() how) async {
    if (!_shown.isOpen) return;
    how();
    _session.changed.fire();
    bool isDone() => !_shown.isOpen || !_shown.update().isLoading || _session.online == null;
    await orNull(_session.tasks(() => _session.changed.until(isDone)));
  }

  WindowState _present() {
    _pager.fill();
    final (marks, typing, thread) = (_members.marks, _members.typing(), _pager.thread);
    bool isAppended(Message x) =>
        _pager.isAtEnd && (thread != null ? x.threadRoot == thread : !(x.mayBeApart && marks.keepsThreadsApart));
    final stored = _pager.timeline.shown();
    for (final x in _conversation.live.where((x) => isAppended(x) && !_session.hasPassed(x.expiry))) {
      stored.insert(stored.lastIndexWhere((y) => y.time <= x.time) + 1, x);
    }
    final drafts = {for (final x in _conversation.own.pending()) x: x.draft(_session.me)};
    final rows = rowsOf(stored.map(_conversation.own.rowOf), drafts, isAppended);
    final pins = _conversation.pins.records.values;
    final people = _cache.people.show(_conversation.id, rows.map((x) => x.message).followedBy(pins), typing);
    final watch = _cache.watches[_conversation.id];
    return WindowState(
      rows: UnmodifiableListView([
        for (final BareRow(:key, :message, :entry) in rows)
          WindowRow(
            key,
            _withLinks(message),
            unsent: entry?.sent == null ? entry?.unsent : null,
            progress: entry?.progress,
            name: people[message.sender]?.shownName,
            receipt: marks.receiptOf(message, _session.me.user),
            reacted: message.reacted,
          ),
      ]),
      isAtStart: _pager.timeline.isAtStart,
      isAtEnd: _pager.isAtEnd,
      isLoading: _pager.isLoading && !_session.isUnreachable,
      pins: List.unmodifiable(pins.map(_withLinks)),
      typing: List.unmodifiable(typing),
      people: people,
      can: watch?.now?.member == false ? watch?.now?.can : _permissions.can,
      isSealed: _sealed.contains(_conversation.id),
      watching: watch?.now,
      watchError: watch?.error,
    );
  }

  Message _withLinks(Message x) => _session.withLinks(x, Message.fromJson);
}
