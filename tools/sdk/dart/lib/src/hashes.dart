import 'dart:math';
import 'dart:typed_data';

// Dart's own libraries have no hash functions.

String hexOf(Iterable<int> bytes) => bytes.map((x) => x.toRadixString(16).padLeft(2, '0')).join();

List<int> bytesOfHex(String hex) => [
  for (var i = 0; i < hex.length; i += 2) int.parse(hex.substring(i, i + 2), radix: 16),
];

/// BLAKE2b begins with these words, and SHA-256 with their upper halves.
const _iv = [
  0x6a09e667f3bcc908, 0xbb67ae8584caa73b, 0x3c6ef372fe94f82b, 0xa54ff53a5f1d36f1, //
  0x510e527fade682d1, 0x9b05688c2b3e6c1f, 0x1f83d9abfb41bd6b, 0x5be0cd19137e2179,
];

/// The order of a block's words in each of ten rounds, in hexadecimal digits.
const _sigma =
    '0123456789abcdefea489fd61c02b753b8c052fdae3671947931dcbe265a40f8905724afe1bc683d'
    '2c6a0b834d75fe19c51fed4a0763928bdb7ec13950f4862a6fe9b308c2d714a5a2847615fb9e3cd0';

/// Returns 16 bytes of BLAKE2b (RFC 7693). [bytes] must not be empty.
List<int> blake2b(List<int> bytes) {
  int rotate(int x, int by) => x >>> by | x << 64 - by;
  final state = [..._iv]..[0] ^= 0x01010010;
  for (var start = 0; start < bytes.length; start += 128) {
    final end = min(start + 128, bytes.length);
    final block = ByteData.sublistView(Uint8List(128)..setAll(0, bytes.getRange(start, end)));
    final v = [...state, ..._iv]..[12] ^= end;
    if (end == bytes.length) v[14] = ~v[14];
    // Each step is half of the function G. A round has eight on columns, and then eight on diagonals.
    for (var step = 0; step < 12 * 16; ++step) {
      final [a, b, c, d] = List.generate(4, (row) => 4 * row + (step ~/ 2 + (step % 16 < 8 ? 0 : row)) % 4);
      v[a] += v[b] + block.getInt64(8 * int.parse(_sigma[step % 160], radix: 16), Endian.little);
      v[d] = rotate(v[d] ^ v[a], step.isEven ? 32 : 16);
      v[c] += v[d];
      v[b] = rotate(v[b] ^ v[c], step.isEven ? 24 : 63);
    }
    for (var i = 0; i < 8; ++i) state[i] ^= v[i] ^ v[i + 8];
  }
  return List.generate(16, (i) => state[i ~/ 8] >>> 8 * (i % 8) & 0xff);
}

/// The first 32 bits of the fractions of the cube roots of the first 64 primes.
final _roundConstants = Uint32List.fromList([
  for (var n = 2; n <= 311; ++n)
    if (Iterable<int>.generate(n).skip(2).every((x) => n % x != 0)) (pow(n, 1 / 3) * 0x100000000).floor(),
]);

/// SHA-256 (FIPS 180-4).
class _Sha256 {
  final _state = Uint32List.fromList([for (final x in _iv) x >>> 32]);
  var _rest = Uint8List(0);
  var _size = 0;

  void add(List<int> bytes) {
    final all =
        (BytesBuilder()
              ..add(_rest)
              ..add(bytes))
            .takeBytes();
    _compress(_state, ByteData.sublistView(all));
    _rest = all.sublist(all.length ~/ 64 * 64);
    _size += bytes.length;
  }

  List<int> end() {
    add([0x80, ...Uint8List((55 - _size) % 64), ...Uint8List.sublistView(ByteData(8)..setInt64(0, 8 * _size))]);
    return [
      for (final word in _state)
        for (final shift in const [24, 16, 8, 0]) word >> shift & 0xff,
    ];
  }
}

Future<String> sha256Of(Stream<List<int>> source) async {
  final hash = _Sha256();
  await source.forEach(hash.add);
  return hexOf(hash.end());
}

/// HMAC-SHA-256 (RFC 2104), for a key of up to 64 bytes.
List<int> hmacSha256(List<int> key, List<int> message) {
  List<int> pass(int pad, List<int> bytes) =>
      (_Sha256()..add([for (var i = 0; i < 64; ++i) (key.elementAtOrNull(i) ?? 0) ^ pad, ...bytes])).end();
  return pass(0x5c, pass(0x36, message));
}

int _rotate32(int x, int by) => x >> by | x << 32 - by;

/// Takes all whole blocks.
void _compress(Uint32List state, ByteData data) {
  final (w, k) = (Uint32List(64), _roundConstants);
  for (var start = 0; start + 64 <= data.lengthInBytes; start += 64) {
    for (var i = 0; i < 16; ++i) w[i] = data.getUint32(start + 4 * i);
    for (var i = 16; i < 64; ++i) {
      final (x, y) = (w[i - 15], w[i - 2]);
      w[i] = w[i - 16] + (_rotate32(x, 7) ^ _rotate32(x, 18) ^ x >> 3);
      w[i] += w[i - 7] + (_rotate32(y, 17) ^ _rotate32(y, 19) ^ y >> 10);
    }
    var [a, b, c, d, e, f, g, h] = state;
    for (var i = 0; i < 64; ++i) {
      final t = h + (_rotate32(e, 6) ^ _rotate32(e, 11) ^ _rotate32(e, 25)) + (e & f ^ ~e & g) + k[i] + w[i];
      final u = (_rotate32(a, 2) ^ _rotate32(a, 13) ^ _rotate32(a, 22)) + (a & b ^ a & c ^ b & c);
      (a, b, c, d, e, f, g, h) = (t + u & 0xffffffff, a, b, c, d + t & 0xffffffff, e, f, g);
    }
    final sums = [a, b, c, d, e, f, g, h];
    for (var i = 0; i < 8; ++i) state[i] += sums[i];
  }
}

/// Returns 32 bits of FNV-1a.
int checksumOf(String text) => text.codeUnits.fold(0x811c9dc5, (sum, x) => (sum ^ x) * 0x01000193 & 0xffffffff);
