/// A type that has a form in JSON.
public protocol JSONConvertible: Sendable {
    /// JSON of another kind gives the type's empty value.
    init(json: JSON)
    var json: JSON { get }
}

/// A typed view of an object. Its `json` also keeps the fields of later releases.
public protocol JSONRecord: JSONConvertible, Hashable, Codable {}

/// A text with known values, to which later releases may add.
public protocol OpenEnum: JSONConvertible, Hashable, CustomStringConvertible {
    init(rawValue: String)
    var rawValue: String { get }
}

/// A request on the stream, with the type of its answer.
public protocol ChatRequest: JSONRecord {
    associatedtype Answer: Sendable
    static var requestName: String { get }
    static func answer(in frame: ServerFrame) -> Answer
}

extension JSONRecord {
    public init(from decoder: any Decoder) throws { self.init(json: try JSON(from: decoder)) }
    public func encode(to encoder: any Encoder) throws { try json.encode(to: encoder) }

    package func field<T: JSONConvertible>(_ name: String) -> T { T(json: json[name]) }

    /// Returns a copy with these fields. Nil removes a field.
    package func with(_ changes: KeyValuePairs<String, (any JSONConvertible)?>) -> Self {
        var changed = json
        for (name, value) in changes { changed[name] = value?.json ?? .null }
        return Self(json: changed)
    }
}

extension OpenEnum {
    public init(json: JSON) { self.init(rawValue: String(json: json)) }
    public var json: JSON { .string(rawValue) }
    public var description: String { rawValue }
}

extension JSON: JSONRecord {
    public init(json: JSON) { self = json }
    public var json: JSON { self }
}

extension String: JSONConvertible {
    public init(json: JSON) { self = if case .string(let x) = json { x } else { "" } }
    public var json: JSON { .string(self) }
}

extension Bool: JSONConvertible {
    public init(json: JSON) { self = json == .bool(true) }
    public var json: JSON { .bool(self) }
}

extension Int: JSONConvertible {
    public init(json: JSON) { self = if case .int(let x) = json { x } else { 0 } }
    public var json: JSON { .int(self) }
}

extension Double: JSONConvertible {
    public init(json: JSON) { self = if case .double(let x) = json { x } else { Double(Int(json: json)) } }
    public var json: JSON { .double(self) }
}

extension Optional: JSONConvertible where Wrapped: JSONConvertible {
    public init(json: JSON) { self = if case .null = json { .none } else { .some(Wrapped(json: json)) } }
    public var json: JSON { self?.json ?? .null }
}

extension Array: JSONConvertible where Element: JSONConvertible {
    public init(json: JSON) { self = if case .array(let x) = json { x.map(Element.init(json:)) } else { [] } }
    public var json: JSON { .array(map { $0.json }) }
}

extension Dictionary: JSONConvertible where Key == String, Value: JSONConvertible {
    public init(json: JSON) { self = json.fields.mapValues(Value.init(json:)) }
    public var json: JSON { .object(mapValues { $0.json }) }
}
