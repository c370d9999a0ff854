/// A part of a conversation or of a thread, for one screen (docs/build/clients.md, "Paginated views").
///
/// The calls that page return when `state` has the page. Without a connection they return with what the cache has,
/// and the rest follows later. A window closes by itself when the app holds neither it nor one of its streams.
@ChatActor
public final class ChatWindow {
    private let session: Session
    private let tasks: Tasks
    private let people: People
    private let watchedRooms: WatchedRooms
    private let sealed: SealedConversations
    private let thread: Int?
    private let conversation: CachedConversation
    private let pager: Pager
    private let permissions: Permissions
    private let members: Members
    private let life: Task<Void, Never>

    init(
        _ session: Session, _ tasks: Tasks, _ cache: Cache, _ sealed: SealedConversations, id: String, pageSize: Int,
        thread: Int?, at: Int?
    ) {
        (self.session, self.tasks, self.people, self.sealed, self.thread) = (
            session, tasks, cache.people, sealed, thread
        )
        watchedRooms = cache.watchedRooms
        conversation = cache.of(id)
        pager = Pager(session, conversation, pageSize: pageSize, thread: thread)
        permissions = Permissions(session, cache.rows, id)
        members = Members(session, cache.rows, id)
        cache.watch(conversation, pager, at: at)
        let followers = ([pager, permissions, members] as [any Live]).map { tasks.follow($0, session) }
        life = tasks.spawn {
            try await Signal().wait()  // Only a cancellation ends this.
        } finally: { [conversation, pager] in
            for follower in followers { follower.cancel() }
            conversation.unwatch(pager)
            session.changed.fire()
        }
    }

    deinit { life.cancel() }

    /// Begins with the present state, and ends with the window or its chat.
    public var states: AsyncStream<WindowState> {
        tasks.show(session, while: { !self.life.isCancelled }, present: { self.state })
    }

    public var state: WindowState {
        pager.fill()
        let live = conversation.live.filter { thread == nil && pager.isAtEnd && !session.hasPassed($0.expiry) }
        var stored = pager.timeline.shown()
        if !live.isEmpty { stored = (stored + live).sorted { $0.time < $1.time } }
        let pending = conversation.own.pending().map { ($0, $0.draft(session.me.user, session.ownId)) }
        var rows = rowsOf(stored.map { conversation.own.row(of: session.links.sign($0)) }, pending) { isAppended($0) }
        let pins = conversation.pins.records.map { session.links.sign($0) }
        let (typing, marks) = (members.typing(), members.marks)
        let named = people.show(conversation.id, rows.map(\.message) + pins, typing)
        for (i, row) in rows.enumerated() {
            rows[i].name = named[row.message.sender]?.shownName
            if row.message.content?.sender == session.me.user { rows[i].receipt = marks.receipt(of: row.message.seq) }
        }
        return WindowState(
            rows: rows, isAtStart: pager.timeline.isAtStart, isAtEnd: pager.isAtEnd,
            isLoading: pager.isLoading && !session.isUnreachable,
            pins: pins, typing: typing, people: named,
            can: watchedRooms.permissions(in: conversation.id) ?? permissions.can,
            isSealed: sealed.contains(conversation.id))
    }

    public func older() async {
        pager.older()
        await awaitPage()
    }

    public func newer() async {
        pager.newer()
        await awaitPage()
    }

    /// Moves to a message, or without one to the end.
    public func jump(to seq: Int? = nil) async throws {
        try require("seq", seq, atLeast: 1)
        if !life.isCancelled { pager.jump(seq) }
        await awaitPage()
    }

    public nonisolated func close() { life.cancel() }

    private func awaitPage() async {
        session.changed.fire()
        try? await session.changed.wait {
            pager.fill()
            return life.isCancelled || !pager.isLoading || session.online == nil
        }
    }

    private func isAppended(_ draft: Message) -> Bool {
        pager.isAtEnd
            && (thread != nil ? draft.threadRoot == thread : !(draft.mayBeApart && members.marks.threadsApart))
    }
}
