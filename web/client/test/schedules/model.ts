// A model of a node, with only those requests and fields that the schedules use.

import { randomBytes } from "node:crypto";

import { ParleyError, type ErrorCode } from "../../src/wire/errors.js";
import { conversationId, userId } from "../../src/wire/ids.js";
import type { HistoryCopyInput, KeyLogEntry } from "../../src/wire/json.js";
import type { Requests, Revision, Said, SealedBody } from "../../src/wire/types.js";
import type { Login, Restored, Service } from "./service.js";

/** Small, so that devices have to turn pages. */
const pageSize = 3;
const entryLasts = 90 * 86_400e6;

interface Room {
  members: string[];
  /** Everybody who ever was a member. */
  listed: string[];
  /** In a direct chat: the user who blocks the other one. */
  blocker?: string;
  head: number;
  /** The seq of the last change of members. */
  changed: number;
  stale: boolean;
  keep: number;
  log: (Omit<KeyLogEntry, "copy"> & { copies: HistoryCopyInput[]; readers: string[] })[];
  records: { record: Said | Revision; readers: string[] }[];
  /** By device and counter. */
  seqs: Record<string, number>;
}

interface Caller {
  user: string;
  device: number;
}

function refuse(code: ErrorCode): never {
  throw new ParleyError(code, code, code === "stale_keys");
}

export class Model implements Service {
  #accounts = new Map<string, { identity: string; devices: Map<number, { key: string; package: string }> }>();
  #rooms = new Map<string, Room>();
  /** By conversation: its states before each commit since its members last changed. */
  #backups = new Map<string, Room[]>();
  #devices = 0;
  /** Microseconds. */
  #now = 0;

  login(user: string): Promise<Login> {
    const caller = { user, device: ++this.#devices };
    const handlers = this.#handlers as Record<string, (caller: Caller, fields: never) => object | void>;
    return Promise.resolve({
      request: (member, fields) =>
        new Promise(resolve => resolve(structuredClone(handlers[member]!(caller, fields as never) ?? {}))),
      revoke: () => Promise.resolve(void this.#accounts.get(user)?.devices.delete(caller.device)),
    });
  }

  pause(): Promise<void> {
    return Promise.resolve();
  }

  restore(conversation: string, choose: (count: number) => number): Restored {
    const backups = this.#backups.get(conversation) ?? [];
    const room = this.#room(conversation);
    const [backup = room] = backups.splice(choose(backups.length));
    this.#rooms.set(conversation, backup);
    return {
      epochs: room.log.map(x => x.epoch).filter(epoch => epoch > epochOf(backup)),
      bodies: room.records.filter(x => x.record.seq > backup.head).map(x => x.record.sealed!.body),
      revived: backup.records.filter(x => !room.records.some(y => y.record.seq === x.record.seq))
        .map(x => x.record.sealed!.body),
    };
  }

  age(now: number): number[] {
    this.#now = Math.max(this.#now, now * 1000);
    return [...this.#rooms].flatMap(([id, { log, records }]) => {
      const kept = log.findIndex(x => x.epoch > this.#now - entryLasts || x === log.at(-1)
        || records.some(y => y.record.sealed!.epoch === x.epoch));
      if (kept > 0)
        this.#backups.delete(id);
      return log.splice(0, kept).map(x => x.epoch);
    });
  }

  readonly #handlers = {
    set_keys: ({ user, device }: Caller, x: Requests["set_keys"]) => {
      const known = this.#accounts.get(user);
      if (known && known.identity !== x.identity && !x.replace)
        refuse("conflict");
      const account = known?.identity === x.identity ? known : { identity: x.identity, devices: new Map() };
      account.devices.set(device, x);
      this.#accounts.set(user, account);
    },

    keys: (_: Caller, { names, packages }: Requests["keys"]) => ({
      users: names.map(name => {
        const devices = [...this.#accounts.get(name)?.devices.values() ?? []];
        return {
          name, user_id: userId(name), identity: this.#accounts.get(name)?.identity ?? "",
          keys: devices.map(x => x.key), packages: packages ? devices.map(x => x.package) : [],
        };
      }),
    }),

    commit: ({ user }: Caller, request: Requests["commit"]) => {
      const { to, base = 0, head = 0, commit = "", welcome = "", copies = [] } = request;
      const id = conversationId(user, to);
      if (to.startsWith("@") && !this.#rooms.has(id))
        this.#rooms.set(id, newRoom([user, to.slice(1)]));
      const room = this.#asMember(user, id);
      if (base !== epochOf(room) || head < room.changed)
        refuse("stale_keys");
      if (base)
        this.#backups.set(id, [...this.#backups.get(id) ?? [], structuredClone(room)]);
      const entry = { epoch: ++this.#now, base, head: room.head, sender_id: userId(user), commit, welcome };
      room.log.push({ ...entry, copies, readers: [...room.members] });
      room.stale = false;
    },

    key_log: ({ user }: Caller, { conversation, after = 0, only_copies }: Requests["key_log"]) => {
      const room = this.#room(conversation);
      const later = room.log.filter(x => x.epoch > after && x.readers.includes(user));
      const entries = later.slice(0, pageSize).map(({ epoch, base, head, sender_id, commit, welcome, copies }) => ({
        epoch, base, head, sender_id, commit: only_copies ? "" : commit, welcome: only_copies ? "" : welcome,
        copy: copies.find(x => x.user_id === userId(user))?.copy ?? "",
      }));
      const isMember = room.members.includes(user);
      return {
        epoch: isMember ? epochOf(room) : entries.at(-1)?.epoch ?? 0, head: room.head, stale: room.stale,
        members: isMember ? room.members : [], entries, more: later.length > pageSize,
      };
    },

    send: (caller: Caller, { to, counter, sealed }: Requests["send"]) =>
      this.#append(caller, conversationId(caller.user, to), `${counter}`, sealed as SealedBody, { type: "message" }),

    revise: (caller: Caller, { conversation, counter, sealed, target }: Requests["revise"]) =>
      this.#append(caller, conversation, `${counter}`, sealed as SealedBody,
        { type: "revision", change: "edit", target }),

    history: ({ user }: Caller, { conversation, limit }: Requests["history"]) => {
      const records = this.#room(conversation).records.filter(x => x.readers.includes(user)).map(x => x.record);
      return {
        messages: records.slice(0, limit).map(x => {
          const edit = records.filter(y => y.type === "revision" && y.target === x.seq).at(-1);
          return edit ? { ...x, sealed: edit.sealed, edited: edit.seq } : x;
        }),
      };
    },

    conversations: ({ user }: Caller) => ({
      conversations: [...this.#rooms].filter(([, room]) => room.listed.includes(user))
        .map(([conversation, room]) => ({ conversation, sealed: !!epochOf(room), first_seq: 1 })),
    }),

    create_room: ({ user }: Caller, { members = [] }: Requests["create_room"]) => {
      const room = randomBytes(16).toString("hex");
      this.#rooms.set(room, newRoom([user, ...members]));
      return { room };
    },

    invite: (_: Caller, { room, members = [] }: Requests["invite"]) =>
      this.#setMembers(room, [...new Set([...this.#room(room).members, ...members])]),

    kick: (_: Caller, { room, members = [] }: Requests["kick"]) =>
      this.#setMembers(room, this.#room(room).members.filter(x => !members.includes(x))),

    change_room: (_: Caller, { room, keep }: Requests["change_room"]) => {
      this.#room(room).keep = keep!.messages!;
      this.#backups.delete(room);
    },

    change_contact: ({ user }: Caller, { name, change }: Requests["change_contact"]) => {
      const id = conversationId(user, `@${name}`);
      this.#room(id).blocker = change === "block" ? user : undefined;
      this.#backups.delete(id);
    },
  };

  #append({ user, device }: Caller, conversation: string, counter: string, sealed: SealedBody, kind: object): object {
    const room = this.#asMember(user, conversation);
    const name = `${device} ${counter}`;
    if (room.seqs[name])
      return { seq: room.seqs[name] };
    if (room.stale || sealed.epoch !== epochOf(room))
      refuse("stale_keys");
    const seq = room.seqs[name] = ++room.head;
    const record = { conversation, seq, sender: user, sender_id: userId(user), sealed, ...kind } as Said;
    const readers = room.members.filter(x => x !== room.blocker);
    room.records = [...room.records, { record, readers }].slice(-room.keep);
    return { seq };
  }

  #setMembers(id: string, members: string[]): void {
    const room = this.#room(id);
    Object.assign(room, { members, listed: [...room.listed, ...members], changed: ++room.head, stale: true });
    this.#backups.delete(id);
  }

  #room(id: string): Room {
    return this.#rooms.get(id) ?? refuse("unknown_conversation");
  }

  #asMember(user: string, id: string): Room {
    return this.#room(id).members.includes(user) ? this.#room(id) : refuse("not_member");
  }
}

const epochOf = (room: Room) => room.log.at(-1)?.epoch ?? 0;

const newRoom = (members: string[]): Room =>
  ({ members, listed: members, head: 0, changed: 0, stale: true, keep: Infinity, log: [], records: [], seqs: {} });
