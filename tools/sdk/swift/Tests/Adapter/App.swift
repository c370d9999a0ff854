import Foundation
import ParleyChat

/// Uses one chat as an app does. Its answers come from the streams that a screen would show.
@ChatActor
final class App {
    let chat: Chat
    private var tasks: [Task<Void, any Error>] = []
    private var windows: [String: ChatWindow] = [:]
    private var followed: Set<String> = []
    private var latest: [String: any Sendable] = [:]
    private var watches: [String: (task: Task<Void, Never>, state: WatchState)] = [:]
    private var pieces: AsyncStream<String>.Continuation?
    private var isStalled = false

    init(_ chat: Chat) {
        self.chat = chat
        follow(chat.states) { if let line = $0.line { write(["state": line]) } }
        tasks.append(Task { try await chat.forEachRecord { try await self.handle($0) } })
    }

    func close() async {
        await chat.close()
        for task in tasks { task.cancel() }
        for task in tasks { _ = await task.result }
    }

    func carryOut(_ name: String, _ x: JSON, _ onQueued: @ChatActor () -> Void) async throws -> JSON {
        let (to, seq) = (x.text("to"), x.number("seq") ?? 0)
        var content = SendMessageBody()
        for name in ["text", "thread", "mentions", "reply_to", "poll"] { content.json[name] = x[name] }
        let key = "\(name) \(chat.idOf(to))"
        func queued<T>(_ outcome: Outcome<T>) async throws -> T {
            onQueued()
            return try await outcome.value
        }
        switch name {
        case "send": return try await queued(chat.enqueue(content, to: to)).json
        case "send_file":
            let file = OutgoingFile(URL(fileURLWithPath: x.text("path")))
            return try await queued(chat.enqueue(content, files: [file], to: to)).json
        case "edit": return try await queued(chat.enqueueEdit(seq, in: to, to: content)).json
        case "react":
            return try await queued(chat.enqueueReaction(x.text("reaction"), to: seq, in: to, on: x["on"] != false))
                .json
        case "recall": return try await queued(chat.enqueueRecall(seq, in: to)).json
        case "vote": return try await queued(chat.enqueueVote([Int](json: x["options"]), on: seq, in: to)).json
        case "retry": for entry in await refused(to) { try await chat.retry(entry.key) }
        case "outbox": return ["waiting": await unsent().filter { $0.refusal == nil }.count]
        case "close_window": windows.removeValue(forKey: windowKey(x))?.close()
        case "read": try await queued(chat.markRead(seq, in: to))
        case "cancel":
            let row = try window(x).state.rows.first { $0.id == x.text("key") }
            return ["cancelled": try await chat.cancel(row?.unsent?.key ?? 0)]
        case "refused":
            return ["messages": await refused(to).map { ["text": $0.text, "code": $0.refusal?.code] as JSON }]
        case "discard": for entry in await refused(to) { chat.discard(entry.key) }
        case "request":
            let frame = try await chat.request(x.text("name"), x["fields"])
            return [String: JSON](json: frame.json).first { $0.key != "id" }?.value ?? [:]
        case "view":
            let rows = try await present(key, chat.window(to).states).rows
            return ["messages": rows.filter { $0.unsent == nil }.map { $0.line([:]) }]
        case "list": return try await list(ListFilter(line: x["filter"])).line
        case "can": return ["can": try await present(key, chat.can(in: to.isEmpty ? nil : to))]
        case "growing": return ["texts": try await present(key, chat.growing(in: to)).map(\.text)]
        case "window": return try window(x).state.line(watches[to]?.state.watching)
        case "media":
            guard let source = try await source(x) else { break }
            return ["base64": try await chat.media(source, thumbnail: x["thumbnail"] == true)?.base64EncodedString()]
        case "presence":
            let names = [String](json: x["names"])
            chat.watch(names)
            let all = try await present(key, chat.presence)
            return ["states": Dictionary(names.map { ($0, all[$0]?.state ?? .offline) }) { first, _ in first }]
        case "watch": try await watch(to)
        case "unwatch": watches.removeValue(forKey: to)?.task.cancel()
        case "find_members":
            let people = try await chat.findMembers(x.text("prefix"), in: to).people ?? []
            return ["names": people.map(\.displayName).sorted()]
        case "move" where x["where"] == "older": try await window(x).older()
        case "move" where x["where"] == "newer": try await window(x).newer()
        case "move": try await window(x).jump(to: x["where"] == "end" ? nil : x.number("where"))
        case "grow": return try await chat.grow(AsyncStream { pieces = $0 }, to: to).json
        case "piece": if let text = content.text { pieces?.yield(text) } else { pieces?.finish() }
        case "background": chat.setBackground(x["on"] == true)
        case "stall": isStalled = x["on"] == true
        case "network": chat.networkChanged()
        case "push_token": chat.setPushToken(SetPushRequest(app: x.text("app"), token: x.text("token")))
        case "notification":
            let userInfo = try JSONSerialization.jsonObject(with: JSONEncoder().encode(x["payload"]))
            let place = chat.placeOf(userInfo as? [String: Any] ?? [:])
            return ["conversation": place?.conversation, "seq": place?.seq]
        default: throw ParleyError(.refused, .unsupported, "the adapter has no command \(name)")
        }
        return [:]
    }

    private func handle(_ record: Message) async throws {
        while isStalled { try await Task.sleep(for: .milliseconds(5)) }
        if let message = record.content { write(["message": message]) }
    }

    private func follow<T: Sendable>(_ stream: AsyncStream<T>, take: @escaping @ChatActor (T) -> Void) {
        tasks.append(Task(priority: .userInitiated) { for await value in stream { take(value) } })
    }

    private func wait<T>(for value: () -> T?) async throws -> T {
        while true {
            if let found = value() { return found }
            if chat.state == .closed { throw ParleyError(.closed, .closed, "the chat is closed") }
            try await Task.sleep(for: .milliseconds(1))
        }
    }

    private func present<T: Sendable>(_ key: String, _ stream: @autoclosure () throws -> AsyncStream<T>) async throws
        -> T
    {
        if followed.insert(key).inserted { follow(try stream()) { self.latest[key] = $0 } }
        return try await wait { latest[key] as? T }
    }

    private func list(_ filter: ListFilter) async throws -> ListState {
        try await present("list \(filter)", chat.liveList(filter))
    }

    private func source(_ x: JSON) async throws -> (any MediaSource)? {
        guard let seq = x.number("seq") else {
            return try await list(ListFilter()).conversations.first { $0.id == chat.idOf(x.text("to")) }
        }
        let state = try window(x).state
        guard let message = state.rows.first(where: { $0.message.seq == seq })?.message else { return nil }
        if x["avatar"] == true { return state.people[message.sender] }
        return message.content?.files.dropFirst(x.number("index") ?? 0).first
    }

    private func watch(_ room: String) async throws {
        if watches[room] == nil {
            let states = try chat.watchRoom(room)
            watches[room] = (Task { for await state in states { watches[room]?.state = state } }, WatchState())
        }
        let state = try await wait { watches[room]?.state == WatchState() ? nil : watches[room]?.state }
        guard let error = state.error else { return }
        watches.removeValue(forKey: room)?.task.cancel()
        throw error
    }

    private func windowKey(_ x: JSON) -> String { "\(chat.idOf(x.text("to"))) \(x["thread"])" }

    private func window(_ x: JSON) throws -> ChatWindow {
        let (key, size) = (windowKey(x), x.number("size") ?? 20)
        if let window = windows[key] { return window }
        let window = try chat.window(x.text("to"), pageSize: size, thread: x.number("thread"), at: x.number("at"))
        windows[key] = window
        follow(window.states) { write(["window": $0.line(self.watches[x.text("to")]?.state.watching)]) }
        return window
    }

    private func unsent() async -> [Unsent] {
        for await all in chat.unsent { return all }
        return []
    }

    private func refused(_ to: String) async -> [Unsent] {
        await unsent().filter { $0.conversation == chat.idOf(to) && $0.refusal != nil }
    }
}
