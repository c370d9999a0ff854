/// The stored state of a cached conversation, without its messages.
class Extent {
  Extent([Json x = const {}])
    : from = x['from'] as int? ?? 1, head = x['head'] as int? ?? 0, wanted = x['wanted'] as int? ?? 0,
      active = x['active'] as int? ?? 0, expires = x['expires'] as int?,
      isLeft = x['isLeft'] == true, needsPage = x['needsPage'] == true, keepsPins = x['keepsPins'] == true, needsPins = x['needsPins'] == true,
      outdated = {...?(x['outdated'] as List<Object?>?)?.cast()},
      answered = [...?(x['answered'] as List<Object?>?)?.cast<Json>().map(Entry.new)];

  int from;
  int head;

  /// The highest seq that is known to exist.
  int wanted;

  /// The time of the last activity.
  int active;

  /// The time at which the first stored message disappears.
  int? expires;

  /// The user has left, so the store gets no messages.
  bool isLeft;
  bool needsPage;
  bool keepsPins;
  bool needsPins;

  /// Only the node has the annotations, replies or reactions of these messages.
  final Set<int> outdated;

  /// The node has stored these own entries behind [head]. Windows show them until their records come.
  final List<Entry> answered;

  Json toJson() => {'from': from, 'head': head, 'wanted': wanted, 'active': active, 'expires': ?expires, 'isLeft': isLeft, 'needsPage': needsPage, 'keepsPins': keepsPins, 'needsPins': needsPins, 'outdated': [...outdated], 'answered': answered};
}
