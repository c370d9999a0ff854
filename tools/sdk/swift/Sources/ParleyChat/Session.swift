import Foundation

/// The incarnation before the first restore, and that of an older node.
private let original = "0000000000000000"

private func wallTime() -> Int { Int(Date().timeIntervalSince1970 * 1_000_000) }

struct Identity: Codable {
    let user: String
    /// Logins repeat it, so that they get the same device.
    var word = randomWord()
    var token = ""
    /// The application has given the token, which may be a short one.
    var isLent = false
    var deployment = ""
    var incarnation = original
    /// The ids that this device has had, the present one first.
    var devices: [String] = []
    var counter = 0
    /// The time of the first login.
    var since = 0
    /// The device was logged out, and has not yet asked for what it missed.
    var isBehind = false
    var accountCreated: Int?
    var deviceCreated: Int?
    /// The microseconds by which the node's clock was ahead of the wall clock at the last login.
    var clockOffset: Int?

    /// The key for HTTP.
    var key: String { "\(user)~\(token)" }

    func hasWritten(_ record: Message) -> Bool { record.clientId.map { devices.contains($0.device) } ?? false }
}

/// A part that takes in every frame.
@ChatActor
protocol Listener: AnyObject, Sendable {
    func receive(_ frame: ServerFrame)
}

/// Keeps a device logged in (docs/build/clients.md, "Reconnecting").
@ChatActor
final class Session {
    var me: Identity
    private(set) lazy var ownId = hex(userId(me.user))
    var listeners: [any Listener] = []
    var resume: () -> [JSON] = { [] }
    var onLoggedOut: () -> Void = {}
    /// Fires after each frame, and whenever else something that is shown or must be asked may have changed.
    let changed = Signal()
    let links: LinkSigner
    let states = Broadcast<ChatState>()
    private(set) var state = ChatState.connecting {
        didSet { if state != oldValue { states.send(state) } }
    }
    private(set) var online: Connection?
    /// The node of the last attempt.
    private(set) var address: Address
    private(set) var isAway = false
    /// The cache was dropped with the token, and no login has followed.
    private(set) var isLoggedOut = false
    /// The last attempt to connect has failed, or its connection has ended.
    private(set) var isUnreachable = false

    private let home: Address
    private let options: ChatOptions
    private let rows: Rows
    private let login: ChatLogin
    private let loggedIn = Signal()
    private let woken = Signal()
    private var features: [String] = []
    private var connection: Connection?
    private var credentials: Credentials?  // Kept until a node has accepted them.
    private var nodes: [Address] = []
    private var untried: [Address] = []
    private var failures = 0
    private var notBefore = Int.min
    private var skipsBackoff = false
    private var expectsLateLogin = true
    private var isStillLoggedIn = false  // The last refusal has ended only the token.
    private var wasReset = false  // Since the last login. A restored node may not know the device.
    private var refusesWrites = false  // It is logged out, and a new login has failed.
    private var wasNewTokenRefused = false
    private var steadyOffset = wallTime() - steadyTime() * 1000

    init(_ home: Address, _ user: String, _ options: ChatOptions, _ rows: Rows, _ login: @escaping ChatLogin) throws {
        (self.home, self.address, self.options, self.rows, self.login) = (home, home, options, rows, login)
        links = LinkSigner(user)
        me = rows.get(Key.identity) ?? Identity(user: user)
        if me.user != user { throw ParleyError.store("the store belongs to \(me.user), not to \(user)") }
        steadyOffset += me.clockOffset ?? 0
        links.now = { [weak self] in self?.now() ?? 0 }
    }

    var isExact: Bool { offers("exact_list") }
    /// The value of a request's field `compact`, which an older node refuses.
    var compact: Bool? { offers("compact") ? true : nil }
    var maxBacklog: Int { isExact ? min(options.maxBacklog, Int(Int32.max)) : 0 }

    /// Returns microseconds by the node's clock.
    func now() -> Int { steadyTime() * 1000 + steadyOffset }

    func hasPassed(_ time: Int?) -> Bool { time.map { $0 <= now() } ?? false }

    func offers(_ feature: String) -> Bool { features.contains(feature) }

    /// Tells whether the device skips so many missed records of a conversation.
    func skips(_ records: Int) -> Bool { maxBacklog > 0 && records > maxBacklog }

    func save() { rows.put(Key.identity, me) }

    func remove(_ listener: any Listener) { listeners.removeAll { $0 === listener } }

    /// Tells a listener whether this frame names another deployment, incarnation or account, so that seqs are void.
    func isReset(_ frame: ServerFrame) -> Bool {
        if let created = frame.session?.accountCreated { return created != me.accountCreated ?? created }
        guard let welcome = frame.welcome, !me.deployment.isEmpty else { return false }
        return welcome.deployment != me.deployment || welcome.incarnation ?? original != me.incarnation
    }

    @discardableResult
    func awaitOnline() async throws -> Connection {
        while true {
            if let online { return online }
            try await loggedIn.wait()
        }
    }

    /// Returns the key for HTTP. Only a new login shows whether a refused token has ended.
    func key(refused: String? = nil) async throws -> String {
        if refused == me.key {
            online?.drop()
            try await loggedIn.wait()
        }
        try await loggedIn.wait { !me.token.isEmpty }
        return me.key
    }

    @discardableResult
    func request(_ name: String, _ fields: JSON) async throws -> ServerFrame {
        try await awaitOnline().request(name, fields)
    }

    /// Returns nil if the node refuses for good, as for a conversation that does not exist.
    func ask(_ name: String, _ fields: JSON) async throws -> ServerFrame? {
        do {
            return try await request(name, fields)
        } catch let error as ParleyError where error.isFinalRefusal {
            return nil
        }
    }

    func history(_ conversation: String, _ fields: JSON) async throws -> HistoryPage? {
        try await ask("history", fields.with(["conversation": conversation]))?.history
    }

    func setAway(_ away: Bool) {
        let isLaunch = !isAway && online == nil && !isUnreachable
        isAway = away
        if !away && !isLaunch { wake() }
    }

    /// Waits before the next attempt, for minutes in the background, and at most until `wake`.
    func backOff(_ failures: Int, retryAfterMs: Int = 0) async throws {
        try await woken.wait(retryAfterMs + backoff(failures, isAway: isAway))
    }

    /// Ends a pause, or tests the connection.
    func wake() {
        failures = 0
        woken.fire()
        connection?.doubt()
    }

    /// The outbox has a new entry. In the background that ends the back-off, unless the node has set a delay.
    func hurry() {
        guard isAway, steadyTime() >= notBefore else { return }
        failures = 0
        woken.fire()
    }

    func keepOnline() async throws {
        while true {
            state = .connecting
            save()
            try await rows.commit()
            do {
                try await connect()
            } catch let error as ParleyError {
                guard mayRetry(error) else {
                    try await rows.commit()
                    throw ParleyError(.closed, error.code, error.text)
                }
                goOffline(.offline(error))
                notBefore = steadyTime() + error.retryAfterMs
                if !skipsBackoff {
                    failures += 1
                    try await backOff(failures - 1, retryAfterMs: error.retryAfterMs)
                }
                skipsBackoff = false
            }
        }
    }

    /// Throws if the device was logged out. The next login would deliver what it queues.
    func requireLogin() throws {
        guard refusesWrites else { return }
        throw ParleyError(.refused, .revoked, "the device was logged out, and has not logged in again")
    }

    func noteLogout() {
        isLoggedOut = true
        onLoggedOut()
    }

    func end(_ last: ChatState) {
        connection?.drop()
        listeners = []
        goOffline(last)
        states.finish()
    }

    private func goOffline(_ next: ChatState) {
        online = nil
        state = next
        isUnreachable = true
        changed.fire()
    }

    private func connect() async throws {
        if me.token.isEmpty && credentials == nil { credentials = try await askForCredentials() }
        if untried.isEmpty { untried = [home] + nodes }
        address = untried.removeFirst()
        let url = address.stream
        let opened = Connection(options.openSocket?(url) ?? URLSessionSocket(url: url, session: options.urlSession))
        connection = opened
        try await opened.serve(onFrame: { try self.receive($0) }, logIn: { await self.logIn(opened) })
    }

    private func askForCredentials() async throws -> Credentials {
        do {
            return try await awaitApp { [login, word = me.word] in try await login(word) }
        } catch {
            try Task.checkCancellation()
            throw error as? ParleyError ?? .network("login has thrown \(error)")
        }
    }

    /// `receive` ends the connection at a refusal.
    private func logIn(_ opened: Connection) async {
        do {
            try await opened.request("hello", ["agent": "parley-chat-swift", "user": me.user, "features": ["rich"]])
            let given = credentials ?? .token(me.token)
            let (rowUpdates, backlog) = (isExact ? true : nil, maxBacklog > 0 ? maxBacklog : nil)
            let fields: JSON = [
                "name": me.user, "kind": options.kind, "label": options.label,
                "password": given.password, "jwt": given.jwt, "token": given.token,
                "row_updates": rowUpdates, "max_backlog": backlog, "compact": compact, "profiles": compact,
            ]
            try await opened.request(
                "login", fields.with(given.token == nil ? ["device": me.word] : ["resume": resume()]))
            if isAway { await tellPresence() }
        } catch {
            opened.drop()
        }
    }

    /// The next login repeats it, so it may fail.
    func tellPresence() async {
        _ = try? await online?.request("set_presence", ["state": isAway ? "away" : "active"])
    }

    private func receive(_ frame: ServerFrame) throws {
        if let closing = frame.closing {
            learn(closing.elsewhere)
            skipsBackoff = !closing.elsewhere.isEmpty && online != nil
        }
        if frame.closing != nil || online == nil, let refusal = ParleyError(frame) {
            isStillLoggedIn = (frame.error?.stillLoggedIn ?? frame.closing?.stillLoggedIn) == true
            throw refusal
        }
        if let accepted = frame.session, online == nil { accept(accepted) }
        links.receive(frame)
        for listener in listeners { listener.receive(frame) }
        changed.fire()
        if isReset(frame) { (me.isBehind, me.accountCreated, wasReset) = (me.since != 0, nil, online == nil) }
        if let created = frame.session?.accountCreated {
            me.accountCreated = created
            save()
        }
        guard let welcome = frame.welcome else { return }
        learn(welcome.nodes)
        features = welcome.features
        me.deployment = welcome.deployment
        me.incarnation = welcome.incarnation ?? original
    }

    private func accept(_ accepted: ParleyModels.Session) {
        (steadyOffset, me.clockOffset) = (accepted.time - steadyTime() * 1000, accepted.time - wallTime())
        if let credentials {
            me.isLent = credentials.token != nil
            me.token = credentials.token ?? accepted.token ?? ""
        }
        me.devices = [accepted.device] + me.devices.filter { $0 != accepted.device }.prefix(15)
        // An older node does not tell whether it has kept the device of a short token.
        let isSameDevice =
            accepted.deviceCreated == nil
            ? !me.isLent && credentials == nil
            : accepted.deviceCreated == me.deviceCreated && (me.isLent || credentials == nil)
        me.deviceCreated = accepted.deviceCreated
        if me.since == 0 {
            me.since = accepted.time
        } else if !isSameDevice {
            me.isBehind = true
        }
        save()
        credentials = nil
        failures = 0
        online = connection
        (isUnreachable, isLoggedOut, wasNewTokenRefused) = (false, false, false)
        (wasReset, refusesWrites) = (false, false)
        loggedIn.fire()
        state = .online
    }

    private func learn(_ others: [String]) {
        if !others.isEmpty { nodes = others.compactMap(Address.init).filter { $0 != home } }
        untried = nodes
    }

    private func mayRetry(_ error: ParleyError) -> Bool {
        let (wasOnline, wasLent, wasExpected) = (online != nil, credentials?.token != nil, expectsLateLogin)
        let keepsCache = isStillLoggedIn || error.code == .tokenExpired
        (online, isStillLoggedIn) = (nil, false)
        refusesWrites = isLoggedOut && !wasReset
        if credentials?.password == nil { credentials = nil }  // A token may expire while the node is away.
        expectsLateLogin = error.code != .replaced
        if error.code == .replaced { return wasExpected }
        if [.revoked, .wrongCredentials, .tokenExpired].contains(error.code) && !me.token.isEmpty {
            if !keepsCache { noteLogout() }
            me.token = ""
            save()
            skipsBackoff = true
            return error.code != .revoked
        }
        if wasOnline { return error.code != .displaced && error.code != .locked }
        // A logout may have ended a new short token on its way here.
        if error.code == .wrongCredentials && wasLent && (keepsCache || !wasNewTokenRefused) {
            wasNewTokenRefused = true
            return true
        }
        return error.isRetryable || error.code == .tokenExpired && wasLent
    }
}
