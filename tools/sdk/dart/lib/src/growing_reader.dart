import 'dart:convert';

import 'generated/limits.dart';
import 'generated/models.dart';
import 'live.dart';
import 'tasks.dart';

/// A message that is being written. `senderId` and `counter` name it in a `StopGrowingRequest`.
typedef GrowingText = ({String sender, String senderId, String counter, String text, bool isStoppable});

class _Text {
  _Text(this.first);

  final Piece first;
  var text = '';
  var receivedAt = 0;
  var askAt = 0;
  var isMissing = false;
}

/// Puts the pieces of one conversation together (docs/build/clients.md, "Streamed messages").
class GrowingReader extends Live {
  GrowingReader(super.session, this._id);

  final String _id;
  final _texts = <(String, String?), _Text>{};

  @override
  bool get isStale => _texts.values.any((x) => x.isMissing);

  List<GrowingText> items() {
    _texts.removeWhere((_, x) => x.receivedAt + growingForgottenAfter <= steadyTime());
    return [
      for (final _Text(first: x, :text) in _texts.values.where((x) => x.text.isNotEmpty))
        (sender: x.sender, senderId: x.senderId, counter: x.counter, text: text, isStoppable: x.stoppable == true),
    ];
  }

  @override
  void receive(ServerFrame frame) {
    if (frame.message case final x?) _texts.remove((x.senderId, x.clientId?.counter));
    final piece = frame.piece;
    if (piece == null || piece.conversation != _id) return;
    final key = (piece.senderId, piece.counter);
    // An answer may come after the end.
    if (piece.over == true || (frame.id ?? 0) > 0 && !_texts.containsKey(key)) {
      _texts.remove(key);
      return;
    }
    final x = (_texts[key] ??= _Text(piece))..receivedAt = steadyTime();
    final held = utf8.encode(x.text).length;
    if (piece.offset == held) {
      x.text += piece.text;
    } else if (piece.offset == 0) {
      if (!x.text.startsWith(piece.text)) x.text = piece.text;
    } else if (piece.offset + utf8.encode(piece.text).length > held && x.receivedAt >= x.askAt) {
      x.isMissing = true;
    }
  }

  @override
  Future<void> refresh() async {
    final x = _texts.values.firstWhere((x) => x.isMissing)
      ..isMissing = false
      ..askAt = steadyTime() + growingAskAgainAfter;
    await session.ask('growing', {'conversation': _id, 'sender_id': x.first.senderId, 'counter': x.first.counter});
  }
}
