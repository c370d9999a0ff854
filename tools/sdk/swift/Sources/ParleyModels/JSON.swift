/// Any value of JSON, such as an app's own `data`.
public enum JSON: Hashable, Sendable {
    case null
    case bool(Bool)
    case int(Int)
    case double(Double)
    case string(String)
    case array([JSON])
    case object([String: JSON])

    /// A missing field is null, and setting null removes the field.
    public subscript(name: String) -> JSON {
        get { fields[name] ?? .null }
        set {
            var changed = fields
            self = .null  // The change then needs no copy.
            changed[name] = newValue == .null ? nil : newValue
            self = .object(changed)
        }
    }

    var fields: [String: JSON] {
        if case .object(let x) = self { x } else { [:] }
    }
}

extension JSON: ExpressibleByDictionaryLiteral {
    /// Leaves out the fields that are nil.
    public init(dictionaryLiteral fields: (String, (any JSONConvertible)?)...) {
        self = .object([:])
        for (name, value) in fields { self[name] = value?.json ?? .null }
    }
}

extension JSON: ExpressibleByStringInterpolation, ExpressibleByIntegerLiteral, ExpressibleByFloatLiteral,
    ExpressibleByBooleanLiteral, ExpressibleByArrayLiteral
{
    public init(stringLiteral value: String) { self = .string(value) }
    public init(integerLiteral value: Int) { self = .int(value) }
    public init(floatLiteral value: Double) { self = .double(value) }
    public init(booleanLiteral value: Bool) { self = .bool(value) }
    public init(arrayLiteral items: JSON...) { self = .array(items) }
}

extension JSON: Codable {
    /// Tries the most frequent kinds first.
    public init(from decoder: any Decoder) throws {
        let value = try decoder.singleValueContainer()
        if value.decodeNil() {
            self = .null
        } else if let x = try? value.decode(String.self) {
            self = .string(x)
        } else if let x = try? value.decode(Int.self) {
            self = .int(x)
        } else if let x = try? value.decode(Bool.self) {
            self = .bool(x)
        } else if let x = try? value.decode([String: JSON].self) {
            self = .object(x)
        } else if let x = try? value.decode([JSON].self) {
            self = .array(x)
        } else {
            // Another user's `data` may have a number that no Double holds. It must not spoil the frame.
            self = (try? value.decode(Double.self)).map(JSON.double) ?? .null
        }
    }

    public func encode(to encoder: any Encoder) throws {
        var value = encoder.singleValueContainer()
        switch self {
        case .null: try value.encodeNil()
        case .bool(let x): try value.encode(x)
        case .int(let x): try value.encode(x)
        case .double(let x): try value.encode(x)
        case .string(let x): try value.encode(x)
        case .array(let x): try value.encode(x)
        case .object(let x): try value.encode(x)
        }
    }
}
