import 'entry.dart';
import 'generated/limits.dart';
import 'generated/models.dart';
import 'outbox.dart';
import 'session.dart';
import 'stored_messages.dart';
import 'timeline.dart';

/// Follows the user's records in one conversation, from the outbox into the cache.
class OwnRecords {
  OwnRecords(this.id, this.extent, this._session, this._outbox);

  final String id;
  final Extent extent;

  /// The keys that messages had in the outbox.
  final keys = <ClientId, int>{};
  final Session _session;
  final Outbox _outbox;

  /// Returns the own entries that the cache does not reflect yet.
  List<Entry> pending() => [...extent.answered, ..._outbox.entriesOf(id)]
    ..removeWhere((x) => x.isFolded)
    ..sort((a, b) => a.order - b.order);

  /// Lets records take the places and keys of their entries.
  void recognise(Iterable<Message> records) {
    final own = records.where((x) => x.sender == _session.me.user);
    if (own.isEmpty) return;
    final ids = {for (final x in own) x.clientId};
    for (final entry in pending().where((x) => x.device.isNotEmpty && ids.contains(x.clientId))) {
      _outbox.markFolded(entry);
      keys[entry.clientId] = entry.key;
      if (keys.length > 2 * maxWindowMessages) keys.remove(keys.keys.first);
    }
  }

  BareRow rowOf(Message x) => BareRow(x, keys[x.clientId]);
}
