import 'dart:async';

import 'latest.dart';

/// A value that changes. It has the members of Flutter's `ValueListenable`.
abstract interface class LiveValue<T> {
  T get value;

  /// Calls [listener] after each change, and never from within a call of the SDK.
  void addListener(void Function() listener);

  void removeListener(void Function() listener);
}

/// Offers a [Latest] to an app.
base class LatestValue<T> implements LiveValue<T> {
  LatestValue(this._latest);

  final Latest<T> _latest;
  final _subscriptions = <void Function(), List<StreamSubscription<T>>>{};

  @override
  T get value => _latest.value;

  @override
  void addListener(void Function() listener) =>
      (_subscriptions[listener] ??= []).add(_latest.stream.skip(1).listen((_) => listener()));

  @override
  void removeListener(void Function() listener) {
    _subscriptions[listener]?.removeLast().cancel().ignore();
    _subscriptions.removeWhere((_, x) => x.isEmpty);
  }
}
