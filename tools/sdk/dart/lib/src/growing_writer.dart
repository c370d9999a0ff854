import 'dart:convert';

import 'exceptions.dart';
import 'generated/limits.dart';
import 'generated/models.dart';
import 'ids.dart';
import 'model.dart';
import 'sealed_conversations.dart';
import 'session.dart';
import 'tasks.dart';

/// Writes one message in pieces (docs/build/clients.md, "Streamed messages"). Its place has its reply and thread.
class GrowingWriter {
  GrowingWriter(this._session, this._sealed, this._to, this._place, this._isStoppable);

  final Session _session;
  final SealedConversations _sealed;
  final String _to;
  final Json _place;
  final bool _isStoppable;
  final _counter = '${int.parse(randomWord().substring(0, 13), radix: 16) + 1}';
  late final _woken = Wakeup(_session.tasks);
  var _isWoken = false;
  var _text = '';
  var _held = 0; // The bytes that the node has.
  var _isOver = false;
  Object? _failure;

  Future<Sent> write(Stream<String> pieces) async {
    final feeder = pieces.listen(_append, onError: _end, onDone: _end);
    _session.listeners.add(_receive);
    try {
      final sent = await _session.tasks(_repeatSteps);
      return _failure == null ? sent : throw _failure!;
    } on ParleyException catch (e) {
      throw _failure ?? e;
    } finally {
      _session.listeners.remove(_receive);
      feeder.cancel().ignore();
    }
  }

  void _receive(ServerFrame frame) {
    if (frame.session != null || frame.piece?.over == true && frame.piece?.counter == _counter) _wake();
  }

  void _wake() {
    _isWoken = true;
    _woken.fire();
  }

  void _end([Object? failure]) {
    _failure ??= failure;
    _isOver = true;
    _wake();
  }

  void _append(String piece) {
    if (_isOver) return;
    if (utf8.encode(_text + piece).length > maxTextBytes) {
      return _end(const RefusedException('too_large', 'a message has at most $maxTextBytes bytes'));
    }
    _text += piece;
    _wake();
  }

  /// Holds back the first half of an emoji.
  String _unsent() {
    final bytes = utf8.encode(_text.replaceFirst(RegExp(r'[\ud800-\udbff]$'), ''));
    return utf8.decode([0x20, ...bytes.skip(_held)]).substring(1); // The decoder would drop a leading U+FEFF.
  }

  Future<Sent> _repeatSteps() async {
    while (true) {
      if (!_isOver && !_isWoken && _unsent().isEmpty) await _woken.next(growingKeepalive);
      await _session.awaitOnline();
      _isWoken = false;
      try {
        if (await _step() case final sent?) return sent;
      } on ParleyException catch (e) {
        final hasLostText = _failure != null && e.code == 'unknown_message';
        if (!hasLostText && (!e.isRetryable || e.retryAfterMs > longestWait)) rethrow;
        if (hasLostText) _held = 0;
        _wake();
        await _session.tasks.delay(e.retryAfterMs);
      }
      await _session.tasks.delay(shortestWait); // The next piece has all that came meanwhile.
    }
  }

  Future<Sent?> _step() async {
    final unsent = _unsent();
    final Json fields;
    if (_isOver && _failure == null) {
      fields = {..._place, 'step': 'end', 'text': _text};
    } else if (unsent.isNotEmpty || _held > 0 && !_isOver) {
      fields = {..._place, 'offset': _held, 'text': unsent, if (_isStoppable) 'stoppable': true};
    } else if (!_isOver) {
      return null;
    } else {
      fields = _held > 0 ? {'step': 'interrupt'} : throw const RefusedException('bad_text', 'nothing was written');
    }
    final answer = await _sealed.request('grow', {...fields, 'to': _to, 'counter': _counter});
    _held = answer.grown?.held ?? _held;
    return answer.sent;
  }
}
