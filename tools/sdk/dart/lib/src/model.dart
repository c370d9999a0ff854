import 'generated/models.dart';

typedef Json = Map<String, Object?>;

/// An immutable object that equals another with the same [parts].
abstract class Value {
  const Value();

  List<Object?> get parts;

  @override
  bool operator ==(Object other) => other is Value && other.runtimeType == runtimeType && isSame(parts, other.parts);

  @override
  int get hashCode => _hashOf(parts);

  @override
  String toString() => '$runtimeType(${parts.join(', ')})';
}

/// A typed view of a JSON object. It keeps the fields of later releases.
abstract class Model extends Value {
  const Model(this.json);

  /// The chat shares this map, so do not change it.
  final Json json;

  Json toJson() => json;

  @override
  List<Object?> get parts => [json];
}

/// A request of docs/reference/requests.md, whose answer is an [A].
abstract class Request<A extends Object> extends Model {
  const Request(super.json);

  String get requestName;

  A? answerIn(ServerFrame frame);
}

/// A request for which the library has no class.
final class RawRequest extends Request<ServerFrame> {
  RawRequest(this.requestName, [Json fields = const {}]) : super(fieldsOf(fields));

  @override
  final String requestName;

  @override
  ServerFrame answerIn(ServerFrame frame) => frame;
}

List<T> readList<T>(Object? json, T Function(Object?) read) => [for (final x in json as List<Object?>) read(x)];

Map<String, T> readMap<T>(Object? json, T Function(Object?) read) => (json as Json).map((k, x) => MapEntry(k, read(x)));

/// Replaces lone surrogates.
String wellFormed(String text) => String.fromCharCodes(text.runes.map((x) => x >> 11 == 0x1b ? 0xfffd : x));

/// Returns a copy that is plain JSON, without the fields that are null.
Json fieldsOf(Json fields) => {for (final x in fields.entries) x.key: ?_jsonOf(x.value)};

/// Returns [json] with [changes], which must be plain JSON. Null removes a field.
Json patched(Json json, Json changes) => {...json, ...changes}..removeWhere((_, x) => x == null);

bool isSame(Object? a, Object? b) =>
    identical(a, b) ||
    switch ((a, b)) {
      (final List<Object?> a, final List<Object?> b) =>
        a.length == b.length && a.indexed.every((x) => isSame(x.$2, b[x.$1])),
      (final Json a, final Json b) =>
        a.length == b.length && a.keys.every((k) => b.containsKey(k) && isSame(a[k], b[k])),
      _ => a == b,
    };

int _hashOf(Object? value) => switch (value) {
  List<Object?>() => Object.hashAll(value.map(_hashOf)),
  Json() => Object.hashAllUnordered(value.values.map(_hashOf)),
  _ => value.hashCode,
};

Object? _jsonOf(Object? value) => switch (value) {
  null || bool() || num(isFinite: true) => value,
  String() => wellFormed(value),
  Model() => _jsonOf(value.json),
  Iterable<Object?>() => value.map(_jsonOf).toList(),
  Map<Object?, Object?>() => {for (final x in value.entries) wellFormed('${x.key}'): _jsonOf(x.value)},
  _ => throw ArgumentError.value(value, null, 'JSON has no form for it'),
};
