import 'dart:convert';

import 'hashes.dart';
import 'ids.dart';
import 'model.dart';

const _halfDay = 43200;

/// The fields that are a link, or that may contain one.
const _linkFields = ['url', 'avatar_url', 'picture_url', 'file', 'attachments', 'thumbnail', 'annotations', 'last'];

final _place = RegExp(r'^/v1/(?:conversations/(\w+)/messages/(\d+)|users/@([^/]+))/');
final _ticket = RegExp('([?&])ticket=[^&]*(&?)');

/// Returns the end of the next half day, in seconds. [now] is in microseconds.
int ticketEnd(int now) => (now ~/ 1000000 ~/ _halfDay + 2) * _halfDay;

/// Returns the link without its ticket.
String mediaKey(String link) => link.replaceFirstMapped(_ticket, (x) => x[2] == '' ? '' : x[1]!);

/// Returns the conversation or the user to which a link belongs, or null if it does not lead to the node.
({String? conversation, String? user})? ownerOf(String link) => switch (_place.firstMatch(link)) {
  final x? => (conversation: x[1], user: x[3]),
  null => null,
};

/// Returns the links of a message, a row or a profile.
Iterable<String> linksIn(Object? json) => switch (json) {
  String() => [json],
  List<Object?>() => json.expand(linksIn),
  Json() => _linkFields.expand((key) => linksIn(json[key])),
  _ => const [],
};

/// Signs the links to files, avatars and pictures (docs/build/clients.md, "Media").
class Tickets {
  Tickets(this._user, this._device, this._key, this.until);

  final int until;
  final String _user;
  final String _device;
  final String _key;
  final _signed = Expando<Model>();

  /// Returns a message, a row or a profile with valid links.
  T renew<T extends Model>(T value, T Function(Json) read) =>
      (_signed[value] ??= linksIn(value.json).isEmpty ? value : read(_signAll(value.json) as Json)) as T;

  String sign(String link) {
    final found = _place.firstMatch(link);
    if (found == null) return link;
    final place = found[3] == null ? '${found[1]}/${found[2]}' : '${userIdOf(found[3]!)}/1';
    final proof = hexOf(hmacSha256(bytesOfHex(_key), utf8.encode('$place/$until')).take(16));
    return link.replaceFirstMapped(_ticket, (x) => '${x[1]}ticket=$_user~$_device~$until~$proof${x[2]}');
  }

  Object? _signAll(Object? json) => switch (json) {
    String() => sign(json),
    List<Object?>() => json.map(_signAll).toList(),
    Json() => {...json, for (final key in _linkFields) key: ?_signAll(json[key])},
    _ => json,
  };
}
