#if !canImport(CryptoKit)
    import Foundation

    /// Stands in for CryptoKit's SHA256 on Linux (FIPS 180-4). The node verifies each file name and ticket that it makes.
    struct SHA256 {
        private static let primes = (2...311).filter { n in !(2..<n).contains { n % $0 == 0 } }.map { Double($0) }
        private static let constants = primes.map { fraction(of: cbrt($0)) }

        private var state = primes.prefix(8).map { fraction(of: sqrt($0)) }
        private var rest: [UInt8] = []
        private var size = 0

        mutating func update(data: Data) {
            size += data.count
            let bytes = rest + data
            bytes.withUnsafeBytes { all in
                for start in stride(from: 0, through: all.count - 64, by: 64) { compress(all, start) }
            }
            rest = bytes.suffix(bytes.count % 64)
        }

        func finalize() -> [UInt8] {
            var padded = self
            padded.update(data: Data([128]) + Data(count: (119 - size % 64) % 64))
            padded.update(data: withUnsafeBytes(of: UInt64(size * 8).bigEndian) { Data($0) })
            return padded.state.flatMap { word in withUnsafeBytes(of: word.bigEndian) { Array($0) } }
        }

        private static func fraction(of x: Double) -> UInt32 { UInt32((x - x.rounded(.down)) * 0x1p32) }

        private mutating func compress(_ bytes: UnsafeRawBufferPointer, _ start: Int) {
            func rotated(_ x: UInt32, _ bits: UInt32) -> UInt32 { x &>> bits | x &<< (32 - bits) }

            var (a, b, c, d) = (state[0], state[1], state[2], state[3])
            var (e, f, g, h) = (state[4], state[5], state[6], state[7])
            var w = [UInt32](repeating: 0, count: 64)
            var i = 0
            while i < 64 {
                if i < 16 {
                    w[i] = bytes.loadUnaligned(fromByteOffset: start + 4 * i, as: UInt32.self).bigEndian
                } else {
                    let (x, y) = (w[i - 15], w[i - 2])
                    let s0: UInt32 = rotated(x, 7) ^ rotated(x, 18) ^ x &>> 3
                    let s1: UInt32 = rotated(y, 17) ^ rotated(y, 19) ^ y &>> 10
                    w[i] = w[i - 16] &+ s0 &+ w[i - 7] &+ s1
                }
                let choice: UInt32 = e & f ^ ~e & g
                let majority: UInt32 = a & b ^ c & (a ^ b)
                let sum0 = rotated(a, 2) ^ rotated(a, 13) ^ rotated(a, 22)
                let sum1 = rotated(e, 6) ^ rotated(e, 11) ^ rotated(e, 25)
                let t: UInt32 = h &+ sum1 &+ choice &+ Self.constants[i] &+ w[i]
                (a, b, c, d, e, f, g, h) = (t &+ sum0 &+ majority, a, b, c, d &+ t, e, f, g)
                i += 1
            }
            state = zip(state, [a, b, c, d, e, f, g, h]).map(&+)
        }
    }
#endif
