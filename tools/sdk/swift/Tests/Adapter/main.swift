// Lets the conformance suite drive the library (tests/clients/README.md).

import Foundation
import ParleyChat

/// A String cannot hold half of an emoji, so a text from UTF-16 gets U+FFFD. JSONDecoder would refuse the line.
func withoutLoneSurrogates(_ line: String) -> String {
    line.replacingOccurrences(of: #"(?<!\\)\\ud[89a-f][0-9a-f]{2}"#, with: "\u{fffd}", options: .regularExpression)
}

signal(SIGXFSZ, SIG_IGN)  // The suite's full disk is a limit of file sizes.
let features = [
    "store", "views", "grow", "growing", "background", "stall", "surrogates", "can", "cache", "outbox", "windows",
    "life", "media", "filters", "presence", "watch",
]
await write(["adapter": ["name": "Swift", "features": features] as JSON])

let adapter = Adapter()
while let line = readLine() {
    var command = try JSONDecoder().decode([String: JSON].self, from: Data(withoutLoneSurrogates(line).utf8))
    let id = command.removeValue(forKey: "id")
    for (name, fields) in command { await adapter.begin(id, name, fields) }
}
await adapter.close()
