// A valid request for each row of matrix.txt. A row without a sample has no fields.

import { createHash, randomBytes } from "node:crypto";

import { userId } from "../../../web/client/src/wire/ids.js";
import type { Caller } from "./callers.js";
import type { Fields, Outcome } from "./outcome.js";
import type { Scene } from "./scene.js";
import { loginFields, type SocketClient } from "./socket_client.js";
import { inSeconds, password, unique } from "./values.js";

interface Sample extends Fields {
  /** The fields in which the route differs from the request. */
  http?: Fields;
  /** If nobody may send the request: the fields with which a backend may. */
  twin?: Fields;
  /** Finds a refusal that the answer does not report as an error. */
  refine?: (outcome: Outcome) => Outcome | Promise<Outcome>;
}

/** Returns nothing if the scene cannot have such a request. */
type Make = (s: Scene, caller: Caller) => Sample | undefined | Promise<Sample | undefined>;

const text = "hello";
const data = { a: 1 };
const time = "2024-03-01T09:00:00Z";
const poll = { text, poll: { options: ["yes", "no"] } };
const publicKey = randomBytes(32).toString("base64");
const deviceKeys = { identity: publicKey, key: publicKey, package: publicKey };

const fixed = (fields: Sample): Make => () => fields;
const plus = (make: Make, more: Make): Make => async (s, x) => ({ ...await make(s, x), ...await more(s, x) });
const naming = (make: Make) => (fields: Sample = {}) => plus(make, fixed(fields));

const room = naming(async s => ({ room: (await s.shared()).room }));
const conversation = naming(async s => ({ conversation: (await s.shared()).room }));
const toRoom = naming(async s => ({ to: (await s.shared()).room }));
const message = naming(s => s.shared().then(x => ({ conversation: x.room, seq: x.seq })));
const sharedPoll = naming(s => s.shared().then(x => ({ conversation: x.room, seq: x.poll })));
const newRoom = naming(s => s.newRoom(room => ({ room })));
const newConversation: Make = s => s.newRoom(conversation => ({ conversation }));
const peer = naming(async s => ({ name: (await s.peer()).name }));
const peers = naming(async s => ({ names: [(await s.peer()).name] }));
const newUser = naming(async s => ({ name: (await s.newUser()).name }));
const newId = naming(() => [unique("new")].map(id => ({ id, http: { name: `id:${id}` } }))[0]);
const member = naming(s => s.newRoom(async room => ({ room, members: [(await s.peer()).name] })));
const creation = naming(() => ({ title: "new" }));

async function write(s: Scene, who: "author" | "peer" | "owner", to: string, content: Fields = { text }) {
  const client = await (who === "author" ? s.author() : s.as(await s[who]()));
  return (await client.must<{ seq: number }>("send", { to, ...content })).seq;
}

const revision = (who: "author" | "peer" | "owner", fields: Fields): Make => s =>
  s.newRoom(async conversation => ({ conversation, target: await write(s, who, conversation), ...fields }));

const endPoll = (who: "author" | "peer"): Make => s =>
  s.newRoom(async conversation => ({ conversation, seq: await write(s, who, conversation, poll) }));

const pin = (pinned: boolean): Make => s => s.newRoom(async room => {
  const seq = await write(s, "owner", room);
  if (!pinned)
    await s.manage("pin", { room, seq, pinned: true });
  return { room, seq, pinned };
});

const growing: Make = s => s.newRoom(async conversation => {
  const [writer, counter] = [await s.peer(), unique()];
  await (await s.as(writer)).must("grow", { to: conversation, counter, text, stoppable: true });
  return { conversation, sender_id: userId(writer.name), counter };
});

const applicant = (change: string): Make => s => s.newRoom(async room => {
  const user = await s.newUser();
  await (await s.as(user)).must("join", { room });
  return { room, members: [user.name], change };
}, { access: "by_request" });

const managedRoom = async (s: Scene, settings: Fields = {}) =>
  (await s.manage<{ room: string }>("create_room", { title: "hall", managed: true, ...settings })).room;

/** Returns `key:KEY` of a managed room that the owner is in, and the caller as its role says. */
async function keyedRoom(s: Scene, settings: Fields = {}): Promise<string> {
  const users = [s.owner(), ...s.hasJoined ? [s.user()] : []];
  const [key, members] = [unique("order"), (await Promise.all(users)).map(x => x.name)];
  const room = await managedRoom(s, { key, members, ...settings });
  if (s.role === "former")
    await (await s.author()).must("leave", { room });
  return `key:${key}`;
}

const converted = (fields: Fields): Make => s => s.newRoom(async room => {
  await s.manage("change_room", { room, managed: true });
  return { room, ...fields };
});

const link = (logIn: (s: Scene) => Promise<SocketClient>): Make => async s => {
  const [maker, code] = [await logIn(s), randomBytes(16).toString("hex")];
  const { room } = await maker.must<Fields>("create_room", { title: "closed" });
  await maker.must("links", { room, change: "make", code });
  return { room, code };
};

/** A watchable room in which the caller is no member. A viewer token names only the scene's own rooms. */
const channelOfOthers: Make = async s => s.role === "viewer" ? { conversation: await s.channel() }
  : { conversation: await managedRoom(s, { type: "stream", access: "open", history: "shared" }) };

/** Users are refused before the account matters. In a tenant no account has a password. */
const selfRegistered = naming(async s => {
  const twin = { name: (await s.newUser()).name };
  return { name: s.tenant ? twin.name : (await s.newUser({}, true)).name, twin };
});
const unlessBackendInTenant = (make: Make): Make => (s, x) => s.tenant && s.role === "backend" ? undefined : make(s, x);

/** The adoption has had an effect if the backend can then issue a token. */
const adoption: Make = async (s, x) => {
  const { name } = (await selfRegistered()(s, x))!;
  const refine = async (outcome: Outcome) => outcome.code === "ok" && x.role === "backend" && !s.tenant
    ? (await s.backend()).ask("issue_token", { name }) : outcome;
  return x.column.endsWith("F") ? newId({ adopt: true })(s, x) : { name, adopt: true, refine };
};

const reported = naming(s => s.newRoom(async conversation => {
  const seq = await write(s, "peer", conversation);
  await s.asOwner("report", { conversation, seqs: [seq], reason: "spam" });
  return { conversation, seq };
}));

/** The backend's own account is the owner. */
async function backendRoom(s: Scene): Promise<string> {
  const creator = await (s.role === "bound" ? s.author() : s.backend());
  return (await creator.must<{ room: string }>("create_room", { title: "desk" })).room;
}

const directChat = async (s: Scene) =>
  (await s.asOwner<{ conversation: string }>("send", { to: `@${(await s.peer()).name}`, text })).conversation;

const upload: Make = () => {
  const bytes = unique("file ");
  const sha256 = createHash("sha256").update(bytes).digest("hex");
  return { sha256, size: bytes.length, data: Buffer.from(bytes).toString("hex"), http: { bytes } };
};

const batch = naming(() =>
  ({ key: unique("old"), fingerprint: "1", start: 2, head: { time, title: "old" }, last: true }));
const inTenant = (make: Make): Make => (s, x) => s.tenant ? make(s, x) : undefined;
const registration: Make = s => s.deployment.hasJwt ? undefined : { name: unique("cleo"), password };
const login: Make = async s => loginFields(await s.newDevice(await s.peer()));

/** A deployment has only 16 feeds, so callers to whom the tenant makes no difference share one. */
const feed = (s: Scene, { column }: Caller) => s.deployment.feed(column.startsWith("bnd") ? s.tenant : "");

const newTenant: Make = async s => {
  const tenant = unique("west");
  await s.manage("put_tenant", { tenant });
  return { tenant };
};

/** Outside of tenants a service must name the directory. */
const ownDirectory: Make = s => !s.tenant && s.role === "backend" ? { directory: "staff" } : {};
const directorySearch = plus(ownDirectory, fixed({ prefix: "ada" }));

const service = naming(async s => ({ name: "idle", twin: { name: (await s.newUser()).name } }));

const existing = (request: string, field: string): Make => async s => {
  const fields = { [field]: unique("spare") };
  await s.manage(request, fields);
  return fields;
};

/** The backend has sent this request with the same fields before. */
const following = (request: string, make: Make): Make => async (s, x) => {
  const fields = (await make(s, x))!;
  await s.manage(request, fields);
  return fields;
};

/** The route answers 200, with a bare error code for each recipient. */
function firstResult(outcome: Outcome): Outcome {
  const code = (outcome.body as { results: { code?: string }[] } | undefined)?.results[0]!.code;
  return code ? { code, text: "in the recipient's result" } : outcome;
}

/** A cursor that is not accepted is an error on a socket, and a conflict in the answer over HTTP. */
const unknownCursor = (outcome: Outcome): Outcome => outcome.code === "unknown_conversation"
  || (outcome.body as { conflicts?: string[] } | undefined)?.conflicts?.length ? { code: "no_effect" } : outcome;

/** One sample for each field, named "REQUEST FIELD". */
const eachField = (request: string, make: (fields: Fields) => Make, fields: Fields) =>
  Object.fromEntries(Object.entries(fields).map(([name, value]) => [`${request} ${name}`, make({ [name]: value })]));

/** These change the caller's login or account, so each gets a scene of its own. */
export const isolated = /^(login|quiet_login|ticket_login|act_for|logout|revoke|change_password|close_account own)/;

/** These hash passwords, which is slow. Their twins are the cells of the same row that succeed. */
export const hashing = /^\(?(register|change_password)/;

export const samples: Record<string, Make> = {
  "register": registration,
  "(register)": registration,
  "login": login,
  "(login)": fixed({ name: "sam", password, device: "script" }),
  "quiet_login": login,
  "ticket_login": async s => ({ url: await s.fileUrl() }),
  "prove": peer({ token_name: "1", challenge: "00".repeat(32) }),
  "act_for": peer(),
  "change_password": (s, { column }) => s.hasPassword || !["own", "conf", "act"].includes(column)
    ? { old: password, new: "battery staple" } : undefined,
  "revoke others": fixed({ others: true }),
  "revoke devices": fixed({ devices: ["0000000000000001"], http: { device: "0000000000000001" } }),

  "set_profile": fixed({ display_name: "Ada" }),
  "set_presence": fixed({ visibility: "everyone" }),
  "set_privacy": fixed({ mention: "everybody" }),
  "set_push token": () => ({ app: "ios", token: randomBytes(32).toString("hex") }),
  "set_keys": fixed(deviceKeys),
  "vault": fixed({ slot: "marks" }),
  "conversations previews": fixed({ previews: true }),
  "conversations compact": fixed({ compact: true }),
  "conversations changed_since": async s => {
    const user = await (s.role === "owner" ? s.owner() : s.user());
    const { cursor } = await (await s.as(user)).must<Fields>("conversations", { with_cursor: true });
    return { changed_since: cursor };
  },
  "search_all": fixed({ text }),
  "put_file": upload,
  "(upload by POST)": upload,
  "(upload by PUT)": upload,

  "profile name": peer(),
  "(profile by id:)": async s => ({ name: `id:${(await s.peer()).id}` }),
  "get_avatar": async s => {
    const { sha256 } = await s.picture();
    await s.asOwner("set_profile", { avatar: `file:${sha256}` });
    return { name: (await s.owner()).name, sha256 };
  },
  "people": peers(),
  "ask_presence": peers(),
  "keys": peers(),
  "online_times name": peer(),
  "find_people": directorySearch,
  "find_people directory": fixed({ prefix: "ada", directory: "board" }),
  "find_rooms": directorySearch,
  "find_rooms directory": fixed({ prefix: "hall", directory: "board" }),
  "change_contact request": newUser({ change: "request" }),
  "change_contact block": newUser({ change: "block" }),
  "report user": async s => ({ user: (await s.peer()).name, reason: "spam" }),
  "send first to a user": async s => ({ to: `@${(await s.newUser()).name}`, text }),
  "send first to a guest": async s => ({ to: `@${(await s.newUser({ confined: true })).name}`, text }),
  "schedule first to a user": async s => ({ to: `@${(await s.newUser()).name}`, text, at: inSeconds(86_400) }),
  "(send to several)": async s => ({ to: [`@${(await s.newUser()).name}`], text, refine: firstResult }),

  "send": toRoom({ text }),
  "send push": toRoom({ text, push: { title: "news" } }),
  "send mention_all": s => s.newRoom(to => ({ to, text, mention_all: true })),
  "send in a direct chat": async s => ({ to: await directChat(s), text }),
  "send in a key's room": async s => ({ to: await backendRoom(s), text }),
  "grow": plus(toRoom({ step: "end", text, http: { bytes: text } }), () => ({ counter: unique("900000") })),
  "growing": growing,
  "stop_growing": growing,
  "revise edit own": revision("author", { change: "edit", text: "edited" }),
  "revise edit the owner's": revision("owner", { change: "edit", text: "edited" }),
  "revise recall own": revision("author", { change: "recall" }),
  "revise recall a member's": revision("peer", { change: "recall" }),
  "revise react": s => s.shared().then(x => ({ conversation: x.room, target: x.seq, change: "react", reaction: "y" })),
  "revise unreact": s => s.newRoom(async conversation => {
    const fields = { conversation, target: await write(s, "peer", conversation), reaction: "y" };
    for (const client of new Set([await s.author(), await s.as(await s.owner())]))
      await client.must("revise", { ...fields, change: "react" });
    return { ...fields, change: "unreact" };
  }),
  "typing": conversation(),
  "signal": conversation({ kind: "thinking" }),
  "vote": sharedPoll({ options: [0] }),
  "end_poll own": endPoll("author"),
  "end_poll a member's": endPoll("peer"),
  "annotate": message({ annotation: "label", data }),
  "annotate remove": message({ annotation: "label" }),
  "annotate remove preview": message({ annotation: "preview" }),
  "schedule": toRoom({ text, at: inSeconds(86_400) }),
  "unschedule": s => s.newRoom(async to => {
    const { scheduled } = await (await s.author()).must<Fields>("schedule", { to, text, at: inSeconds(86_400) });
    return { conversation: to, scheduled };
  }),
  "list_scheduled": conversation(),
  "remind": message({ seconds: 86_400 }),
  "remind cancel": message({ seconds: 0 }),
  "commit": s => s.newRoom(async to => {
    const { head } = await s.manage<Fields>("history", { conversation: to, limit: 1 });
    return { to, base: 0, head: Number(head) + Number(s.role === "former") };
  }),

  "history": conversation(),
  "history folded": conversation({ folded: true }),
  "history pinned": conversation({ pinned: true }),
  "history of a direct chat": async s => ({ conversation: await directChat(s) }),
  "history of a key's room": async s => ({ conversation: await backendRoom(s) }),
  "search": conversation({ text }),
  "files": conversation(),
  "versions": message(),
  "reactions": message(),
  "reactions votes": sharedPoll({ votes: true }),
  "get_file": message(),
  "get_file another": s => s.newRoom(async conversation =>
    ({ conversation, seq: await write(s, "owner", conversation, { file: await s.picture() }) })),
  "keep_file": message(),
  "readers": message(),
  "read": message(),
  "threads": conversation(),
  "change_thread": s => s.shared().then(x => ({ conversation: x.room, root: x.seq, following: true })),
  "change_conversation": conversation({ pinned: true }),
  "hide": s => s.newRoom(async conversation => {
    const seq = await write(s, "peer", conversation);
    return { conversation, seqs: [seq], http: { seq, for: "me" } };
  }),
  "report message": s => s.newRoom(async conversation =>
    ({ conversation, seqs: [await write(s, "peer", conversation)], reason: "spam" })),
  "key_log": conversation(),

  "create_room": creation(),
  ...eachField("create_room", creation,
    { managed: true, data, tags: ["a"], directory: "staff", unless_blocked: true, type: "class" }),
  "create_room sealable": creation({ managed: true, sealable: true }),
  "create_room history all": creation({ history: "all" }),
  "create_room key": () => [unique("order")].map(key => ({ title: "new", key, http: { room: `key:${key}` } }))[0],
  "(create or update a room)": () => ({ room: `key:${unique("order")}`, title: "new", slow: 10 }),
  "(update a room)": newRoom({ title: "renamed" }),
  "join": async s => ({ room: await managedRoom(s, { access: "open" }) }),
  "enter": link(async s => s.as(await s.peer())),
  "enter by a user's link": link(async s => (await s.socket()).logIn(await s.newDevice(await s.newUser()))),
  "leave": async s => ["backend", "bound"].includes(s.role) ? { room: await backendRoom(s) }
    : s.newRoom(room => ({ room })),
  "get_room": room(),
  "members": room(),
  "members banned": room({ which: "banned" }),
  "room_log": room(),
  "invite": plus(room(), async s => ({ members: [(await s.newUser()).name] })),
  "links list": room(),
  "links make": room({ change: "make" }),
  "links revoke the owner's": s => s.newRoom(async room => {
    const { links } = await s.asOwner<{ links: Fields[] }>("links", { room, change: "make" });
    const remains = async () => (await s.asOwner<{ links: Fields[] }>("links", { room })).links.length;
    const refine = async (x: Outcome) => x.code === "ok" && await remains() ? { code: "no_effect" } : x;
    return { room, change: "revoke", link: links[0]!.link, refine };
  }),
  "kick": member(),
  "expel": member({ wipe: 600 }),
  "change_members ban": member({ change: "ban" }),
  "change_members unban": s => s.newRoom(async room => {
    const members = [(await s.peer()).name];
    await s.asOwner("expel", { room, members });
    return { room, members, change: "unban" };
  }),
  "change_members approve": applicant("approve"),
  "change_members refuse": applicant("refuse"),
  ...eachField("change_members", member, { muted_until: inSeconds(86_400), role: "admin", data }),
  "change_members app_role": s => s.newRoom(async room => {
    await s.manage("change_room", { room, type: "class" });
    return { room, members: [(await s.peer()).name], app_role: "teacher" };
  }),
  "pin": pin(true),
  "pin remove": pin(false),
  "set_disappearing": s => s.newRoom(to => ({ to, seconds: 86_400 })),
  ...eachField("change_room", room, {
    title: "renamed", announcement: text, picture: "iVBORw0KGgoAAAAA", keep: { seconds: 8_640_000 },
    members_mention_all: true, data, tags: ["a"], directory: "staff",
  }),
  ...eachField("change_room", newRoom, {
    quiet: true, slow: 10, newcomers: 10, inviters: "admin", access: "open", history: "shared", dissolve: true,
    managed: true, type: "class",
  }),
  "change_room history all": newRoom({ history: "all" }),
  "change_room owner": plus(room(), async s => ({ owner: (await s.peer()).name })),
  "change_room sealable": converted({ sealable: true }),
  "set_roster": converted({ title: "class", members: [] }),
  "(exact members)": converted({ members: [], exact_members: true }),
  "add_outsiders": inTenant(newRoom({ outsiders: ["sam"] })),

  "watch": conversation(),
  "watch a channel": async s => ({ conversation: await s.channel() }),
  "watch a channel of others": channelOfOthers,
  "history of a channel of others": channelOfOthers,
  "unwatch": conversation(),
  "history of a channel": async s => ({ conversation: await s.channel() }),
  "send in a channel": async s => ({ to: await s.channel(), text }),
  "members prefix": room({ prefix: "ad" }),
  "browse_rooms": ownDirectory,
  "browse_rooms directory": fixed({ directory: "board" }),
  "issue_viewer_token": async s => ({ rooms: [await s.channel()] }),
  "put_user moderator": newId({ moderator: true, changes: { moderator: true } }),
  "clear_live": s => s.newRoom(async room => ({ room, members: [(await s.peer()).name] }), { live: true }),

  "resolve key": async s => ({ text: await keyedRoom(s) }),
  "resolve key of a listed room": async s => ({ text: await keyedRoom(s, { access: "open", directory: "staff" }) }),
  "(room by key:)": async s => ({ room: await keyedRoom(s) }),

  "resolve": fixed({ text: "id:1" }),
  "put_user": newId(),
  "put_user locked_until": newId({ locked_until: inSeconds(86_400) }),
  "import_account": newId(),
  "issue_token": newId(),
  "close_account name": newUser(),
  "blocks": peer(),
  "broadcast": fixed({ text }),
  "confirm_notices": async s =>
    ({ notices: [{ time: 1, user_id: userId("sam"), conversation: (await s.shared()).room, seq: 1 }] }),
  "query_rooms": fixed({ tags: ["a"] }),
  "delivery": plus(message(), peer()),
  "export_user": peer(),
  "(export a file)": async s => ({ name: (await s.owner()).name, sha256: (await s.picture()).sha256 }),
  "erase_user": newUser(),
  "get_erasure": following("erase_user", newUser()),
  "get_user_deletion": following("close_account", newUser()),
  "deactivate_user": newUser(),
  "reactivate_user": following("deactivate_user", newUser()),
  "delete_conversation": newConversation,
  "erase_conversation": newConversation,
  "get_conversation_deletion": following("delete_conversation", newConversation),
  "export_page": conversation(),
  "import_batch": batch(),
  "import_batch outsiders": inTenant(batch({ outsiders: ["sam"], members: [{ user: "sam" }] })),
  "pull": async (s, x) => ({ feed: (await feed(s, x)).feed }),
  "pull for all tenants": async s => ({ feed: (await s.deployment.feed("")).feed }),
  "settle": (s, x) => feed(s, x).then(lease =>
    ({ ...lease, keep: 600, http: { keep: [lease.cursor], lease: 600 }, refine: unknownCursor })),
  "words": inTenant(fixed({ action: "refuse" })),
  "put_words": inTenant(fixed({ action: "refuse", lines: "casino", http: { bytes: "casino" } })),
  "put_words type": fixed({ action: "refuse", type: "class", lines: "casino", http: { bytes: "casino" } }),
  "get_case": reported(),
  "decide_case": reported({ decision: "dismissed" }),
  "delete_case": reported(),

  "issue_token self-registered": unlessBackendInTenant(selfRegistered()),
  "import_account self-registered": unlessBackendInTenant(selfRegistered()),
  "put_user self-registered": unlessBackendInTenant(selfRegistered({ locked: true, changes: { locked: true } })),
  "put_user adopt": adoption,

  "act_for a service": service(),
  "issue_token for a service": service(),
  "put_user for a service": service({ locked: true, changes: { locked: true } }),
  "close_account of a service": service(),
  "deactivate_user for a service": service(),

  "put_tenant": () => ({ tenant: unique("west") }),
  "get_tenant": inTenant(s => s.owner().then(() => ({ tenant: s.tenant }))),
  "usage": newTenant,
  "put_quotas": plus(newTenant, fixed({ max_users: 5 })),
  "delete_tenant": newTenant,
  "erase_tenant": newTenant,
  "get_tenant_deletion": following("delete_tenant", newTenant),
  "schedule_tenant_deletion": plus(newTenant, fixed({ after_days: 30 })),
  "cancel_tenant_deletion": newTenant,
  "audit_records": fixed({}),
  "audit_records tenant": inTenant(s => s.owner().then(() => ({ tenant: s.tenant }))),
  "put_room_type": fixed({ type: "spare" }),
  "delete_room_type": existing("put_room_type", "type"),
  "put_profile": fixed({ profile: "spare" }),
  "delete_profile": existing("put_profile", "profile"),
  // All scenes share the app's settings and lists, so these put the defaults.
  "put_settings": fixed({ registration: "local", presence: "contacts" }),
  "app_words": fixed({ action: "refuse" }),
  "put_app_words": fixed({ action: "refuse", lines: "", http: { bytes: "\n" } }),
};
