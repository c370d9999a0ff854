// One random schedule: four users with devices in both languages, a room and a direct chat. The seed fixes the steps
// and the faults. Keys stay random, and so does the timing of real nodes.

import assert from "node:assert/strict";
import { randomBytes } from "node:crypto";

import { lookLasts } from "../../src/limits.js";
import { newRecoveryKey } from "../../src/sealed.js";
import { ParleyError } from "../../src/wire/errors.js";
import { directId, userId } from "../../src/wire/ids.js";
import { isSealed } from "../../src/wire/protection.js";
import type { Message, Revision, Said, SealedBody } from "../../src/wire/types.js";
import type { Command, Program, Rows } from "./devices.js";
import { day, Dice, Driver, type Sabotage } from "./driver.js";
import { Conversation, describe, mustNotRead, mustRead, nameOf, type Device, type User } from "./facts.js";
import type { Service } from "./service.js";

export interface Setting {
  service: Service;
  /** One for each language. */
  programs: (() => Program)[];
  count: (what: string) => void;
  sabotage?: Sabotage;
}

const steps = 36;

/** A copy of a device's store, in the hands of somebody who also has the node's disk. */
interface Theft {
  device: Device;
  rows: Rows;
}

export class Schedule {
  #setting: Setting;
  #dice: Dice;
  #driver: Driver;
  #users: User[];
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
    const suffix = randomBytes(4).toString("hex");
    this.#users = ["ada", "bob", "cyd", "dan"]
      .map(x => ({ name: x + suffix, recoveryKey: newRecoveryKey(), devices: [] }));
  }

  async run(): Promise<void> {
    try {
      await this.#begin();
      while (++this.#step < steps)
        await this.#takeStep();
      for (const conversation of [this.#room, this.#chat])
        for (const device of this.#users.flatMap(x => x.devices))
          await this.#read(device, conversation, Infinity);
      for (const theft of this.#thefts)
        await this.#pry(theft);
    } finally {
      this.#devices.forEach(x => x.program.stop());
    }
  }

  async #begin(): Promise<void> {
    for (const user of this.#users)
      await this.#addDevice(user);
    const [ada, bob, cyd] = this.#users as [User, User, User];
    const { room } =
      await this.#driver.ask(ada.devices[0]!, "create_room", { title: "r", members: [bob.name, cyd.name] });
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
    const choices: [weight: number, step: () => Promise<unknown> | void][] = [
      [22, () => this.#write(this.#writerIn(conversation), conversation)],
      [12, () => this.#race(conversation)],
      [4, () => this.#abandon(conversation)],
      [10, () => this.#read(dice.pick(user.devices), conversation, 2)],
      [12, () => this.#toggleMember()],
      [8, () => user.devices.length < 3 ? this.#addDevice(user) : undefined],
      [6, () => user.devices.length > 1 ? this.#revoke(dice.pick(user.devices)) : undefined],
      [2, () => this.#replaceIdentity(user)],
      [4, () => this.#toggleBlock()],
      [3, () => this.#commitFor(this.#writerIn(conversation), conversation, { do: "repair" })],
      [3, () => this.#commitGarbage(conversation)],
      [2, () => this.#limitRoom()],
      [5, () => this.#passTime(dice.pick([lookLasts, lookLasts, 8 * day, 95 * day]))],
      [5, () => this.#setting.service.restore ? this.#restore(conversation) : this.#writeWhileLeaderDies()],
    ];
    let rest = dice.below(choices.reduce((sum, [weight]) => sum + weight, 0));
    return choices.find(([weight]) => (rest -= weight) < 0)![1]();
  }

  // -- devices -----------------------------------------------------------------------------------

  async #addDevice(user: User): Promise<void> {
    const device: Device = {
      user, login: await this.#setting.service.login(user.name), program: this.#dice.pick(this.#setting.programs)(),
      rows: {}, counter: 0, recoveryKeys: [], since: this.#step,
      copied: [...this.#driver.logs.values()].flat().map(x => x.epoch),
    };
    this.#devices.push(device);
    await this.#setUp(device, false);
    user.devices.push(device);
    this.#thefts.push({ device, rows: device.rows });
  }

  async #setUp(device: Device, replace: boolean): Promise<void> {
    const recovery_key = device.user.recoveryKey;
    await this.#driver.run(device, { do: "set_up", recovery_key, replace, conversations: await this.#listOf(device) });
    device.recoveryKeys.push(recovery_key);
    device.since = this.#step;
  }

  async #revoke(device: Device): Promise<void> {
    await device.login.revoke();
    this.#retire(device);
    this.#setting.count("devices revoked");
    if (this.#dice.oneIn(2))
      await this.#passTime(lookLasts);
  }

  #retire(device: Device): void {
    device.user.devices.splice(device.user.devices.indexOf(device), 1);
    device.retired = this.#driver.now;
    this.#thefts.push({ device, rows: device.rows });
  }

  async #replaceIdentity(user: User): Promise<void> {
    const device = this.#dice.pick(user.devices);
    user.devices.filter(x => x !== device).forEach(x => this.#retire(x));
    user.recoveryKey = newRecoveryKey();
    await this.#setUp(device, true);
    this.#driver.conversations.forEach(x => x.replace(device));
    this.#setting.count("identities replaced");
    await this.#passTime(lookLasts);
  }

  /** Some devices sleep through it. One that has missed entries which are deleted now cannot follow the log. */
  async #passTime(ms: number): Promise<void> {
    this.#driver.now += this.#driver.now + ms < this.#lastDay ? ms : lookLasts;
    const deleted = this.#setting.service.age?.(this.#driver.now) ?? [];
    for (const conversation of this.#driver.conversations.values())
      for (const { epoch } of this.#driver.logs.get(conversation.id)!.filter(x => deleted.includes(x.epoch))) {
        this.#setting.count("entries deleted");
        for (const device of this.#devices.filter(x => !conversation.hasFollowed(x, epoch))) {
          conversation.lose(device);
          conversation.written.forEach(x => x.excused.add(device));
        }
      }
    for (const device of this.#users.flatMap(x => x.devices).filter(() => !this.#dice.oneIn(3)))
      await this.#driver.run(device, { do: "upkeep", conversations: await this.#listOf(device) });
  }

  async #listOf(device: Device): Promise<string[]> {
    const { conversations } = await this.#driver.ask(device, "conversations", { which: "all" });
    return conversations.filter(x => x.sealed).map(x => x.conversation);
  }

  // -- conversations -----------------------------------------------------------------------------

  async #toggleMember(except?: User): Promise<void> {
    const { id, members, written } = this.#room;
    const [owner, ...others] = this.#users as [User, ...User[]];
    const isBlocked = (x: User) => this.#chat.blocker && this.#chat.members.has(x); // The owner could not add them.
    const user = this.#dice.pick(others.filter(x => x !== except && !isBlocked(x)));
    const leaves = members.delete(user) || !members.add(user);
    await this.#driver.ask(owner.devices[0]!, leaves ? "kick" : "invite", { room: id, members: [user.name] });
    this.#setting.count(leaves ? "members removed" : "members added");
    if (leaves) {
      written.forEach(x => x.recipients.delete(user));
      this.#thefts.push(...user.devices.map(device => ({ device, rows: device.rows })));
    }
  }

  async #toggleBlock(): Promise<void> {
    const chat = this.#chat;
    const user = chat.blocker ?? this.#dice.pick(chat.members);
    const change = chat.blocker ? "unblock" : "block";
    await this.#driver.ask(user.devices[0]!, "change_contact", { name: this.#addressOf(user, chat).peer!, change });
    chat.blocker = chat.blocker ? undefined : user;
    this.#setting.count(`${change}s`);
  }

  async #limitRoom(): Promise<void> {
    await this.#driver.ask(this.#room.devices[0]!, "change_room", { room: this.#room.id, keep: { messages: 3 } });
    this.#room.trimmed = true;
  }

  async #commitGarbage(conversation: Conversation): Promise<void> {
    const device = this.#writerIn(conversation);
    const { epoch: base, head } = await this.#driver.ask(device, "key_log", { conversation: conversation.id });
    const [commit, welcome] = [300, 300].map(size => randomBytes(size).toString("base64"));
    const to = this.#addresseeOf(device.user, conversation);
    await this.#unlessTooFast(() =>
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
      this.#devices.forEach(x => conversation.written.get(body)!.excused.add(x));
    for (const [device, told] of conversation.told)
      if (epochs.some(epoch => told.has(epoch)))
        conversation.lose(device);
    this.#setting.count("backups restored");
  }

  // -- writing -----------------------------------------------------------------------------------

  #writerIn(conversation: Conversation): Device {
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
      conversation.write(device, text, record as Said, this.#driver.now);
      return this.#setting.count(`${target ? "edits" : "messages"} written in ${device.program.language}`);
    }
  }

  /** Another device commits, or the members change, between a device's look and its request. */
  async #race(conversation: Conversation): Promise<void> {
    const [first, second] = [this.#writerIn(conversation), this.#writerIn(conversation)];
    if (!conversation.isDirect && this.#dice.oneIn(2))
      await this.#toggleMember(first.user);
    this.#driver.meanwhile = first !== second && conversation.members.has(second.user) && this.#dice.below(3)
      ? () => this.#write(second, conversation) : () => this.#toggleMember(first.user);
    await this.#write(first, conversation);
    this.#driver.meanwhile = undefined;
  }

  /** A device fails while it commits, and goes on much later. */
  async #abandon(conversation: Conversation): Promise<void> {
    const device = this.#writerIn(conversation);
    if (!conversation.isDirect)
      await this.#toggleMember(device.user);
    conversation.begin(device, this.#step, false);
    this.#driver.meanwhile = () => Promise.reject(new ParleyError("retry", "lost", true));
    await this.#driver.run(device, { do: "seal", ...this.#addressOf(device.user, conversation) }, true)
      .catch((error: unknown) => assert.ok(error instanceof ParleyError && error.retryable, error as Error));
    this.#driver.meanwhile = undefined;
  }

  async #writeWhileLeaderDies(): Promise<void> {
    if (this.#dice.oneIn(2))
      await this.#toggleMember();
    this.#driver.doomed = this.#room.id;
    await this.#write(this.#writerIn(this.#room), this.#room);
  }

  /** Runs a command that may commit. */
  #commitFor<T>(device: Device, conversation: Conversation,
    command: { do: "seal" | "repair" } | { do: "write"; text: string; target: number }): Promise<T | undefined> {
    conversation.begin(device, this.#step, command.do === "repair");
    return this.#unlessTooFast(async () => {
      const result = await this.#driver.run<T>(device, { ...command, ...this.#addressOf(device.user, conversation) });
      conversation.finish(device);
      return result;
    });
  }

  /** A real node limits the commits of an hour by its own clock. A repeated garbage commit comes too late. */
  #unlessTooFast<T>(attempt: () => Promise<T>): Promise<T | undefined> {
    return attempt().catch((error: ParleyError) => {
      assert.ok(["too_fast", "stale_keys"].includes(error.code), error);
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
    if (!(await this.#listOf(device)).includes(conversation.id))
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
  async #pry({ device, rows }: Theft): Promise<void> {
    const { user, program, retired } = device;
    for (const conversation of [this.#room, this.#chat]) {
      const forbidden = [...conversation.written.values()].filter(x => mustNotRead(device, x));
      const entries = this.#driver.logs.get(conversation.id)!.map(x => ({
        ...x,
        copy: !retired && conversation.copies.get(nameOf(x))?.find(y => y.user_id === userId(user.name))?.copy || "",
      }));
      const request = (member: string, { after = 0 }: { after?: number }) => Promise.resolve(member === "key_log" ? {
        epoch: entries.at(-1)!.epoch, head: 0, stale: false, members: [], more: false,
        entries: entries.filter(x => x.epoch > after),
      } : { users: [] });
      program.stop();
      for (const { record, text } of new Map(forbidden.map(x => [x.record.sealed!.epoch, x])).values()) {
        const read = await program.run(this.#reading(user, conversation, record),
          { user: user.name, now: this.#driver.now, rows, request, save: () => true }) as Reading;
        assert.equal(read.text, undefined, `${describe(device)} was out, and reads "${text}"`);
        this.#setting.count("epochs kept from a stolen device");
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
