import 'dart:math';

import 'cache.dart';
import 'entry.dart';
import 'generated/models.dart';
import 'list_filter.dart';
import 'list_rows.dart';
import 'members.dart';
import 'messages.dart';
import 'model.dart';
import 'people.dart';

/// A row of the user's list, with the names that a screen shows.
final class ListRow extends Value {
  const ListRow(this.conversation, this.people);

  /// Its `last` is the last message that the user can see, and never an event or a revision.
  final Conversation conversation;

  /// The profiles of the other user in a direct chat, and of those whom the last message names.
  final Map<String, Profile> people;

  /// The other user of a direct chat, once the chat has the profile.
  Profile? get partner => people[conversation.partner];

  /// The title of a room, or the display name of the other user.
  String get title => partner?.shownName ?? conversation.title;

  @override
  List<Object?> get parts => [conversation, people];
}

/// Shows the list as it will be once the node has the read marks and the outbox.
class ShownList {
  ShownList(this._cache, this._marks);

  final Cache _cache;
  final Map<String, int> _marks;

  List<ListRow> items([ListFilter filter = const ListFilter()]) {
    _cache.list.expire();
    final rows = {..._cache.list.all, for (final x in _cache.pending().entries) x.key: ?_foreseen(x.key, x.value)};
    return List.unmodifiable(inListOrder(rows.values.map(_marked).where(filter.passes)).map(_named));
  }

  Conversation _marked(Conversation row) => switch (_marks[row.conversation]) {
    final mark? => _cache.readUpTo(row, mark).copy({'unread_from': null}),
    null => row,
  };

  ListRow _named(Conversation row) => ListRow(
    _cache.session.withLinks(row, Conversation.fromJson),
    _cache.people.show(row.conversation, [?row.last], [?row.partner]),
  );

  Conversation? _foreseen(String id, List<Entry> entries) {
    final me = _cache.session.me;
    bool isListed(Message x) => x is ContentMessage && !(x.mayBeApart && Marks.of(_cache.rows, id).keepsThreadsApart);
    final index = entries.lastIndexWhere((x) => isListed(x.draft(me)));
    var row = _cache.list[id] ?? newChat(entries.first);
    if (row == null) return null;
    if (index >= 0) {
      final draft = entries[index].draft(me);
      row = _cache.readUpTo(row, (entries[index].unseenFrom ?? 1) - 1);
      row = row.copy({'last': draft.json, 'active': max(row.active, draft.time), 'hidden': false}).sortedAt(draft.time);
    }
    for (final draft in entries.skip(index + 1).map((x) => x.draft(me)).whereType<RevisionMessage>()) {
      if (row!.last case final ContentMessage last) row = row.revisedBy(draft.after(last));
    }
    return row;
  }
}
