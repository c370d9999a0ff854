// One random schedule: four users with devices of both languages and of the release, a room and a direct chat.
// The seed fixes the steps and the faults. Keys stay random, and so does the timing of real nodes.

import assert from "node:assert/strict";
import { randomBytes } from "node:crypto";

import { until } from "../../../test/wait.js";
import { lookLasts } from "../../src/limits.js";
import { newRecoveryKey } from "../../src/sealed.js";
import { bytesOf } from "../../src/sealed/bad_input.js";
import { Refusal, unhex } from "../../src/sealed/mls/bytes.js";
import { link, openCopy, parseRecoveryKey } from "../../src/sealed/mls/identity.js";
import { ParleyError } from "../../src/wire/errors.js";
import { directId, userId } from "../../src/wire/ids.js";
import type { KeyLogEntry } from "../../src/wire/json.js";
import { isSealed } from "../../src/wire/protection.js";
import type { Message, Revision, Said, SealedBody } from "../../src/wire/types.js";
import type { Command, Program, Rows } from "./devices.js";
import { day, Dice, Driver, type Sabotage } from "./driver.js";
import { Conversation, describe, mustNotRead, mustRead, nameOf, nextMoment, type Device, type User } from "./facts.js";
import type { Service } from "./service.js";

export interface Setting {
  service: Service;
  /** One for each library. */
  programs: (() => Program)[];
  count: (what: string) => void;
  sabotage?: Sabotage;
}

const steps = 40;
const keyedDevices = 5;

/** A copy of a device's store, in the hands of somebody who also has the node's disk. */
interface Theft {
  device: Device;
  rows: Rows;
  moment: number;
}

export class Schedule {
  #setting: Setting;
  #dice: Dice;
  #driver: Driver;
  #users: User[] = [];
  #devices: Device[] = [];
  #thefts: Theft[] = [];
  #room!: Conversation;
  #chat!: Conversation;
  #step = 0;
  #lastDay = Date.now();

  constructor(seed: number, setting: Setting) {
    this.#setting = setting;
    this.#dice = new Dice(seed);
    this.#driver = new Driver(setting.service, this.#dice, setting.count, setting.sabotage);
  }

  async run(): Promise<void> {
    try {
      await this.#begin();
      while (++this.#step < steps)
        await this.#takeStep();
      for (const user of this.#users)
        await this.#addDevice(user);
      for (const conversation of [this.#room, this.#chat]) {
        for (const device of this.#users.flatMap(x => x.devices))
          await this.#read(device, conversation, Infinity);
        this.#pryCopies(conversation);
      }
      for (const theft of this.#thefts)
        await this.#pry(theft);
    } finally {
      this.#devices.forEach(x => x.program.stop());
    }
  }

  async #begin(): Promise<void> {
    const suffix = randomBytes(4).toString("hex");
    for (const name of ["ada", "bob", "cyd", "dan"].map(x => x + suffix)) {
      const login = await this.#setting.service.login(name);
      this.#users.push({ name, recoveryKey: newRecoveryKey(), replacedKeys: [], login, devices: [], cleared: 0 });
      await this.#addDevice(this.#users.at(-1)!);
    }
    const [ada, bob, cyd] = this.#users as [User, User, User];
    const { room } = await this.#driver.ask(ada, "create_room", { title: "r", members: [bob.name, cyd.name] });
    this.#room = new Conversation(room, new Set([ada, bob, cyd]), false);
    this.#chat = new Conversation(directId(ada.name, bob.name), new Set([ada, bob]), true);
    ++this.#step;
    this.#setting.service.age?.(this.#driver.now);
    for (const conversation of [this.#room, this.#chat]) {
      this.#driver.conversations.set(conversation.id, conversation);
      await this.#commitFor(ada.devices[0]!, conversation, { do: "seal" });
      await this.#write(ada.devices[0]!, conversation);
    }
  }

  #takeStep(): Promise<unknown> | void {
    const dice = this.#dice;
    const conversation = dice.oneIn(3) ? this.#chat : this.#room;
    const user = dice.pick(this.#users);
    const device = dice.pick(user.devices) as Device | undefined;
    const writer = this.#writerIn(conversation);
    const choices: [weight: number, step: () => Promise<unknown> | void][] = [
      [24, () => writer && this.#write(writer, conversation)],
      [14, () => writer && this.#race(writer, conversation)],
      [4, () => writer && this.#abandon(writer, conversation)],
      [10, () => device && this.#read(device, conversation, 2)],
      [10, () => this.#toggleMember()],
      [22, () => this.#changeKeys(user)],
      [3, () => device && this.#expire(device)],
      [2, () => device && this.#clearStorage(device)],
      [3, () => this.#toggleBlock()],
      [3, () => writer && this.#commitFor(writer, conversation, { do: "repair" })],
      [3, () => writer && this.#commitGarbage(writer, conversation)],
      [2, () => this.#limitRoom()],
      [5, () => this.#passTime(dice.pick([lookLasts, lookLasts, 8 * day, 95 * day]))],
      [5, () => this.#setting.service.restore ? this.#restore(conversation) : this.#writeWhileLeaderDies()],
    ];
    let rest = dice.below(choices.reduce((sum, [weight]) => sum + weight, 0));
    return choices.find(([weight]) => (rest -= weight) < 0)![1]();
  }

  // -- devices -----------------------------------------------------------------------------------

  /** The next message must follow the change at once, so no time passes. */
  #changeKeys(user: User): Promise<void> {
    const dice = this.#dice;
    const device = dice.pick(user.devices) as Device | undefined;
    const retired = dice.pick(this.#devices.filter(x => x.user === user && x.retired)) as Device | undefined;
    const choice = dice.below(10);
    if (device && choice < 5)
      return choice === 0 ? this.#replaceIdentity(device) : this.#revoke(device);
    return retired && choice < 8 ? this.#bringBack(retired) : this.#addDevice(user);
  }

  async #addDevice(user: User): Promise<void> {
    if (user.devices.length + user.cleared >= keyedDevices)
      return;
    const dice = this.#dice;
    const device: Device = {
      user, login: await this.#setting.service.login(user.name), program: dice.pick(this.#setting.programs)(),
      rows: {}, counter: 0, given: new Map(), since: this.#step, retired: false,
      clockError: dice.pick([0, 2 * day, -2 * day, 900 * day, -900 * day]), nodeClockError: dice.below(40_000) - 20_000,
    };
    this.#devices.push(device);
    await this.#setUp(device, false);
    user.devices.push(device);
    this.#steal(device);
  }

  /** A device that was logged out logs in again with its storage, and gets the recovery key. */
  async #bringBack(device: Device): Promise<void> {
    if (device.user.devices.length + device.user.cleared >= keyedDevices)
      return;
    await this.#setUp(device, false);
    device.retired = false;
    device.user.devices.push(device);
    this.#driver.conversations.forEach(x => x.replace(device));
    this.#setting.count("devices that came back");
  }

  async #setUp(device: Device, replace: boolean): Promise<void> {
    const { user } = device;
    const recovery_key = user.recoveryKey;
    await this.#driver.run(device, { do: "set_up", recovery_key, replace, conversations: await this.#listOf(user) });
    device.given.set(recovery_key, nextMoment());
    device.since = this.#step;
  }

  async #revoke(device: Device): Promise<void> {
    await device.login.revoke();
    this.#retire(device);
    this.#setting.count(device.user.devices[0] ? "devices revoked" : "last devices revoked");
  }

  #retire(device: Device): void {
    device.user.devices.splice(device.user.devices.indexOf(device), 1);
    device.retired = true;
    this.#steal(device);
  }

  #steal(device: Device): void {
    this.#thefts.push({ device, rows: device.rows, moment: nextMoment() });
  }

  /** The device needs no recovery key when it has logged in again. */
  #expire(device: Device): void {
    device.login.expire();
    device.program.stop();
    this.#setting.count("tokens expired");
  }

  #clearStorage(device: Device): void {
    device.user.devices.splice(device.user.devices.indexOf(device), 1);
    ++device.user.cleared;
    this.#setting.count("stores cleared");
  }

  async #replaceIdentity(device: Device): Promise<void> {
    const { user } = device;
    user.replacedKeys.push(user.recoveryKey);
    user.recoveryKey = newRecoveryKey();
    await this.#setUp(device, true);
    user.devices.filter(x => x !== device).forEach(x => this.#retire(x));
    user.cleared = 0;
    this.#driver.conversations.forEach(x => x.replace(device));
    this.#setting.count("identities replaced");
  }

  /** Some devices sleep through it. One that has missed entries which are deleted now cannot follow the log. */
  async #passTime(ms: number): Promise<void> {
    await this.#waitForLists();
    this.#driver.now += this.#driver.now + ms < this.#lastDay ? ms : lookLasts;
    const deleted = this.#setting.service.age?.(this.#driver.now) ?? [];
    for (const conversation of this.#driver.conversations.values())
      for (const { epoch } of this.#driver.logs.get(conversation.id)!.filter(x => deleted.includes(x.epoch))) {
        this.#setting.count("entries deleted");
        for (const device of this.#devices.filter(x => !conversation.hasFollowed(x, epoch))) {
          conversation.lose(device);
          conversation.written.forEach(x => x.excused.set(device, nextMoment()));
        }
      }
    for (const device of this.#users.flatMap(x => x.devices).filter(() => !this.#dice.oneIn(3)))
      await this.#driver.run(device, { do: "upkeep", conversations: await this.#listOf(device.user) });
  }

  /** Real nodes update lists a moment later. A new device counts on that before its second look, a minute on. */
  async #waitForLists(): Promise<void> {
    for (const { id, members } of [this.#room, this.#chat])
      for (const user of members)
        await until(async () => (await this.#listOf(user)).includes(id));
  }

  async #listOf(user: User): Promise<string[]> {
    const { conversations } = await this.#driver.ask(user, "conversations", { which: "all" });
    return conversations.filter(x => x.sealed).map(x => x.conversation);
  }

  // -- conversations -----------------------------------------------------------------------------

  async #toggleMember(except?: User): Promise<void> {
    const { id, members, written } = this.#room;
    const [owner, ...others] = this.#users as [User, ...User[]];
    const isBlocked = (x: User) => this.#chat.blocker && this.#chat.members.has(x); // The owner could not add them.
    const user = this.#dice.pick(others.filter(x => x !== except && !isBlocked(x)));
    const leaves = members.delete(user) || !members.add(user);
    await this.#driver.ask(owner, leaves ? "kick" : "invite", { room: id, members: [user.name] });
    this.#setting.count(leaves ? "members removed" : "members added");
    if (leaves) {
      written.forEach(x => x.recipients.delete(user));
      user.devices.forEach(device => this.#steal(device));
    }
  }

  async #toggleBlock(): Promise<void> {
    const chat = this.#chat;
    const user = chat.blocker ?? this.#dice.pick(chat.members);
    const change = chat.blocker ? "unblock" : "block";
    await this.#driver.ask(user, "change_contact", { name: this.#addressOf(user, chat).peer!, change });
    chat.blocker = chat.blocker ? undefined : user;
    this.#setting.count(`${change}s`);
  }

  async #limitRoom(): Promise<void> {
    await this.#driver.ask(this.#users[0]!, "change_room", { room: this.#room.id, keep: { messages: 3 } });
    this.#room.trimmed = true;
  }

  async #commitGarbage(device: Device, conversation: Conversation): Promise<void> {
    const { epoch: base, head } = await this.#driver.ask(device, "key_log", { conversation: conversation.id });
    const [commit, welcome] = [300, 300].map(size => randomBytes(size).toString("base64"));
    const to = this.#addresseeOf(device.user, conversation);
    await this.#unlessRefused(code => ["too_fast", "stale_keys"].includes(code), () => // A repeat comes too late.
      this.#driver.insist(() => this.#driver.commit(device, conversation, { to, base, head, commit, welcome })));
    this.#setting.count("garbage commits");
  }

  /** Devices that are ahead of the backup cannot follow those that are not. */
  #restore(conversation: Conversation): void {
    const { epochs, bodies, revived } =
      this.#setting.service.restore!(conversation.id, count => this.#dice.below(count));
    if (!epochs[0])
      return;
    this.#driver.undo.get(epochs[0])!();
    this.#driver.logs.set(conversation.id, this.#driver.logs.get(conversation.id)!.filter(x => x.epoch < epochs[0]!));
    bodies.forEach(body => conversation.written.delete(body));
    for (const body of revived) // Devices delete the keys of messages that are gone.
      this.#devices.forEach(x => conversation.written.get(body)!.excused.set(x, nextMoment()));
    for (const [device, told] of conversation.told)
      if (epochs.some(epoch => told.has(epoch)))
        conversation.lose(device);
    this.#setting.count("backups restored");
  }

  // -- writing -----------------------------------------------------------------------------------

  #writerIn(conversation: Conversation): Device | undefined {
    return this.#dice.pick(conversation.devices.filter(x => x.user !== conversation.blocker));
  }

  /** Plays the outbox: it repeats the same bytes, and has them sealed anew only after `stale_keys`. */
  async #write(device: Device, conversation: Conversation): Promise<void> {
    const own = [...conversation.written.values()]
      .filter(x => x.writer === device && x.record.type === "message").at(-1);
    const mayEdit = own?.recipients.size === conversation.members.size && own.recipients.has(device.user)
      && !conversation.trimmed && !conversation.blocker;
    const target = mayEdit && this.#dice.oneIn(3) ? own.record.seq : 0;
    const counter = ++device.counter;
    const text = `${counter} of ${device.user.name} in step ${this.#step}`;
    const { name } = device.user;
    const [member, fields] = target ? ["revise", { conversation: conversation.id, target, change: "edit" }] as const
      : ["send", { to: this.#addresseeOf(device.user, conversation) }] as const;
    for (let attempts = 0; ; ++attempts) {
      assert.ok(attempts < 4, "the keys stay stale");
      const sealed = await this.#commitFor<SealedBody>(device, conversation, { do: "write", text, target });
      if (!sealed)
        return;
      const answer = await this.#driver
        .insist(() => this.#driver.request(device, member, { ...fields, sealed, counter }))
        .catch((error: ParleyError) => assert.equal(error.code, "stale_keys", error)) as { seq: number } | undefined;
      if (!answer) {
        this.#setting.count("messages sealed anew");
        continue;
      }
      const kind = target ? { type: "revision", change: "edit", target } : { type: "message" };
      const record =
        { conversation: conversation.id, seq: answer.seq, sender: name, sender_id: userId(name), sealed, ...kind };
      conversation.write(device, text, record as Said, this.#devices.filter(x => x.retired), target ? own : undefined);
      return this.#setting.count(`${target ? "edits" : "messages"} written in ${device.program.language}`);
    }
  }

  /** Another device commits, or the members or their keys change, between a device's look and its request. */
  async #race(first: Device, conversation: Conversation): Promise<void> {
    const dice = this.#dice;
    const second = this.#writerIn(conversation)!;
    if (!conversation.isDirect && dice.oneIn(2))
      await this.#toggleMember(first.user);
    const other = dice.pick([...conversation.members].filter(x => x !== first.user)) as User | undefined;
    this.#driver.meanwhile = other && dice.oneIn(3) ? () => this.#changeKeys(other)
      : first !== second && conversation.members.has(second.user) && dice.below(3)
        ? () => this.#write(second, conversation) : () => this.#toggleMember(first.user);
    await this.#write(first, conversation);
    this.#driver.meanwhile = undefined;
  }

  /** A device fails while it commits, and goes on much later. */
  async #abandon(device: Device, conversation: Conversation): Promise<void> {
    if (!conversation.isDirect)
      await this.#toggleMember(device.user);
    conversation.begin(device, this.#step, false);
    this.#driver.meanwhile = () => Promise.reject(new ParleyError("retry", "lost", true));
    await this.#driver.run(device, { do: "seal", ...this.#addressOf(device.user, conversation) }, true)
      .catch((error: unknown) =>
        assert.ok(error instanceof ParleyError && (error.retryable || error.code === "no_keys"), error as Error));
    this.#driver.meanwhile = undefined;
  }

  async #writeWhileLeaderDies(): Promise<void> {
    if (this.#dice.oneIn(2))
      await this.#toggleMember();
    const writer = this.#writerIn(this.#room);
    if (!writer)
      return;
    this.#driver.doomed = this.#room.id;
    await this.#write(writer, this.#room);
  }

  /** Runs a command that may commit. */
  #commitFor<T>(device: Device, conversation: Conversation,
    command: { do: "seal" | "repair" } | { do: "write"; text: string; target: number }): Promise<T | undefined> {
    conversation.begin(device, this.#step, command.do === "repair");
    const peer = conversation.isDirect && [...conversation.members].find(x => x !== device.user)!;
    // A real node counts repairs by its own clock. The release does not write to a user without a device.
    const isAllowed = (code: string) => code === "too_fast" ? command.do === "repair"
      : code === "no_keys" && !!device.program.isReleased && peer && !peer.devices[0];
    return this.#unlessRefused(isAllowed, async () => {
      const result = await this.#driver.run<T>(device, { ...command, ...this.#addressOf(device.user, conversation) });
      conversation.finish(device);
      return result;
    });
  }

  #unlessRefused<T>(isAllowed: (code: string) => boolean, attempt: () => Promise<T>): Promise<T | undefined> {
    return attempt().catch((error: ParleyError) => {
      assert.ok(isAllowed(error.code), error);
      return void this.#setting.count(`commands that ended with ${error.code}`);
    });
  }

  #addressOf(user: User, { id, isDirect, members }: Conversation): { conversation: string; peer?: string } {
    return { conversation: id, peer: isDirect ? [...members].find(x => x !== user)!.name : undefined };
  }

  #addresseeOf(user: User, conversation: Conversation): string {
    const { peer } = this.#addressOf(user, conversation);
    return peer ? `@${peer}` : conversation.id;
  }

  // -- reading -----------------------------------------------------------------------------------

  /** The node's history has what was written for the user, once. The device reads its last records, backwards. */
  async #read(device: Device, conversation: Conversation, count: number): Promise<void> {
    const { user, program } = device;
    if (!(await this.#listOf(user)).includes(conversation.id))
      return assert.ok(!conversation.members.has(user) || !conversation.isDirect, "a user's list lacks the chat");
    const records = (await this.#historyOf(device, conversation)).filter(isSealed);
    for (const { record, recipients, text } of conversation.trimmed ? [] : conversation.written.values())
      assert.ok(!recipients.has(user) || records.some(x => x.seq === record.seq), `${user.name} lacks "${text}"`);
    for (const message of records.reverse().slice(0, count)) {
      const written = conversation.written.get(message.sealed!.body) ?? assert.fail("history has an unknown message");
      assert.equal((message as Said).edited ?? message.seq, written.record.seq, "history has a message twice");
      const { text, unreadable } = await this.#driver.run<Reading>(device, this.#reading(user, conversation, message));
      if (text !== undefined || mustRead(device, written))
        assert.equal(text, written.text, `${describe(device)} cannot read "${written.text}": ${unreadable}`);
      this.#setting.count(text ? `messages read in ${program.language}` : "messages that a device was excused from");
    }
  }

  /** A page ends with a stay. */
  async #historyOf(device: Device, { id }: { id: string }, from = 1): Promise<Message[]> {
    const page = await this.#driver.ask(device, "history", { conversation: id, from, limit: 256 });
    const messages = page.messages as Message[];
    return page.more ? [...messages, ...await this.#historyOf(device, { id }, messages.at(-1)!.seq + 1)] : messages;
  }

  /** With the whole log and its user's history copies, a stolen store opens nothing that was not for the device. */
  async #pry({ device, rows, moment }: Theft): Promise<void> {
    const { user, program } = device;
    for (const conversation of [this.#room, this.#chat]) {
      const forbidden = [...conversation.written.values()].filter(x => mustNotRead(device, moment, x));
      const copyOf = (x: KeyLogEntry) => conversation.copies.get(nameOf(x))?.find(y => y.user_id === userId(user.name));
      const entries = this.#driver.logs.get(conversation.id)!.map(x =>
        ({ ...x, copy: (!program.isReleased && copyOf(x)?.copy) || "" })); // The release saves its history key.
      const request = (member: string, { after = 0 }: { after?: number }) => Promise.resolve(member === "key_log" ? {
        epoch: entries.at(-1)!.epoch, head: 0, stale: false, members: [], more: false,
        entries: entries.filter(x => x.epoch > after),
      } : member === "vault" ? { version: 0, written: true } : { users: [] });
      program.stop();
      for (const { record, text } of new Map(forbidden.map(x => [x.record.sealed!.epoch, x])).values()) {
        const read = await program.run(this.#reading(user, conversation, record),
          { user: user.name, now: this.#driver.now, clockError: 0, rows, request, save: () => true }) as Reading;
        assert.equal(read.text, undefined, `${describe(device)} was out, and reads "${text}"`);
        this.#setting.count("epochs kept from a stolen device");
      }
    }
  }

  /** The epoch of a message has no history copy for a past member, and none that a replaced recovery key opens. */
  #pryCopies(conversation: Conversation): void {
    for (const { record, members, text } of conversation.written.values()) {
      const entry = this.#driver.logs.get(conversation.id)!.find(x => x.epoch === record.sealed!.epoch);
      assert.ok(entry ?? conversation.trimmed, "the log lacks the epoch of a message"); // A restore may have taken it.
      for (const { user_id, copy } of entry ? conversation.copies.get(nameOf(entry))! : []) {
        const user = this.#users.find(x => userId(x.name) === user_id)!;
        assert.ok(members.has(user), `${user.name} was out, and reads "${text}" by a copy`);
        for (const key of user.replacedKeys.filter(x => x !== members.get(user))) {
          const { historySecret } = link(unhex(user_id), parseRecoveryKey(key)!);
          assert.throws(() => openCopy(historySecret, unhex(conversation.id), bytesOf(copy)), Refusal,
            `a key of ${user.name} was out, and reads "${text}"`);
          this.#setting.count("copies kept from a replaced key");
        }
      }
    }
  }

  #reading(user: User, conversation: Conversation, message: Said | Revision): Command {
    return { do: "read", ...this.#addressOf(user, conversation), message };
  }
}

interface Reading {
  text?: string;
  unreadable?: string;
}
