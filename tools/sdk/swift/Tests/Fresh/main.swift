// Runs the README's example until it shows the wanted rows. fresh.sh builds it in a project of its own.

import Foundation
import ParleyChat

let words = CommandLine.arguments
var options = ChatOptions()
options.openSocket = { PlainSocket(url: $0) }
try await greetBob(
    url: URL(string: words[1])!, token: words[2], folder: URL(fileURLWithPath: "store"), options: options
) {
    if $0 == Array(words[3...]) { withUnsafeCurrentTask { $0?.cancel() } }
}
exit(Task.isCancelled ? 0 : 1)
