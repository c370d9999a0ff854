import Foundation

/// One device of a user, which logs in and reconnects in the background until `close` or `logout`.
///
/// A conversation is "@name" or an id. Each stream has one reader, and ends with the chat.
@ChatActor
public final class Chat: Listener {
    public nonisolated let user: String

    let tasks: Tasks
    let rows: Rows
    let session: Session
    let sealed: SealedConversations
    let inbox: Inbox
    let http: Http
    let uploads: Uploads
    let outbox: Outbox
    let marks: ReadMarks
    private let pushToken: PushToken
    let cache: Cache
    let presences: Presences
    private let revoker: Logout
    let received = Broadcast<ServerFrame>()
    var typedAt: [String: Int] = [:]
    private(set) var resetCount = 0
    var hasReader = false
    private(set) var hasLoggedOut = false
    private var ending: Task<Void, any Error>?

    /// Reads the store and returns a chat, without waiting for the node.
    ///
    /// `login` is called when the store has no token, or the node refuses that token, and again after it throws.
    public static func connect(
        url: URL, user: String, store: any ChatStore, options: ChatOptions = ChatOptions(), login: @escaping ChatLogin
    ) async throws -> Chat {
        guard let address = Address(url.absoluteString) else {
            throw ParleyError.malformed("the node's URL must begin with https:// or http://, unlike \(url)")
        }
        try require("cacheSize", options.cacheSize, atLeast: 0)
        try require("mediaCacheBytes", options.mediaCacheBytes, atLeast: 0)
        try require("maxBacklog", options.maxBacklog, atLeast: 0)
        let tasks = Tasks()
        let rows: Rows
        do {
            rows = Rows(store, try await blocking { try store.open() }, tasks)
        } catch {
            throw ParleyError.store("the store cannot be opened: \(error)")
        }
        do {
            try Task.checkCancellation()
            let session = try Session(address, user.withoutAt.lowercased(), options, rows, login)
            let chat = Chat(session, rows, tasks, store.uploadFolder, options)
            try chat.start()
            return chat
        } catch {
            await rows.close()
            throw error
        }
    }

    private init(_ session: Session, _ rows: Rows, _ tasks: Tasks, _ uploadFolder: URL, _ options: ChatOptions) {
        (self.session, self.rows, self.tasks, user) = (session, rows, tasks, session.me.user)
        sealed = SealedConversations(session, rows)
        inbox = Inbox(session, rows)
        http = Http(session: session, urlSession: options.urlSession)
        uploads = Uploads(uploadFolder, http)
        outbox = Outbox(session, rows, tasks, sealed, uploads)
        marks = ReadMarks(session, rows)
        pushToken = PushToken(session, rows)
        let disk = DiskCache(uploadFolder, limit: options.mediaCacheBytes)
        cache = Cache(session, rows, outbox, disk, maxSize: options.cacheSize)
        presences = Presences(session)
        revoker = Logout(rows: rows, http: http)
    }

    // MARK: Requests

    /// Waits for a connection, and sends a request once.
    @discardableResult
    public func request<Request: ChatRequest>(_ typed: Request) async throws -> Request.Answer {
        Request.answer(in: try await request(Request.requestName, typed.json))
    }

    /// Does the same with any request of docs/reference/requests.md.
    @discardableResult
    public func request(_ name: String, _ fields: JSON = [:]) async throws -> ServerFrame {
        try await tasks.call { try await self.sealed.request(name, fields) }
    }

    /// Uploads an avatar, outside of the outbox. Returns its SHA-256, by which requests name it.
    public func uploadPicture(_ picture: Data) async throws -> String {
        try await tasks.call { try await self.uploads.uploadWhole(picture).sha256 }
    }

    // MARK: The device

    public var state: ChatState { session.state }

    /// Begins with the present state.
    public var states: AsyncStream<ChatState> { session.states.stream(beginningWith: state) }

    /// Returns the id of a conversation, which need not exist yet.
    public nonisolated func idOf(_ conversation: String) -> String { conversationId(user, conversation) }

    public func awaitOnline() async throws {
        _ = try await tasks.call { try await self.session.awaitOnline() }
    }

    /// In the background the user is away, and the chat reconnects less often. Returning tests the connection.
    public func setBackground(_ on: Bool) { setAway(on) }

    /// The earlier name of `setBackground`.
    public func setAway(_ away: Bool) {
        session.setAway(away)
        tasks.spawn { await self.session.tellPresence() }
    }

    /// Connects without a pause, or tests the connection.
    public func networkChanged() { session.wake() }

    /// Takes the token of APNs at any time, and keeps it registered. `app` names the node's push app.
    public func setPushToken(_ token: Data, app: String) { setPushToken(SetPushRequest(app: app, token: hex(token))) }

    /// Does the same with options, or with a token of FCM. An empty `app` ends the device's notifications.
    public func setPushToken(_ request: SetPushRequest) {
        if tasks.error == nil { pushToken.set(request) }
    }

    /// Follows the node's refusal of the push token, if any.
    public var pushRefusal: AsyncStream<ParleyError?> { tasks.show(session) { .some(self.pushToken.refusal) } }

    /// Returns where a notification's `userInfo` leads, or nil if it is for another user or names no conversation.
    public nonisolated func placeOf(_ payload: [AnyHashable: Any]) -> Place? { Place(payload, user) }

    /// Closes the chat and empties the store. If the node is away, the next chat on the store revokes the token.
    public func logout() async throws {
        guard ending == nil else { throw ParleyError(.closed, .closed, "a closed chat cannot log out") }
        hasLoggedOut = true
        try await end { [self] in
            tasks.end(ParleyError(.closed, .loggedOut, "the device has logged out"))
            outbox.forget()
            session.noteLogout()
            await tasks.join()
            cache.drop()  // Closing windows have changed it again.
            revoker.forget(session.me)
            try await rows.commit()
            outbox.deleteUnusedCopies()
            await attempt(for: Limits.logoutTimeout) { try await self.revoker.revoke() }
        }
    }

    /// Ends the chat, and returns when the store is written and released.
    public func close() async {
        // The calls that needed a failed write have thrown its error.
        try? await end { [self] in
            try? await tasks.call { try await self.inbox.flush() }
            tasks.end(ParleyError(.closed, .closed, "the chat is closed"))
            await tasks.join()
            cache.forgetUnnamedPeople()
            try await rows.commit()
            outbox.deleteUnusedCopies()
        }
    }

    // MARK: -

    func receive(_ frame: ServerFrame) {
        received.send(frame)
        if session.isReset(frame) { resetCount += 1 }
    }

    private func start() throws {
        let parts: [any Live] = [
            cache.list, cache, cache.people, ProfileCheck(session, rows, cache.people), cache.watchedRooms, marks,
            pushToken, presences,
        ]
        try requireOpen()  // A part may have found a damaged row.
        outbox.deleteUnusedCopies()
        outbox.onStored = { [weak self] entry, sent in
            if self?.cache.watchedRooms.isOnlyWatched(sent.conversation) == false { self?.inbox.fill(sent) }
            self?.cache.receiveAnswered(entry, sent)
        }
        session.resume = { [weak inbox] in inbox?.resume() ?? [] }
        session.listeners = [sealed, inbox, outbox, self]
        tasks.onEnd = { [self] error in
            session.end(error.code == .closed || error.code == .loggedOut ? .closed : .refused(error))
            received.finish()
            outbox.abandon(error)
            marks.abandon(error)
        }
        for part in parts { tasks.follow(part, session) }
        tasks.spawn { try await self.cache.keepSaving() }
        tasks.spawn { try await self.cache.keepExpiring() }
        tasks.spawn { try await self.session.keepOnline() }
        tasks.spawn { try await self.inbox.acknowledge() }
        tasks.spawn { try await self.inbox.catchUp() }
        tasks.spawn { try await self.revoker.keepRevoking() }
    }

    func requireOpen() throws {
        if let error = tasks.error { throw error }
    }

    /// Also throws if the chat has ended.
    func checkedId(_ conversation: String) throws -> String {
        try requireOpen()
        let id = idOf(conversation)
        guard id.isId else { throw ParleyError.malformed("a conversation is @name or an id, not \"\(conversation)\"") }
        return id
    }

    /// Runs `last` once and releases the store, also if the caller is cancelled.
    private func end(_ last: @escaping @ChatActor () async throws -> Void) async throws {
        ending =
            ending
            ?? Task {
                let result = await Task { try await last() }.result
                await rows.close()
                try result.get()
            }
        try await ending?.value
    }
}
