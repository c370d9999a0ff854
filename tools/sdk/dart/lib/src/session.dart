import 'dart:math';

import 'chat_options.dart';
import 'chat_state.dart';
import 'connection.dart';
import 'exceptions.dart';
import 'generated/models.dart';
import 'ids.dart';
import 'latest.dart';
import 'links.dart';
import 'login.dart';
import 'model.dart';
import 'rows.dart';
import 'tasks.dart';

/// The incarnation before the first restore, and that of an older node.
const _original = '0000000000000000';

int _wallTime() => DateTime.now().microsecondsSinceEpoch;

/// Returns the HTTP form of a node's address without a last slash, or null if it is none.
String? nodeAddress(String url) {
  final plain = url.replaceFirst(RegExp('^ws'), 'http').replaceFirst(RegExp(r'/+$'), '');
  return plain.startsWith(RegExp('https?://')) && Uri.tryParse(plain)?.host.isNotEmpty == true ? plain : null;
}

class Identity {
  Identity(Json x)
    : user = x['user'] as String,
      word = x['word'] as String? ?? randomWord(),
      token = x['token'] as String? ?? '',
      isLent = x['isLent'] == true,
      deployment = x['deployment'] as String? ?? '',
      incarnation = x['incarnation'] as String? ?? _original,
      devices = [...?(x['devices'] as List<Object?>?)?.cast()],
      counter = x['counter'] as int? ?? 0,
      since = x['since'] as int? ?? 0,
      accountCreated = x['accountCreated'] as int?,
      deviceCreated = x['deviceCreated'] as int?,
      clockOffset = x['clockOffset'] as int? ?? 0,
      isBehind = x['isBehind'] == true;

  final String user;
  late final id = userIdOf(user);

  /// Logins repeat it, so that they get the same device.
  final String word;
  String token;

  /// The application has given the token, which may be a short one.
  bool isLent;
  String deployment;
  String incarnation;

  /// The ids that this device has had, the present one first.
  List<String> devices;
  int counter;

  /// The time of the first login.
  int since;
  int? accountCreated;
  int? deviceCreated;

  /// The microseconds by which the node's clock was ahead of the wall clock at the last login.
  int clockOffset;

  /// The device was logged out, and has not yet asked for what it missed.
  bool isBehind;

  String get key => '$user~$token';

  Json toJson() => {
    'user': user,
    'word': word,
    'token': token,
    'isLent': isLent,
    'deployment': deployment,
    'incarnation': incarnation,
    'devices': devices,
    'counter': counter,
    'since': since,
    'accountCreated': ?accountCreated,
    'deviceCreated': ?deviceCreated,
    'clockOffset': clockOffset,
    'isBehind': isBehind,
  };
}

/// Keeps a device logged in (docs/build/clients.md, "Reconnecting").
class Session {
  Session(this._url, String user, this.options, this._rows, this.tasks, this._login)
    : me = Identity(_rows.get(RowKeys.identity) ?? {'user': user}),
      address = _url {
    if (me.user != user) throw StoreException('the store belongs to ${me.user}, not to $user');
    _steadyOffset += me.clockOffset;
    tasks.onEnd((error) {
      online = null;
      _connection?.drop();
      final isWanted = error.code == 'closed' || error.code == 'logged_out';
      state
        ..value = (phase: isWanted ? ChatPhase.closed : ChatPhase.refused, error: error)
        ..close();
    });
  }

  final Identity me;
  final ChatOptions options;
  final Tasks tasks;
  final state = Latest<ChatState>((phase: ChatPhase.connecting, error: null));
  final listeners = <void Function(ServerFrame)>[];

  /// Fires after each frame, and whenever else something that is shown or must be asked may have changed.
  late final changed = Wakeup(tasks);
  List<Json> Function() resume = () => [];
  void Function() onLoggedOut = () {};
  var features = <String>[];
  Connection? online;
  String address; // The node of the last attempt.
  var isAway = false;

  /// The last attempt to connect has failed, or its connection has ended.
  var isUnreachable = false;

  final String _url;
  final Rows _rows;
  final Login _login;
  late final _loggedIn = Wakeup(tasks);
  late final _woken = Wakeup(tasks);
  Connection? _connection;
  Credentials? _credentials; // Kept until a node has accepted them.
  String? _ticketKey;
  Tickets? _tickets;
  var _nodes = <String>[];
  var _untried = <String>[];
  var _failures = 0;
  var _notBefore = 0;
  var _skipsBackoff = false;
  var _expectsLateLogin = true;
  var _isStillLoggedIn = false; // The last refusal has ended only the token.
  var _wasReset = false; // Since the last login. A restored node may not know the device.
  var _isLoggedOut = false;
  var _refusesWrites = false; // It is logged out, and a new login has failed.
  var _wasNewTokenRefused = false;
  var _steadyOffset = _wallTime() - steadyTime() * 1000;

  /// Returns microseconds by the node's clock.
  int now() => steadyTime() * 1000 + _steadyOffset;

  /// Also asks the wall clock, because the steady one stops while the machine sleeps.
  bool hasPassed(int? time) => time != null && time <= max(now(), _wallTime() + me.clockOffset);

  /// Returns a message, a row or a profile with links that work. Before the first login they stay as they are.
  T withLinks<T extends Model>(T value, T Function(Json) read) {
    final (key, until) = (_ticketKey, ticketEnd(max(now(), _wallTime() + me.clockOffset)));
    if (key == null) return value;
    if (_tickets?.until != until) _tickets = Tickets(me.user, me.devices.first, key, until);
    return _tickets!.renew(value, read);
  }

  bool offers(String feature) => features.contains(feature);

  bool get isExact => offers('exact_list');
  int get maxBacklog => isExact ? options.maxBacklog : 0;

  /// Tells whether the device skips so many missed records of a conversation.
  bool skips(int records) => maxBacklog > 0 && records > maxBacklog;

  void save() => _rows.put(RowKeys.identity, me);

  /// Tells a listener whether this frame names another deployment, incarnation or account, so that seqs are void.
  bool isReset(ServerFrame frame) {
    if (frame.session?.accountCreated case final created?) return created != (me.accountCreated ?? created);
    final welcome = frame.welcome;
    if (welcome == null || me.deployment.isEmpty) return false;
    return welcome.deployment != me.deployment || (welcome.incarnation ?? _original) != me.incarnation;
  }

  Future<Connection> awaitOnline() async {
    while (online == null) await _loggedIn.next();
    return online!;
  }

  /// Returns the key for HTTP. Only a new login shows whether a refused token has ended.
  Future<String> key([String? refused]) async {
    if (refused == me.key) {
      online?.drop();
      await _loggedIn.next();
    }
    await _loggedIn.until(() => me.token.isNotEmpty);
    return me.key;
  }

  Future<ServerFrame> request(String name, Json fields) async => (await awaitOnline()).request(name, fields);

  /// Returns null if the node refuses for good, as for a conversation that does not exist.
  Future<ServerFrame?> ask(String name, Json fields) async {
    try {
      return await request(name, fields);
    } on RefusedException catch (e) {
      if (e.isRetryable) rethrow;
      return null;
    }
  }

  Future<HistoryPage?> history(String id, Json fields) async =>
      (await ask('history', {...fields, 'conversation': id}))?.history;

  void setAway(bool away) {
    final isLaunch = !isAway && online == null && !isUnreachable;
    isAway = away;
    if (!away && !isLaunch) wake();
    _tellPresence();
  }

  /// Waits before the next attempt, for minutes in the background, and at most until [wake].
  Future<void> backOff(int failures, [int retryAfterMs = 0]) =>
      _woken.next(retryAfterMs + backoff(failures, inBackground: isAway));

  /// Ends a pause, or tests the connection.
  void wake() {
    _failures = 0;
    _woken.fire();
    _connection?.doubt();
  }

  /// The outbox has a new entry. In the background that ends the back-off, unless the node has set a delay.
  void hurry() {
    if (!isAway || steadyTime() < _notBefore) return;
    _failures = 0;
    _woken.fire();
  }

  /// Throws if the device was logged out. The next login would deliver what it queues.
  void requireLogin() {
    if (_refusesWrites)
      throw const RefusedException('revoked', 'the device was logged out, and has not logged in again');
  }

  Future<void> keepOnline() async {
    while (true) {
      state.value = (phase: ChatPhase.connecting, error: null);
      save();
      await _rows.commit();
      try {
        await _connect();
      } on ParleyException catch (e) {
        if (tasks.error != null || e is StoreException) rethrow;
        isUnreachable = true;
        changed.fire();
        if (!_mayRetry(e)) {
          await _rows.commit();
          throw ClosedException(e.code, e.text);
        }
        state.value = (phase: ChatPhase.offline, error: e);
        _notBefore = steadyTime() + e.retryAfterMs;
        if (!_skipsBackoff) await backOff(_failures++, e.retryAfterMs);
        _skipsBackoff = false;
      }
    }
  }

  Future<void> _connect() async {
    if (me.token.isEmpty) _credentials ??= await tasks(_askForCredentials);
    if (tasks.error case final error?) throw error;
    if (_untried.isEmpty) _untried = [_url, ..._nodes];
    address = _untried.removeAt(0);
    final opened = _connection = Connection(options.createClient(), address, _receive);
    tasks.spawn(() => orNull(_logIn(opened))); // `_receive` ends the connection at a refusal.
    await opened.serve();
  }

  Future<Credentials> _askForCredentials() async {
    try {
      return await _login(me.word);
    } catch (e) {
      throw e is ParleyException ? e : NetworkException('login has thrown $e');
    }
  }

  Future<void> _logIn(Connection to) async {
    await to.request('hello', {
      'agent': 'parley-chat-dart',
      'user': me.user,
      'features': ['rich'],
    });
    final given = _credentials ?? Credentials.token(me.token);
    await to.request('login', {
      'name': me.user,
      'kind': options.kind,
      'label': options.label,
      given.kind: given.secret,
      if (isExact) 'row_updates': true,
      if (offers('compact')) ...{'compact': true, 'profiles': true},
      if (maxBacklog > 0) 'max_backlog': maxBacklog,
      if (given.kind == 'token') 'resume': resume() else 'device': me.word,
    });
    if (isAway) _tellPresence();
  }

  /// The next login repeats it, so it may fail.
  void _tellPresence() => online?.request('set_presence', {'state': isAway ? 'away' : 'active'}).ignore();

  void _receive(ServerFrame frame) {
    if (frame.closing case final closing?) {
      final elsewhere = closing.elsewhere;
      _learn(elsewhere);
      _skipsBackoff = elsewhere.isNotEmpty && online != null;
    }
    if (refusalOf(frame) case final refusal? when frame.closing != null || online == null) {
      _isStillLoggedIn = (frame.error?.stillLoggedIn ?? frame.closing?.stillLoggedIn) == true;
      throw refusal;
    }
    if (frame.session case final session? when online == null) _accept(session);
    if (frame.presenceForgotten != null && isAway) _tellPresence();
    for (final listener in [...listeners]) listener(frame);
    changed.fire();
    if (isReset(frame)) {
      me.isBehind |= me.since != 0;
      me.accountCreated = null;
      _wasReset = online == null;
    }
    if (frame.session?.accountCreated case final created?) {
      me.accountCreated = created;
      save();
    }
    if (frame.welcome case final welcome?) {
      _learn(welcome.nodes);
      features = welcome.features;
      me.deployment = welcome.deployment;
      me.incarnation = welcome.incarnation ?? _original;
    }
  }

  void _accept(SessionInfo session) {
    _steadyOffset = session.time - steadyTime() * 1000;
    me.clockOffset = session.time - _wallTime();
    if (_credentials case final given?) {
      me.isLent = given.kind == 'token';
      me.token = me.isLent ? given.secret : session.token ?? '';
    }
    me.devices = {session.device, ...me.devices}.take(16).toList();
    // An older node does not tell whether it has kept the device of a short token.
    final isSameDevice = session.deviceCreated == null
        ? !me.isLent && _credentials == null
        : session.deviceCreated == me.deviceCreated && (me.isLent || _credentials == null);
    me.isBehind |= me.since != 0 && !isSameDevice;
    me.deviceCreated = session.deviceCreated;
    _ticketKey = session.ticketKey;
    _tickets = null;
    if (me.since == 0) me.since = session.time;
    save();
    _credentials = null;
    _wasNewTokenRefused = _wasReset = _isLoggedOut = _refusesWrites = false;
    _failures = 0;
    online = _connection;
    isUnreachable = false;
    _loggedIn.fire();
    state.value = (phase: ChatPhase.online, error: null);
  }

  void _learn(List<String> others) {
    if (others.isNotEmpty) _nodes = others.map(nodeAddress).nonNulls.where((x) => x != _url).toList();
    _untried = [..._nodes];
  }

  bool _mayRetry(ParleyException error) {
    final (code, wasOnline, given, wasExpected) = (error.code, online != null, _credentials?.kind, _expectsLateLogin);
    final isStillLoggedIn = _isStillLoggedIn;
    _isStillLoggedIn = false;
    _refusesWrites = _isLoggedOut;
    online = null;
    if (given != 'password') _credentials = null; // A token may expire while the node is away.
    _expectsLateLogin = code != 'replaced';
    if (code == 'replaced') return wasExpected;
    if (code case 'revoked' || 'wrong_credentials' || 'token_expired' when me.token.isNotEmpty) {
      if (code != 'token_expired' && !isStillLoggedIn) {
        _isLoggedOut = !_wasReset;
        onLoggedOut();
      }
      me.token = '';
      save();
      _skipsBackoff = true;
      return code != 'revoked';
    }
    if (wasOnline) return code != 'displaced' && code != 'locked';
    // A logout may have ended a new short token on its way here.
    if (code == 'wrong_credentials' && given == 'token' && (isStillLoggedIn || !_wasNewTokenRefused)) {
      return _wasNewTokenRefused = true;
    }
    return error.isRetryable || code == 'token_expired' && given == 'token';
  }
}
