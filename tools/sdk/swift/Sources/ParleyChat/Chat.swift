import Foundation

/// One device of a user, which logs in and reconnects in the background until `close` or `logout`.
///
/// A conversation is "@name" or an id. Each stream has one reader, and ends with the chat.
@ChatActor
public final class Chat: Listener {
    public nonisolated let user: String

    private let tasks: Tasks
    private let rows: Rows
    private let session: Session
    private let sealed: SealedConversations
    private let inbox: Inbox
    private let http: Http
    private let uploads: Uploads
    private let outbox: Outbox
    private let marks: ReadMarks
    private let pushToken: PushToken
    private let cache: Cache
    private let revoker: Logout
    private let received = Broadcast<ServerFrame>()
    private var typedAt: [String: Int] = [:]
    private var resetCount = 0
    private var hasReader = false
    private var hasLoggedOut = false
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
        cache = Cache(session, rows, outbox, maxSize: options.cacheSize)
        revoker = Logout(rows: rows, http: http)
    }

    // MARK: Showing

    public var state: ChatState { session.state }

    /// Begins with the present state.
    public var states: AsyncStream<ChatState> { session.states.stream(beginningWith: state) }

    /// The user's list: pinned conversations first, and then the most recent. It begins with the cache.
    public var conversations: AsyncStream<[ListRow]> {
        tasks.show(session) { [self] in
            cache.list.isKnown || session.isUnreachable ? cache.list.items(marks.waiting) : nil
        }
    }

    /// Opens a view of a conversation or of one `thread`, at its end or at the message `at`.
    public func window(_ conversation: String, pageSize: Int = 50, thread: Int? = nil, at: Int? = nil) throws
        -> ChatWindow
    {
        for (name, value) in [("pageSize", pageSize), ("thread", thread), ("at", at)] {
            try require(name, value, atLeast: 1)
        }
        let id = try checkedId(conversation)
        return ChatWindow(session, tasks, cache, sealed, id: id, pageSize: pageSize, thread: thread, at: at)
    }

    /// Follows the user's permissions in a conversation, or without one the user's rights.
    public func can(in conversation: String? = nil) throws -> AsyncStream<[String]> {
        let part = Permissions(session, rows, try conversation.map { try checkedId($0) })
        return tasks.show(session, following: part) { !part.isStale || self.session.online == nil ? part.can : nil }
    }

    /// Follows the messages that others are writing.
    public func growing(in conversation: String) throws -> AsyncStream<[GrowingText]> {
        let part = GrowingReader(session, try checkedId(conversation))
        return tasks.show(session, following: part) { part.items() }
    }

    /// Writes one of `message.files` to the file `target`, which a failure leaves as it was.
    public func download(_ message: ContentMessage, index: Int = 0, to target: URL) async throws {
        try await tasks.call { try await Download(self.http, message, index: index).write(to: target) }
    }

    // MARK: Receiving

    /// Hands over all that this device has not written, once and in each conversation's order, to one caller at a time.
    ///
    /// A record counts as handled when `handle` returns, so the unfinished one comes again after a crash or an error.
    /// This returns at `close` and `logout`, and throws if the chat ends for another reason.
    public func forEachRecord(_ handle: @Sendable (Message) async throws -> Void) async throws {
        guard !hasReader else {
            throw ParleyError(.refused, .conflict, "the records of this chat have a reader already")
        }
        hasReader = true
        defer { hasReader = false }
        do {
            while true {
                let record = try await tasks.call { try await self.inbox.peek() }
                try requireOpen()
                try await handle(session.hasPassed(record.expiry) ? record.erased(expired: true) : record)
                if !hasLoggedOut { inbox.handled(record) }
                try await rows.commit()
            }
        } catch let error as ParleyError where error == tasks.error && state == .closed {
            return
        }
    }

    /// Does the same with the messages of other users.
    public func forEachMessage(_ handle: @Sendable (ContentMessage) async throws -> Void) async throws {
        try await forEachRecord { [user] in
            if let message = $0.content, message.sender != user { try await handle(message) }
        }
    }

    /// Every frame from now on, such as signals and presence. A slow reader loses the oldest.
    public var frames: AsyncStream<ServerFrame> { received.stream() }

    /// Rises from 0 when the node was restored from a backup, or is another deployment.
    ///
    /// Messages, seqs and links to files that the app has kept are void then.
    public var resets: AsyncStream<Int> { tasks.show(session) { self.resetCount } }

    // MARK: Sending

    /// The outbox, oldest first.
    public var unsent: AsyncStream<[Unsent]> { tasks.show(session) { self.outbox.entries.map(\.unsent) } }

    /// Returns when the node has stored the message. Cancelling the task does not take it back.
    @discardableResult
    public func send(_ content: SendMessageBody, to conversation: String) async throws -> Sent {
        try await enqueue(content, to: conversation).value
    }

    @discardableResult
    public func send(_ text: String, to conversation: String) async throws -> Sent {
        try await send(SendMessageBody(text: text), to: conversation)
    }

    /// Sends a message with a file. Its row in a window has the progress.
    @discardableResult
    public func sendFile(_ file: OutgoingFile, text: String? = nil, to conversation: String) async throws -> Sent {
        try await enqueue(SendMessageBody(text: text), files: [file], to: conversation).value
    }

    /// Returns when the store has the message and a copy of each file, also while offline.
    @discardableResult
    public func enqueue(_ content: SendMessageBody, files: [OutgoingFile] = [], to conversation: String) async throws
        -> Outcome<Sent>
    {
        try await outbox.add(checkedId(conversation), "send", content.json.with(["to": conversation]), files)
    }

    @discardableResult
    public func edit(_ seq: Int, in conversation: String, to content: SendMessageBody) async throws -> Sent {
        try await enqueueEdit(seq, in: conversation, to: content).value
    }

    @discardableResult
    public func enqueueEdit(_ seq: Int, in conversation: String, to content: SendMessageBody) async throws -> Outcome<
        Sent
    > {
        try await revise(seq, conversation, .edit, content.json)
    }

    @discardableResult
    public func recall(_ seq: Int, in conversation: String) async throws -> Sent {
        try await enqueueRecall(seq, in: conversation).value
    }

    @discardableResult
    public func enqueueRecall(_ seq: Int, in conversation: String) async throws -> Outcome<Sent> {
        try await revise(seq, conversation, .recall, [:])
    }

    @discardableResult
    public func react(_ reaction: String, to seq: Int, in conversation: String, on: Bool = true) async throws -> Sent {
        try await enqueueReaction(reaction, to: seq, in: conversation, on: on).value
    }

    @discardableResult
    public func enqueueReaction(_ reaction: String, to seq: Int, in conversation: String, on: Bool = true) async throws
        -> Outcome<Sent>
    {
        try await revise(seq, conversation, on ? .react : .unreact, ["reaction": reaction])
    }

    /// Returns when the store has the mark, also while offline.
    @discardableResult
    public func markRead(_ seq: Int, in conversation: String) async throws -> Outcome<Void> {
        try require("seq", seq, atLeast: 0)
        let outcome = marks.add(try checkedId(conversation), seq)
        try await rows.commitEvenIfCancelled()
        return outcome
    }

    /// Shows the other members that the user is typing. An app may call it at each key.
    public func typing(in conversation: String) {
        typedAt = typedAt.filter { $0.value + Limits.typingPause > steadyTime() }
        guard typedAt[conversation] == nil, let online = session.online else { return }
        typedAt[conversation] = steadyTime()
        tasks.spawn { _ = try? await online.request("typing", ["conversation": conversation]) }
    }

    /// Writes a message while others read along. It does not pass through the outbox.
    ///
    /// If `pieces` throws, the text so far is stored as interrupted, and this throws the same. If a reader stops the
    /// message, this throws an error with `isStopped`.
    @discardableResult
    public func grow<Pieces: AsyncSequence & Sendable>(
        _ pieces: Pieces, to conversation: String, replyTo: Int? = nil, thread: Int? = nil, stoppable: Bool = false
    ) async throws -> Sent where Pieces.Element == String {
        let place: JSON = ["reply_to": replyTo, "thread": thread]
        let writer = GrowingWriter(session, sealed, to: conversation, place: place, stoppable: stoppable)
        return try await tasks.call { try await writer.write(pieces) }
    }

    /// Takes an entry of the outbox back, and ends its call with `cancelled`. Returns false if its request has left.
    @discardableResult
    public func cancel(_ key: Int) async throws -> Bool {
        try requireOpen()
        let isCancelled = outbox.cancel(key)
        try await rows.commitEvenIfCancelled()
        return isCancelled
    }

    /// Removes an entry of the outbox that the node has refused.
    public func discard(_ key: Int) { outbox.discard(key) }

    /// Returns the outbox's copies of an entry's files, for a preview or another attempt. They go with the entry.
    public func filesOf(_ key: Int) -> [URL] {
        guard let entry = outbox[key], !entry.isCopying else { return [] }
        return entry.copies.map { uploads.url(of: $0) }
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

    /// Returns the id of a conversation, which need not exist yet.
    public nonisolated func idOf(_ conversation: String) -> String { conversationId(user, conversation) }

    public func awaitOnline() async throws {
        _ = try await tasks.call { try await self.session.awaitOnline() }
    }

    /// An app is away in the background. Coming back also tests the connection.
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
        let parts: [any Live] = [cache.list, cache, cache.people, marks, pushToken]
        try requireOpen()  // A part may have found a damaged row.
        outbox.deleteUnusedCopies()
        outbox.onStored = { [weak self] entry, sent in
            self?.inbox.fill(sent)
            self?.cache.of(sent.conversation).receiveAnswered(entry, sent.seq)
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

    private func requireOpen() throws {
        if let error = tasks.error { throw error }
    }

    /// Also throws if the chat has ended.
    private func checkedId(_ conversation: String) throws -> String {
        try requireOpen()
        let id = idOf(conversation)
        guard id.isId else { throw ParleyError.malformed("a conversation is @name or an id, not \"\(conversation)\"") }
        return id
    }

    private func revise(_ seq: Int, _ to: String, _ change: RevisionKind, _ fields: JSON) async throws -> Outcome<Sent>
    {
        try require("seq", seq, atLeast: 1)
        return try await outbox.add(
            checkedId(to), "revise", fields.with(["conversation": to, "target": seq, "change": change]), [])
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
