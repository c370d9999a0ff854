import 'generated/models.dart';
import 'model.dart';

/// Each group has a letter, and then its forms with accents. Dart has no Unicode normalization.
const _accented =
    'aàáâãäåāăąǎǟǡǻȁȃȧḁạảấầẩẫậắằẳẵặ bḃḅḇ cçćĉċčḉ dďḋḍḏḑḓ eèéêëēĕėęěȅȇȩḕḗḙḛḝẹẻẽếềểễệ fḟ gĝğġģǧǵḡ hĥȟḣḥḧḩḫẖ '
    'iìíîïĩīĭįǐȉȋḭḯỉị jĵǰ kķǩḱḳḵ lĺļľḷḹḻḽ mḿṁṃ nñńņňǹṅṇṉṋ oòóôõöōŏőơǒǫǭȍȏȫȭȯȱṍṏṑṓọỏốồổỗộớờởỡợ pṕṗ rŕŗřȑȓṙṛṝṟ '
    'sśŝşšșṡṣṥṧṩ tţťțṫṭṯṱẗ uùúûüũūŭůűųưǔǖǘǚǜȕȗṳṵṷṹṻụủứừửữự vṽṿ wŵẁẃẅẇẉẘ xẋẍ yýÿŷȳẏẙỳỵỷỹ zźżžẑẓẕ æǣǽ øǿ ſẛ ʒǯ '
    'ʹʹ αά εέ ηή ιΐίϊ οό υΰϋύ ωώ ϒϓϔ аӑӓ гѓ еѐёӗ жӂӝ зӟ ийѝӣӥ кќ оӧ уўӯӱӳ чӵ ыӹ эӭ ії ѵѷ әӛ өӫ';

final _plainLetters = {
  for (final group in _accented.split(' '))
    for (final letter in group.runes.skip(1)) letter: group.runes.first,
};

String _folded(String text) => String.fromCharCodes(
  text.toLowerCase().runes.where((x) => x < 0x300 || x > 0x36f).map((x) => _plainLetters[x] ?? x),
);

/// Chooses the rows of a live list. A row must meet all conditions.
final class ListFilter {
  const ListFilter({this.hidden = false, this.tag, this.tags = const [], this.title = '', this.unread = false});

  /// Chooses the hidden conversations instead of the shown ones.
  final bool hidden;
  final String? tag;
  final List<String> tags;

  /// The title contains each of these words, whatever their case and accents.
  final String title;

  /// The conversation has unread messages, or is marked as unread.
  final bool unread;

  bool passes(Conversation row) =>
      row.hidden == hidden &&
      [?tag, ...tags].every((x) => row.tags?.contains(x) == true) &&
      (!unread || row.unread > 0 || (row.unreadFrom ?? 0) > 0) &&
      (title.isEmpty || _folded(title).split(RegExp(r'\s+')).every(_folded(row.title).contains));
}

/// The counts of a list, for a badge.
final class ListTotals extends Value {
  const ListTotals({this.total = 0, this.unread = 0, this.mutedUnread = 0, this.mentions = 0, this.threadMentions = 0});

  /// The number of conversations.
  final int total;

  /// The unread messages of the conversations that are not muted.
  final int unread;
  final int mutedUnread;
  final int mentions;

  /// The mentions in unread thread-only replies.
  final int threadMentions;

  @override
  List<Object?> get parts => [total, unread, mutedUnread, mentions, threadMentions];
}

/// [now] is in microseconds.
ListTotals totalsOf(List<Conversation> rows, int now) {
  int sum(int Function(Conversation) count) => rows.fold(0, (total, x) => total + count(x));
  bool isMuted(Conversation x) => x.mutedUntil is! int || x.mutedUntil as int > now;
  return ListTotals(
    total: rows.length,
    unread: sum((x) => isMuted(x) ? 0 : x.unread),
    mutedUnread: sum((x) => isMuted(x) ? x.unread : 0),
    mentions: sum((x) => x.mentions),
    threadMentions: sum((x) => x.threadMentions ?? 0),
  );
}

/// Pinned rows come first, and then the most recent. An older node states no `sort_time`.
List<Conversation> inListOrder(Iterable<Conversation> rows) {
  final ranked = [for (final x in rows) (x, (x.sortTime ?? x.active) + (x.pinned ? 1 << 60 : 0))];
  return [for (final (row, _) in ranked..sort((a, b) => b.$2 - a.$2)) row];
}
