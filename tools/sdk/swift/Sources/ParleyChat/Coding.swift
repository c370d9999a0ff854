import Foundation

/// Equal values give equal texts.
func encoded(_ value: some Encodable) throws -> String {
    let encoder = JSONEncoder()
    encoder.outputFormatting = [.sortedKeys, .withoutEscapingSlashes]
    guard let bytes = try? encoder.encode(value) else {
        throw ParleyError.malformed("JSON has no form for a number that is not finite")
    }
    return String(decoding: bytes, as: UTF8.self)
}

func decoded<T: Decodable>(_ text: String) -> T? { try? JSONDecoder().decode(T.self, from: Data(text.utf8)) }

extension JSON {
    /// The levels of objects and arrays.
    var depth: Int {
        switch self {
        case .array(let x): 1 + (x.map(\.depth).max() ?? 0)
        case .object(let x): 1 + (x.values.map(\.depth).max() ?? 0)
        default: 0
        }
    }
}
