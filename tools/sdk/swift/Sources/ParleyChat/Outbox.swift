/// Sends each entry until it is stored or refused for good (docs/build/clients.md, "Sending").
@ChatActor
final class Outbox: Listener {
    var onStored: (Entry, Sent) -> Void = { _, _ in }
    var onUnchanged: (Entry) -> Void = { _ in }
    var onVoted: (_ conversation: String, _ seq: Int, Tally) -> Void = { _, _, _ in }
    /// The entries, oldest first.
    private(set) var entries: [Entry]

    private let session: Session
    private let rows: Rows
    private let tasks: Tasks
    private let sealed: SealedConversations
    private let uploads: Uploads
    private var inFlight: Set<Int> = []
    private var notBefore: [String: Int] = [:]  // The conversations that wait after an error.
    private var asking: Set<String> = []  // The conversations that wait to learn whether they are sealed.
    private var askedOn: [String: Connection] = [:]  // A refusal holds only for the entries that are waiting.
    private var lastKey: Int

    init(_ session: Session, _ rows: Rows, _ tasks: Tasks, _ sealed: SealedConversations, _ uploads: Uploads) {
        (self.session, self.rows, self.tasks, self.sealed, self.uploads) = (session, rows, tasks, sealed, uploads)
        entries = rows.load(Key.outbox, as: Entry.self).values.sorted { $0.order < $1.order }
        lastKey = entries.last?.order ?? 0
    }

    subscript(key: Int) -> Entry? { entries.first { $0.key == key } }

    func entries(of conversation: String) -> [Entry] { entries.filter { $0.conversation == conversation } }

    /// The entry takes its place at once, and is durable when this returns. Cancelling the task changes nothing.
    func add<Answer: JSONRecord>(
        _ conversation: String, _ request: String, _ fields: JSON, _ files: [OutgoingFile], unseenFrom: Int
    ) async throws -> Outcome<Answer> {
        guard entries.count < Limits.maxOutbox else {
            throw ParleyError(.refused, .outboxFull, "\(Limits.maxOutbox) messages are waiting", isRetryable: true)
        }
        let unsent = Unsent(key: nextKey(), conversation: conversation, request: request, fields: fields)
        let entry = Entry(unsent, written: session.now(), copies: files.map { _ in uploads.newName() })
        if !files.isEmpty { entry.attachments = files.map { $0.details } + entry.attachments }
        _ = try Connection.text(request, entry.unsent.fields)
        let promise = Promise<JSON>()
        (entry.outcome, entry.unseenFrom) = (promise, unseenFrom)
        entries.append(entry)
        if !files.isEmpty { try await copy(entry, files) }
        dropSuperseded(like: entry)
        save(entry)
        session.hurry()
        pump()
        try await rows.commitEvenIfCancelled()
        return Outcome(wait: { Answer(json: try await promise.value()) }, onRefusalSeen: { self.discard(unsent.key) })
    }

    /// Returns false if the entry's request has left. The change is durable after the next commit.
    @discardableResult
    func cancel(_ key: Int) -> Bool {
        guard let entry = self[key], entry.device.isEmpty || entry.isRefused else { return false }
        entry.outcome?.fail(ParleyError(.refused, .cancelled, "the entry was cancelled"))
        entry.work?.cancel()
        remove(entry)
        pump()
        return true
    }

    func discard(_ key: Int) {
        if self[key]?.isRefused == true { cancel(key) }
    }

    /// Puts a refused entry at the end, where it gets a new counter. Returns false for any other entry.
    func retry(_ key: Int) -> Bool {
        guard let entry = self[key], let refusal = entry.unsent.refusal, refusal.code != .restored else { return false }
        entries = entries.filter { $0 !== entry } + [entry]
        (entry.unsent.refusal, entry.retried, entry.device, entry.uploadedOn) = (nil, nextKey(), "", nil)
        save(entry)
        pump()
        return true
    }

    func markFolded(_ entry: Entry) {
        entry.isFolded = true
        if entry.sent == nil { save(entry) }
    }

    /// Call it only while the store has the same entries.
    func deleteUnusedCopies() { uploads.keepOnly(entries.flatMap(\.copies)) }

    func abandon(_ error: ParleyError) {
        for entry in entries { entry.outcome?.fail(error) }
    }

    func forget() { entries = [] }

    func receive(_ frame: ServerFrame) {
        if session.isReset(frame) { forgetSeqs(isNewAccount: frame.session != nil) }
        guard frame.session != nil else { return }
        for entry in entries where !entry.isCopying { entry.work?.cancel() }  // Its network may be gone.
        pump()
    }

    /// The cache may have keys of an earlier chat.
    private func nextKey() -> Int {
        lastKey = max(lastKey + 1, session.now())
        return lastKey
    }

    private func pump() {
        guard let connection = session.online, let device = session.me.devices.first else { return }
        notBefore = notBefore.filter { $0.value > steadyTime() }
        var blocked = asking.union(notBefore.keys)
        var counters: [String: Int] = [:]
        for entry in entries where !entry.isRefused && !blocked.contains(entry.conversation) {
            let id = entry.conversation
            if askedOn[id] !== connection && sealed.needsAsking(id) && entry.isPlain {
                asking.insert(id)
                blocked.insert(id)
                tasks.spawn { try await self.ask(connection, id) }
                continue
            }
            // A later entry must not overtake a file that has to be uploaded again.
            if !entry.copies.isEmpty { blocked.insert(id) }
            if entry.vote != nil {  // It has no counter, so it goes alone.
                blocked.insert(id)
                if counters[id] != nil { continue }
            }
            if entry.work != nil { continue }
            if !inFlight.contains(entry.key) {
                if !entry.copies.isEmpty && entry.uploadedOn !== connection && !isBarred(entry) {
                    beginUpload(connection, entry)
                    continue
                }
                if inFlight.count >= Limits.maxInFlight { return }
                inFlight.insert(entry.key)
                if ["", device].contains(entry.device) && !isBarred(entry) { stamp(entry, device) }
                let previous = counters[id] ?? 0
                tasks.spawn { try await self.attempt(connection, entry, device, previous) }
            }
            // The outcome of such an entry decides what the next one follows.
            if entry.device != device || isBarred(entry) { blocked.insert(id) }
            counters[id] = entry.counter
        }
    }

    private func isBarred(_ entry: Entry) -> Bool { sealed.contains(entry.conversation) && entry.isPlain }

    private func ask(_ connection: Connection, _ conversation: String) async throws {
        do {
            try await sealed.check(connection, conversation)
            askedOn[conversation] = connection
        } catch let error as ParleyError {
            try await delay(max(error.retryAfterMs, Limits.shortestWait))
        }
        asking.remove(conversation)
        pump()
    }

    private func copy(_ entry: Entry, _ files: [OutgoingFile]) async throws {
        var failure: ParleyError?
        let work = tasks.spawn {
            do {
                for (i, file) in files.enumerated() {
                    entry.attachments[i] = try await self.uploads.copy(file, to: entry.copies[i])
                }
            } catch let error as ParleyError {
                failure = error
            }
        }
        (entry.isCopying, entry.work) = (true, work)
        session.changed.fire()
        await work.value
        (entry.isCopying, entry.work) = (false, nil)
        guard failure != nil || tasks.error != nil || entry.isRemoved else { return }
        uploads.delete(entry.copies)
        cancel(entry.key)
        if let error = tasks.error ?? failure { throw error }
    }

    private func beginUpload(_ connection: Connection, _ entry: Entry) {
        entry.work = tasks.spawn {
            try await self.upload(connection, entry)
        } finally: {
            entry.work = nil
            self.pump()
        }
    }

    private func upload(_ connection: Connection, _ entry: Entry) async throws {
        let files = Array(zip(entry.attachments, entry.copies))
        let total = Double(max(1, files.reduce(0) { $0 + $1.0.size }))
        var done = 0
        do {
            for (file, copy) in files {
                try await uploads.upload(copy, file) { held in
                    if isBarred(entry) { throw ParleyError.sealedOnly }
                    entry.progress = Double(done + held) / total
                    session.changed.fire()
                }
                done += file.size
            }
            entry.progress = 1
        } catch let error as ParleyError where error.isTransient {
            entry.failures += 1
            return try await session.backOff(entry.failures, retryAfterMs: error.retryAfterMs)
        } catch let error as ParleyError {
            if entry.device.isEmpty { return refuse(entry, error) }  // Otherwise the message may have arrived.
        }
        entry.uploadedOn = connection
    }

    private func stamp(_ entry: Entry, _ device: String) {
        entry.tried = session.now()
        if entry.device.isEmpty {
            entry.device = device
            entry.counter = max(session.me.counter + 1, entry.tried)
            session.me.counter = entry.counter
            session.save()
        }
        save(entry)
    }

    private func attempt(_ connection: Connection, _ entry: Entry, _ device: String, _ previous: Int) async throws {
        try await rows.commit()
        let id = entry.conversation
        var pause = 0
        do {
            if let answer = try await deliver(connection, entry, device, previous) {
                remove(entry)
                entry.outcome?.succeed(answer)
            }
        } catch let error as ParleyError where error.isTransient {
            pause = max(error.retryAfterMs, Limits.shortestWait)
            notBefore[id] = max(notBefore[id] ?? 0, steadyTime() + pause)
        } catch let error as ParleyError {
            refuse(entry, error)
        }
        inFlight.remove(entry.key)
        if !entries.contains(where: { $0.conversation == id && !$0.isRefused }) { askedOn[id] = nil }
        pump()
        if pause == 0 { return }
        try await delay(pause)
        pump()
    }

    private func deliver(_ connection: Connection, _ entry: Entry, _ device: String, _ previous: Int) async throws
        -> JSON?
    {
        if entry.device.isEmpty { throw ParleyError.sealedOnly }
        if let vote = entry.vote {  // It replaces the earlier vote, so repeating it is harmless.
            guard let tally = try await request(connection, entry, entry.unsent.fields).tally else { return nil }
            onVoted(entry.conversation, vote.seq, tally)
            return tally.json
        }
        let unseenFrom = session.isExact ? entry.unseenFrom : nil
        let fields = entry.unsent.fields.with([
            "counter": entry.counter, "previous": previous, "unseen_from": unseenFrom,
        ])
        let mayHaveArrived = entry.device != device || isBarred(entry)
        guard let sent = try await mayHaveArrived ? find(entry, device) : request(connection, entry, fields).sent
        else { return nil }
        entry.sent = sent
        onStored(entry, sent)
        return sent.json
    }

    private func request(_ connection: Connection, _ entry: Entry, _ fields: JSON) async throws -> ServerFrame {
        let plainFor = entry.isPlain ? entry.conversation : nil
        return try await sealed.send(connection, entry.unsent.request, fields, plainFor: plainFor)
    }

    /// Looks in history for an entry that left as another device, or before the sealing. If missing, it is new.
    private func find(_ entry: Entry, _ device: String) async throws -> Sent? {
        if entry.device != device { try await delay(Limits.lateArrival - (session.now() - entry.tried) / 1000) }
        var fields: JSON = ["since": entry.counter - Limits.clockSkew * 1000, "limit": Limits.page]
        while let page = try await session.history(entry.conversation, fields) {
            if let x = page.messages.first(where: { $0.clientId == entry.clientId }) {
                return Sent(json: ["conversation": x.conversation, "seq": x.seq, "time": x.time, "repeated": true])
            }
            guard page.more, let last = page.messages.last else { break }
            fields["from"] = .int(last.seq + 1)
        }
        (entry.device, entry.isFolded) = ("", false)
        return nil
    }

    /// It covers refused entries too, because of `retry`. A new account's rooms may have other members.
    private func forgetSeqs(isNewAccount: Bool) {
        let text = "the node or the account was replaced, so seqs and members may differ"
        let error = ParleyError(.refused, .restored, text)
        for entry in entries {
            entry.unseenFrom = 1
            if isNewAccount || entry.namesSeq { refuse(entry, error) } else { save(entry) }
        }
    }

    private func refuse(_ entry: Entry, _ error: ParleyError) {
        if entry.unsent.refusal?.code == .restored { return }
        entry.outcome?.fail(error)
        if error.code == .unchanged {
            onUnchanged(entry)
            remove(entry)
        }
        entry.isFolded = false
        entry.unsent.refusal = Refusal(json: ["code": error.code, "text": error.text, "retryable": error.isRetryable])
        dropSuperseded(like: entry)
        save(entry)
    }

    /// A retry of a refused revision or vote would undo a newer one.
    private func dropSuperseded(like entry: Entry) {
        guard let subject = entry.subject else { return }
        let same = entries(of: entry.conversation).filter { $0.subject == subject }.sorted { $0.key < $1.key }
        for older in same.dropLast() where older.isRefused && older.unsent.refusal?.code != .restored { remove(older) }
    }

    private func save(_ entry: Entry) {
        if !entry.isRemoved { rows.put(entry.row, entry) }
        session.changed.fire()
    }

    private func remove(_ entry: Entry) {
        entry.isRemoved = true
        entries.removeAll { $0 === entry }
        rows.delete(entry.row)
        session.changed.fire()
        if entry.copies.isEmpty { return }
        tasks.spawn {
            try await self.rows.commit()
            self.uploads.delete(entry.copies)
        }
    }
}
