import 'dart:async';
import 'dart:io';
import 'dart:math';
import 'dart:typed_data';

import 'cache.dart';
import 'chat_options.dart';
import 'chat_state.dart';
import 'entry.dart';
import 'exceptions.dart';
import 'generated/limits.dart';
import 'generated/models.dart';
import 'growing_reader.dart';
import 'growing_writer.dart';
import 'http.dart';
import 'ids.dart';
import 'inbox.dart';
import 'links.dart';
import 'list_filter.dart';
import 'live.dart';
import 'live_list.dart';
import 'live_value.dart';
import 'login.dart';
import 'logout.dart';
import 'media_cache.dart';
import 'messages.dart';
import 'model.dart';
import 'outbox.dart';
import 'permissions.dart';
import 'presences.dart';
import 'push_token.dart';
import 'read_marks.dart';
import 'room_watches.dart';
import 'rows.dart';
import 'sealed_conversations.dart';
import 'session.dart';
import 'shown_list.dart';
import 'store.dart';
import 'tasks.dart';
import 'uploads.dart';
import 'window.dart';

/// One device of a user, which logs in and reconnects in the background.
///
/// `to` is "@name" or the id of a conversation. Each stream of states begins with the present one, takes any number of
/// listeners, and ends with the chat.
final class Chat {
  Chat._(this._session, this._rows, Store store) {
    _sealed = SealedConversations(_session, _rows);
    _inbox = Inbox(_session, _rows);
    _uploads = Uploads(store.uploadFolder, _tasks);
    _outbox = Outbox(_session, _rows, _sealed, _uploads, (entry, sent) {
      if (!_cache.isOnlyWatched(sent.conversation)) _inbox.fill(sent);
      if (_cache.isStarted) _cache.receiveAnswered(entry, sent);
    });
    _marks = ReadMarks(_session, _rows)..start();
    _pushToken = PushToken(_session, _rows)..start();
    if (_session.options.cacheSize > 0 && store is! NoStore) {
      _cache = Cache(_session, _rows, _outbox, _session.options.cacheSize, preloads: true)..start();
    } else {
      // Such a chat pays for no cache until it shows something.
      _rows.clear(RowKeys.cache);
      _cache = Cache(_session, Rows(const NoStore(), {}, _tasks), _outbox, defaultCacheSize, preloads: false);
    }
    final folder = store.uploadFolder;
    _media = MediaCache(
      folder == null ? null : Directory('${folder.path}/parley-media'),
      _rows,
      _session.options.mediaCacheBytes,
    );
    _session.listeners.add((frame) {
      _frames.add(frame);
      if (_session.isReset(frame)) ++_resets;
    });
    _tasks.onEnd((_) => _frames.close());
    [_session.keepOnline, _inbox.acknowledge, _inbox.catchUp, _logout.keepRevoking].forEach(_tasks.spawn);
  }

  /// Reads the store and returns a chat, without waiting for the node.
  ///
  /// [login] is called when the store has no token, or the node refuses that token, and again after an exception.
  static Future<Chat> connect(
    String url,
    String user,
    Store store, {
    required Login login,
    ChatOptions options = const ChatOptions(),
  }) async {
    final address = nodeAddress(url) ?? (throw ArgumentError.value(url, 'url', 'must be http://HOST or https://HOST'));
    RangeError.checkNotNegative(options.cacheSize, 'cacheSize');
    RangeError.checkNotNegative(options.mediaCacheBytes, 'mediaCacheBytes');
    RangeError.checkValueInInterval(options.maxBacklog, 0, (1 << 31) - 1, 'maxBacklog');
    final tasks = Tasks();
    Rows? rows;
    try {
      rows = Rows(store, await store.open(), tasks);
      final chat = Chat._(Session(address, userNameOf(user), options, rows, tasks, login), rows, store);
      await chat._uploads.keepOnly(chat._outbox.copies);
      await chat._media.tidy();
      return chat;
    } catch (e) {
      final error = e is StoreException ? e : StoreException('the store cannot be opened: $e');
      tasks.end(error);
      await rows?.close();
      throw error;
    }
  }

  final Session _session;
  final Rows _rows;
  late final SealedConversations _sealed;
  late final Inbox _inbox;
  late final Uploads _uploads;
  late final Outbox _outbox;
  late final ReadMarks _marks;
  late final PushToken _pushToken;
  late final Cache _cache;
  late final MediaCache _media;
  late final _presences = Presences(_session)..start();
  late final _logout = Logout(_session, _rows);
  final _frames = StreamController<ServerFrame>.broadcast();
  final _typedAt = <String, int>{};
  Future<void>? _closing;
  var _resets = 0;
  var _hasHandler = false;

  Tasks get _tasks => _session.tasks;
  String get user => _session.me.user;
  ChatState get state => _session.state.value;
  Stream<ChatState> get states => _session.state.stream;

  /// The [state], with listeners.
  late final LiveValue<ChatState> connection = LatestValue(_session.state);

  /// Rises from 0 when the node was restored from a backup, or is another deployment. Messages, seqs and links to
  /// files that the app has kept are void then.
  late final Stream<int> resets = _follow(() => Shown(_session, [], () => _resets));

  // -- showing -------------------------------------------------------------------------------------------------------

  /// The user's list: pinned conversations first, and then the most recent. It begins with the cache.
  late final Stream<List<ListRow>> conversations = _follow(() {
    final list = ShownList(_cache..start(), _marks.waiting);
    return Shown(_session, [], () => _cache.list.isKnown || _session.isUnreachable ? list.items() : null);
  });

  /// Opens a list of the conversations that pass a filter, with their totals. Close it after use.
  LiveList liveList([ListFilter filter = const ListFilter()]) {
    final list = ShownList(_cache..start(), _marks.waiting);
    return openList(
      Shown(_session, [], () {
        final rows = list.items(filter);
        return ListState(
          conversations: rows,
          totals: totalsOf([for (final x in rows) x.conversation], _session.now()),
          isLoading: !_cache.list.isKnown && !_session.isUnreachable,
        );
      }),
    );
  }

  /// Opens a view of a conversation or of one [thread], at its end or at the message [at]. Close it after use.
  Window window(String to, {int pageSize = 50, int? thread, int? at}) {
    checkPositive('pageSize', pageSize);
    checkPositive('thread', thread);
    checkPositive('at', at);
    return openWindow(_cache..start(), _sealed, _cache.watch(idOf(to), pageSize, thread, at));
  }

  /// Returns the user's permissions in a conversation, or without one the user's rights.
  Stream<List<String>> can([String? to]) => _follow(() {
    final permissions = Permissions(_session, _cache.rows, to == null ? null : idOf(to));
    return Shown(_session, [permissions], () => permissions.can);
  });

  /// Returns the messages that others are writing.
  Stream<List<GrowingText>> growing(String to) => _follow(() {
    _cache.start();
    final reader = GrowingReader(_session, idOf(to));
    return Shown(_session, [reader], reader.items);
  });

  /// Keeps the windows of a room current, also if the user is no member. Close the result after use.
  RoomWatch watchRoom(String room) => (_cache..start()).watches.open(idOf(room));

  /// Returns the members in whose names each word of [prefix] begins a word, with their profiles in `people`.
  Future<MembersPage> findMembers(String room, String prefix, {int limit = 10}) async {
    await awaitOnline();
    if (!_session.offers('channels')) throw const RefusedException('unsupported', 'the node lacks channels');
    return request(MembersRequest(room: idOf(room), prefix: prefix, limit: limit));
  }

  /// The presence of the users whom [watch] has named. A user who is missing is offline, or unknown so far.
  late final Stream<Map<String, Presence>> presence = _follow(() => Shown(_session, [], () => _presences.all));

  /// Follows the [presence] of up to 256 users, also after a reconnect.
  void watch(Iterable<String> names) => _presences.watch({...names.map(userNameOf)});

  void unwatch(Iterable<String> names) => _presences.unwatch({...names.map(userNameOf)});

  /// Loads a [FileInfo], the avatar of a [Profile], or the picture of a [Conversation], a [Room] or an [Annotation].
  ///
  /// It returns null if the source has none. The result is cached, also for use without a connection. With
  /// [thumbnail] it loads a file's thumbnail, or an image that has none.
  Future<Uint8List?> media(Model source, {bool thumbnail = false}) async {
    final link = mediaLink(source, thumbnail: thumbnail);
    if (link == null) return null;
    final key = mediaKey(link);
    return _tasks(
      () => _media.load(key, () {
        final http = Http(_session);
        return http.get(key.substring('/v1/'.length)).whenComplete(http.close);
      }),
    );
  }

  /// Returns the bytes of one of a message's `files`, part by part.
  Stream<List<int>> download(ContentMessage message, {int index = 0}) async* {
    checkPositive("the message's seq", message.seq);
    final size = message.files[index].size;
    final http = Http(_session);
    try {
      yield* http.download('conversations/${message.conversation}/messages/${message.seq}/file?index=$index', size);
    } finally {
      http.close();
    }
  }

  // -- receiving -----------------------------------------------------------------------------------------------------

  /// Every frame, such as signals and presence.
  Stream<ServerFrame> get frames => _frames.stream;

  /// Hands over all that this device has not written, once and in each conversation's order, to one handler at a time.
  ///
  /// A record is handled when [handle] has completed. After a crash or an exception the unfinished one comes again.
  /// The result completes at [close] and [logout], and throws if [handle] does or the chat ends for another reason.
  Future<void> onRecord(FutureOr<void> Function(Message) handle) async {
    if (_hasHandler) throw StateError('the messages of this chat have a handler already');
    _hasHandler = true;
    try {
      while (true) {
        final record = await _tasks(_inbox.peek);
        final handling = handle(_session.hasPassed(record.expiry) ? record.erased(expired: true) : record);
        if (handling is Future<void>) await handling;
        _inbox.handled(record);
        await _rows.commit();
      }
    } on ClosedException catch (e) {
      if (e != _tasks.error || state.phase != ChatPhase.closed) rethrow;
    } finally {
      _hasHandler = false;
    }
  }

  /// Does the same with only the messages of other users.
  Future<void> onMessage(FutureOr<void> Function(ContentMessage) handle) =>
      onRecord((x) => x is ContentMessage && x.sender != user ? handle(x) : null);

  // -- writing -------------------------------------------------------------------------------------------------------

  /// The outbox, oldest first.
  late final Stream<List<Unsent>> unsent = _follow(() => Shown(_session, [], () => _outbox.unsent));

  /// Returns when the node has stored the text. A screen calls [enqueue] instead.
  Future<Sent> send(String to, String text) async => (await enqueue(to, SendMessageBody(text: text))).done;

  /// Returns when the store has the message, also while offline. So do the other calls that return a [Queued].
  ///
  /// After a [ClosedException] the store may have it all the same, and the next chat then sends it.
  Future<Queued<Sent>> enqueue(String to, SendMessageBody content) => sendFile(to, [], content: content);

  /// Copies the files into the outbox, and throws what that throws. The message's row in a window has the progress.
  Future<Queued<Sent>> sendFile(String to, List<OutgoingFile> files, {SendMessageBody? content}) =>
      _tasks(() => _add(to, 'send', {...?content?.json, 'to': to}, [...files]));

  Future<Queued<Sent>> edit(String to, int seq, SendMessageBody content) => _revise(to, seq, 'edit', content.json);

  Future<Queued<Sent>> recall(String to, int seq) => _revise(to, seq, 'recall', {});

  Future<Queued<Sent>> react(String to, int seq, String reaction, {bool on = true}) =>
      _revise(to, seq, on ? 'react' : 'unreact', {'reaction': reaction});

  /// Replaces the user's vote in a poll. Options count from 0, and an empty list takes the vote back.
  Future<Queued<Tally>> vote(String to, int seq, List<int> options) => _tasks(() {
    checkPositive('seq', seq);
    return _add(to, 'vote', {'conversation': to, 'seq': seq, 'options': options});
  });

  Future<Queued<void>> markRead(String to, int seq) => _tasks(() {
    _session.requireLogin();
    return _marks.add(idOf(to), RangeError.checkNotNegative(seq, 'seq'));
  });

  /// Takes an entry of [unsent] back, and ends it with `cancelled`. Returns false if its request has left.
  Future<bool> cancel(int key) => _tasks(() => _outbox.cancel(key));

  /// Sends a refused entry of [unsent] again, after all others. Returns false if it is not refused, or as `restored`.
  Future<bool> retry(int key) => _tasks(() {
    _session.requireLogin();
    return _outbox.retry(key);
  });

  /// Removes an entry of [unsent] that the node has refused.
  Future<void> discard(int key) => _tasks(() => _outbox.discard(key));

  /// Returns the outbox's copies of an entry's files, for a preview or another attempt. They go with the entry.
  List<File> filesOf(int key) => _outbox.filesOf(key);

  /// Shows the other members that the user is typing. An app may call it at each key.
  void typing(String to) {
    _typedAt.removeWhere((_, time) => time + typingPause <= steadyTime());
    if (_typedAt.containsKey(to)) return;
    _typedAt[to] = steadyTime();
    _session.online?.request('typing', {'conversation': to}).ignore();
  }

  /// Writes a message while others read along. It does not pass through the outbox.
  ///
  /// If [pieces] fails, the text so far is stored as interrupted, and this throws the same. If a reader stops the
  /// message, this throws a [RefusedException] with `isStopped`.
  Future<Sent> grow(String to, Stream<String> pieces, {int? replyTo, int? thread, bool stoppable = false}) =>
      GrowingWriter(_session, _sealed, to, {'reply_to': replyTo, 'thread': thread}, stoppable).write(pieces);

  /// Waits for a connection, and sends a request once.
  Future<A> request<A extends Object>(Request<A> request) async =>
      request.answerIn(await _tasks(() => _sealed.request(request.requestName, request.json))) ??
      (throw const NetworkException('the answer is of another kind', code: 'malformed', isRetryable: false));

  // -- the device ----------------------------------------------------------------------------------------------------

  /// Returns the id of a conversation, which need not exist yet.
  String idOf(String to) => conversationId(user, to);

  Future<void> awaitOnline() => _tasks(_session.awaitOnline);

  /// An app is away in the background, where the pauses between attempts to connect grow to minutes. Coming back
  /// connects at once, or tests the connection.
  void setBackground(bool on) => _session.setAway(on);

  /// The earlier name of [setBackground].
  void setAway(bool away) => setBackground(away);

  /// Connects without a pause, or tests the connection.
  void networkChanged() => _session.wake();

  /// Takes the token of APNs or FCM at any time, and keeps it registered. An empty `app` ends the notifications.
  void setPushToken(SetPushRequest token) => _tasks.spawn(() => _pushToken.set(token));

  /// The node's refusals of the push token.
  late final Stream<RefusedException> pushRefusals = _follow(() => Shown(_session, [], () => _pushToken.refusal));

  /// Returns where a push's data lead, or null if they are for another user or name no conversation.
  Place? placeOf(Map<Object?, Object?> payload) => placeIn(payload, user);

  /// Closes the chat and empties the store. If the node is away, the next chat on the store revokes the token.
  Future<void> logout() async {
    if (_closing != null) throw const ClosedException('closed', 'a closed chat cannot log out');
    _session.isUnreachable = true;
    _cache.drop();
    _outbox.clear();
    _tasks.end(const ClosedException('logged_out', 'the device has logged out'));
    _logout.forget();
    await (_closing = _save().then<void>((_) => _logout.revoke()).whenComplete(_rows.close));
  }

  /// Ends the chat, and returns when the store is written and released.
  Future<void> close() => orNull(_closing ??= _close());

  Future<void> _close() async {
    await orNull(_tasks(_inbox.flush));
    _tasks.end(const ClosedException('closed', 'the chat is closed'));
    await _save().whenComplete(_rows.close);
  }

  Future<void> _save() async {
    final copies = _outbox.copies;
    await _rows.commit();
    await _uploads.keepOnly(copies);
  }

  Future<Queued<Sent>> _revise(String to, int seq, String change, Json fields) => _tasks(() {
    checkPositive('seq', seq);
    return _add(to, 'revise', {...fields, 'conversation': to, 'target': seq, 'change': change});
  });

  Future<Queued<T>> _add<T extends Model>(
    String to,
    String request,
    Json fields, [
    List<OutgoingFile> files = const [],
  ]) {
    _session.requireLogin();
    final id = idOf(to);
    return _outbox.add(id, request, fields, files, max(_inbox.headOf(id), _cache.headOf(id)) + 1);
  }

  /// Has each value that is not null.
  Stream<T> _follow<T extends Object>(Shown<T?> Function() open) => Stream.multi((listener) {
    final shown = open();
    listener.onCancel = shown.close;
    listener.addStream(shown.stream.where((x) => x != null).cast()).whenComplete(listener.close);
  });
}
