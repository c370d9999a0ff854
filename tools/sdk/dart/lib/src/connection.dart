import 'dart:async';
import 'dart:collection';
import 'dart:convert';
import 'dart:io';
import 'dart:math';

import 'exceptions.dart';
import 'generated/limits.dart';
import 'generated/models.dart';
import 'model.dart';
import 'tasks.dart';

const _broken = NetworkException('the connection broke');

RefusedException? refusalOf(ServerFrame frame) {
  final json = frame.error?.json ?? frame.closing?.json;
  if (json == null) return null;
  final x = ErrorInfo.fromJson(json);
  return RefusedException(
    x.code,
    x.text,
    isRetryable: x.retryable,
    retryAfterMs: x.retryAfterMs ?? 0,
    isStopped: x.stopped == true,
  );
}

int _depthOf(Object? value) => switch (value) {
  Json(values: final Iterable<Object?> items) ||
  final Iterable<Object?> items => 1 + items.map(_depthOf).fold<int>(0, max),
  _ => 0,
};

/// One WebSocket to a node: matches answers to requests, and stays within the node's credit.
class Connection {
  Connection(this._client, this._url, this._onFrame);

  final HttpClient _client;
  final String _url;
  final void Function(ServerFrame) _onFrame;
  final _ended = Completer<Never>();
  final _answers = <int, Completer<ServerFrame>>{};
  final _queue = Queue<({int id, String text, int cost})>();
  final _costs = <int, int>{}; // The requests that have left, and hold credit.
  WebSocket? _socket;
  Timer? _watch;
  int? _deadline; // The connection is dead unless a frame comes by then.
  var _lastId = 0;
  var _maxRequests = 1;
  var _maxBytes = 1;
  var _hasAnswered = false;

  /// Connects, and throws the error that has ended the connection.
  Future<Never> serve() {
    _probe(pingTimeout);
    _read().catchError(
      (Object e, StackTrace stack) => drop(
        e is Exception && e is! ParleyException ? NetworkException('the connection to $_url has failed: $e') : e,
        stack,
      ),
    );
    return _ended.future;
  }

  /// Requests leave in the order of the calls.
  Future<ServerFrame> request(String name, [Json fields = const {}]) async {
    if (_ended.isCompleted) throw _broken;
    final body = fieldsOf(fields);
    final text = jsonEncode({'id': ++_lastId, name: body});
    final size = utf8.encode(text).length;
    if (size > maxRequestBytes) {
      throw RefusedException('too_large', 'the request has $size bytes, and a node takes $maxRequestBytes');
    }
    if (_depthOf(body) > maxFieldDepth)
      throw const RefusedException('malformed', 'the request has over $maxFieldDepth levels');
    final answer = _answers[_lastId] = Completer();
    _queue.add((id: _lastId, text: text, cost: pagedRequests.contains(name) ? pageCredit : size + 256));
    _flush();
    return answer.future;
  }

  /// Sends a frame that takes no credit and gets no answer.
  void tell(String name, [Json fields = const {}]) => _send(jsonEncode({name: fields}));

  /// Ends the connection unless it answers soon. An attempt without any answer so far ends at once.
  void doubt() => _hasAnswered && !_ended.isCompleted ? _probe(pingTimeoutOnWake) : drop();

  void drop([Object reason = _broken, StackTrace? stack]) {
    _socket?.close().ignore();
    _socket = null;
    if (_ended.isCompleted) return;
    _ended.completeError(reason, stack);
    _watch?.cancel();
    _client.close(force: true);
    for (final x in _answers.values) x.completeError(_broken);
    _answers.clear();
  }

  Future<void> _read() async {
    final address = '${_url.replaceFirst('http', 'ws')}/v1/stream';
    final socket = _socket = await WebSocket.connect(address, protocols: ['parley.json.1'], customClient: _client);
    socket.done.ignore();
    _ended.isCompleted ? drop() : _flush();
    await for (final Object? text in socket) {
      if (_ended.isCompleted) continue; // The socket closes when the node has confirmed its end.
      _hasAnswered = true;
      _deadline = null;
      _setTimer(maxSilence, () => _probe(pingTimeout));
      try {
        final Object? json = jsonDecode(text as String);
        for (final x in json is List<Object?> ? json : [json]) _receive(ServerFrame.fromJson(x as Json));
      } on TypeError catch (e) {
        drop(NetworkException('the node sent a malformed frame: $e'));
      } on ParleyException catch (e) {
        drop(e);
      }
      _flush();
    }
    drop(NetworkException('$_url has closed the connection with ${socket.closeCode}'));
  }

  void _receive(ServerFrame frame) {
    if (frame.welcome case final welcome?) {
      _maxRequests = welcome.creditSends;
      _maxBytes = welcome.creditBytes;
    }
    if (frame.ping != null) tell('pong');
    _onFrame(frame);
    _costs.remove(frame.id);
    final refusal = refusalOf(frame);
    final answer = _answers.remove(frame.id);
    refusal == null ? answer?.complete(frame) : answer?.completeError(refusal);
  }

  void _send(String text) {
    if (_socket?.readyState == WebSocket.open) _socket?.add(text);
  }

  void _flush() {
    while (_socket != null && _queue.isNotEmpty) {
      final bytes = _costs.values.fold(_queue.first.cost, (a, b) => a + b);
      if (_costs.isNotEmpty && (_costs.length >= _maxRequests || bytes > _maxBytes)) return;
      final next = _queue.removeFirst();
      _costs[next.id] = next.cost;
      _send(next.text);
    }
  }

  /// The ping does not wait for credit, because a refusal is a sign of life too.
  void _probe(int patience) {
    final due = steadyTime() + patience;
    final deadline = _deadline = min(_deadline ?? due, due);
    _send('{"id":${++_lastId},"ping":{}}');
    _setTimer(deadline - steadyTime(), () => drop(NetworkException('$_url has not answered in time')));
  }

  void _setTimer(int ms, void Function() action) {
    _watch?.cancel();
    _watch = Timer(Duration(milliseconds: ms), action);
  }
}
