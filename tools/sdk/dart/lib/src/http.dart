import 'dart:convert';
import 'dart:io';
import 'dart:math';
import 'dart:typed_data';

import 'exceptions.dart';
import 'generated/limits.dart';
import 'model.dart';
import 'session.dart';
import 'tasks.dart';

const _patience = Duration(milliseconds: httpTimeout);

/// The HTTP calls of one upload, download or logout. [close] ends the one that is running.
class Http {
  Http(this._session) : _client = _session.options.createClient();

  final Session _session;
  final HttpClient _client;
  var isClosed = false;

  /// Uses the device's token, and renews it if the node refuses it.
  Future<Uint8List> call(String method, String path, {List<int> body = const [], String? range}) async {
    final first = await _session.key();
    try {
      return await send(first, method, path, body: body, range: range);
    } on RefusedException catch (e) {
      if (e.code != 'token_expired' && e.code != 'wrong_credentials') rethrow;
      return send(await _session.key(first), method, path, body: body, range: range);
    }
  }

  Future<Uint8List> send(String key, String method, String path, {List<int> body = const [], String? range}) async {
    if (isClosed) throw const NetworkException('the call was ended');
    try {
      final request = await _client.openUrl(method, Uri.parse('${_session.address}/v1/$path')).timeout(_patience);
      request.headers.set('Authorization', 'Bearer $key');
      if (range != null) request.headers.set('Range', range);
      request.contentLength = body.length;
      request.add(body);
      // A slow network gets a millisecond more for each four bytes.
      final response = await request.close().timeout(_patience + Duration(milliseconds: body.length ~/ 4));
      final bytes = BytesBuilder(copy: false);
      await response.timeout(_patience).forEach(bytes.add);
      if (response.statusCode >= 300) {
        throw errorOf(response.statusCode, bytes.takeBytes(), response.headers.value('Retry-After'));
      }
      return bytes.takeBytes();
    } on Exception catch (e) {
      throw e is ParleyException ? e : NetworkException('${_session.address}: $e');
    }
  }

  /// Reads [size] bytes in parts, and repeats a part that has failed.
  Stream<List<int>> download(String path, int size) async* {
    for (var from = 0; from < size; from += partBytes) {
      final end = min(size, from + partBytes);
      yield await _retrying(() async {
        final part = await call('GET', path, range: 'bytes=$from-${end - 1}');
        return part.length == end - from
            ? part
            : throw NetworkException('a part has ${part.length} of ${end - from} bytes');
      });
    }
  }

  Future<Uint8List> get(String path) => _retrying(() => call('GET', path));

  Future<Uint8List> _retrying(Future<Uint8List> Function() attempt) async {
    for (var failures = 1; ; ++failures) {
      try {
        return await _session.tasks(attempt);
      } on ParleyException catch (e) {
        if (!e.isRetryable || failures == httpAttempts || e.retryAfterMs > longestWait) rethrow;
        await _session.tasks(() => _session.tasks.delay(e.retryAfterMs + backoff(failures)));
      }
    }
  }

  void close() {
    isClosed = true;
    _client.close(force: true);
  }
}

/// Returns null for anything but JSON.
Object? parseAnswer(List<int> bytes) {
  try {
    return jsonDecode(utf8.decode(bytes));
  } on FormatException {
    return null;
  }
}

ParleyException errorOf(int status, List<int> bytes, String? retryAfter) {
  final pause = (int.tryParse(retryAfter ?? '') ?? 0) * 1000;
  if (parseAnswer(bytes) case final Json x && {'code': final String code, 'title': final String title}) {
    return RefusedException(code, title, isRetryable: x['retryable'] == true, retryAfterMs: pause);
  }
  return NetworkException(
    'a proxy answers with HTTP $status',
    code: 'bad_status',
    isRetryable: status == 408 || status == 429 || status >= 500,
    retryAfterMs: pause,
  );
}
