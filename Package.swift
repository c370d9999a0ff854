// swift-tools-version: 6.0
// The library for Swift is in tools/sdk/swift. SwiftPM looks for its manifest at a repository's root.

import PackageDescription

let sources = "tools/sdk/swift/Sources"
let tests = "tools/sdk/swift/Tests"

let package = Package(
    name: "ParleyChat",
    platforms: [.iOS(.v16), .macOS(.v13)],
    products: [.library(name: "ParleyChat", targets: ["ParleyChat"])],
    targets: [
        .target(
            name: "ParleyChat",
            dependencies: ["ParleyModels", .target(name: "ParleySQLite", condition: .when(platforms: [.linux]))],
            path: "\(sources)/ParleyChat", resources: [.copy("PrivacyInfo.xcprivacy")]),
        .target(name: "ParleyModels", path: "\(sources)/ParleyModels"),
        .systemLibrary(name: "ParleySQLite", path: "\(sources)/ParleySQLite"),
    ]
)

#if os(Linux)
    package.targets += [
        .target(name: "PlainSocket", dependencies: ["ParleyChat"], path: "\(tests)/PlainSocket"),
        .executableTarget(name: "ParleyAdapter", dependencies: ["PlainSocket"], path: "\(tests)/Adapter"),
        .testTarget(name: "ParleyChatTests", dependencies: ["PlainSocket"], path: "\(tests)/ParleyChatTests"),
    ]
#endif
