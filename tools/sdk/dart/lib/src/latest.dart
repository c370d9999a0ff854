import 'model.dart';

/// A value whose stream begins with the present one. A paused listener gets only the last change.
class Latest<T> {
  Latest(this._value);

  T _value;
  var _isClosed = false;
  final _listeners = <void Function()>{};

  T get value => _value;

  set value(T next) {
    if (_isClosed || isSame(_value, next)) return;
    _value = next;
    _notify();
  }

  late final Stream<T> stream = Stream.multi((listener) {
    var last = _value;
    void update() {
      if (listener.isPaused || listener.isClosed) return;
      if (last != _value) listener.add(last = _value);
      if (_isClosed) listener.close();
    }

    _listeners.add(update);
    listener
      ..onResume = update
      ..onCancel = (() => _listeners.remove(update))
      ..add(last);
    update();
  });

  void close() {
    _isClosed = true;
    _notify();
  }

  void _notify() {
    for (final update in _listeners.toList()) update();
  }
}
