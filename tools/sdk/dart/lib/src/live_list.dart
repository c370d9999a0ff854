import 'list_filter.dart';
import 'live.dart';
import 'live_value.dart';
import 'model.dart';
import 'shown_list.dart';

final class ListState extends Value {
  const ListState({this.conversations = const [], this.totals = const ListTotals(), this.isLoading = false});

  /// Pinned conversations come first, and then the most recent.
  final List<ListRow> conversations;
  final ListTotals totals;

  /// The device has no list yet, and the first one is on its way.
  final bool isLoading;

  @override
  List<Object?> get parts => [conversations, totals, isLoading];
}

LiveList openList(Shown<ListState> shown) => LiveList._(shown);

/// The conversations that pass a filter, with their totals.
final class LiveList extends LatestValue<ListState> {
  LiveList._(this._shown) : super(_shown);

  final Shown<ListState> _shown;

  /// The present state. A new list has the cache's at once.
  ListState get state => value;

  /// Begins with [state], and ends with the list or its chat.
  Stream<ListState> get states => _shown.stream;

  void close() => _shown.close();
}
