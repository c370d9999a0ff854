/// `to` is the id of a conversation, or "@bob" for the user's chat with bob (docs/build/clients.md, "Ids").
func conversationId(_ user: String, _ to: String) -> String {
    guard to.hasPrefix("@") else { return to.lowercased() }
    let ids = [user, to.withoutAt].map(userId).sorted { $0.lexicographicallyPrecedes($1) }
    return hex(hash(Array("direct:".utf8) + ids.joined()))
}

func userId(_ name: String) -> [UInt8] { hash(Array("user:\(name.lowercased())".utf8)) }

func hex(_ bytes: some Sequence<UInt8>) -> String {
    bytes.map { ($0 < 16 ? "0" : "") + String($0, radix: 16) }.joined()
}

func randomWord() -> String { hex((0..<16).map { _ in UInt8.random(in: 0...255) }) }

extension String {
    var withoutAt: String { hasPrefix("@") ? String(dropFirst()) : self }
    var isId: Bool { utf8.count == 32 && utf8.allSatisfy("0123456789abcdef".utf8.contains) }
}

private let iv: [UInt64] = [
    0x6a09_e667_f3bc_c908, 0xbb67_ae85_84ca_a73b, 0x3c6e_f372_fe94_f82b, 0xa54f_f53a_5f1d_36f1,
    0x510e_527f_ade6_82d1, 0x9b05_688c_2b3e_6c1f, 0x1f83_d9ab_fb41_bd6b, 0x5be0_cd19_137e_2179,
]

/// The order of a block's words in each of ten rounds.
private let sigma = """
    0123456789abcdef ea489fd61c02b753 b8c052fdae367194 7931dcbe265a40f8 905724afe1bc683d
    2c6a0b834d75fe19 c51fed4a0763928b db7ec13950f4862a 6fe9b308c2d714a5 a2847615fb9e3cd0
    """.compactMap(\.hexDigitValue)

/// Returns 16 bytes of BLAKE2b (RFC 7693). `bytes` must not be empty.
private func hash(_ bytes: [UInt8]) -> [UInt8] {
    func rotated(_ x: UInt64, _ bits: UInt64) -> UInt64 { x >> bits | x << (64 - bits) }

    var state = iv
    state[0] ^= 0x0101_0010
    for start in stride(from: 0, to: bytes.count, by: 128) {
        let end = min(start + 128, bytes.count)
        var block = [UInt64](repeating: 0, count: 16)
        for (i, byte) in bytes[start..<end].enumerated() { block[i / 8] |= UInt64(byte) << UInt64(i % 8 * 8) }
        var v = state + iv
        v[12] ^= UInt64(end)
        if end == bytes.count { v[14] = ~v[14] }
        // Each step is half of the function G. A round has eight on columns, and then eight on diagonals.
        for step in 0..<192 {
            let slant = step / 8 % 2
            func cell(_ row: Int) -> Int { 4 * row + (step / 2 + slant * row) % 4 }
            let (a, b, c, d) = (cell(0), cell(1), cell(2), cell(3))
            v[a] &+= v[b] &+ block[sigma[step % 160]]
            v[d] = rotated(v[d] ^ v[a], step.isMultiple(of: 2) ? 32 : 16)
            v[c] &+= v[d]
            v[b] = rotated(v[b] ^ v[c], step.isMultiple(of: 2) ? 24 : 63)
        }
        for i in state.indices { state[i] ^= v[i] ^ v[i + 8] }
    }
    return state.prefix(2).flatMap { word in withUnsafeBytes(of: word.littleEndian) { Array($0) } }
}
