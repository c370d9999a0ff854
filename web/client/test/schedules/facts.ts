// The events of a schedule, and what follows from it: which device must read a message, which must not, and
// when a new group has a reason. Repairs hide faults, so a new group without a reason is one.

import assert from "node:assert/strict";

import type { HistoryCopyInput } from "../../src/wire/json.js";
import type { Requests, Revision, Said } from "../../src/wire/types.js";
import type { Program, Rows } from "./devices.js";
import type { Login } from "./service.js";

export interface User {
  name: string;
  recoveryKey: string;
  replacedKeys: string[];
  /** It has no keys, and asks for the schedule. */
  login: Login;
  /** Those that are not retired, and have their storage. */
  devices: Device[];
  /** The number of devices whose storage was cleared. The node lists their keys still. */
  cleared: number;
}

export interface Device {
  user: User;
  login: Login;
  program: Program;
  rows: Rows;
  counter: number;
  /** By recovery key: the moment at which the device was last given it. */
  given: Map<string, number>;
  /** The step in which it was set up. */
  since: number;
  /** It was revoked, or its user's identity was replaced elsewhere. */
  retired: boolean;
  /** Milliseconds by which its own clock is wrong, and that of its node. */
  clockError: number;
  nodeClockError: number;
}

export interface Written {
  text: string;
  record: Said | Revision;
  moment: number;
  writer: Device;
  /** The members, with their recovery keys at that time. */
  members: Map<User, string>;
  /** The members who had no device while the release wrote. */
  leftOut: Set<User>;
  retired: Set<Device>;
  /** Those whose history must have it. */
  recipients: Set<User>;
  /** Devices that were out of the group at a moment. They must read it once they get the recovery key again. */
  excused: Map<Device, number>;
}

let moments = 0;

/** Orders the events of the schedules. */
export const nextMoment = (): number => ++moments;

/** A Welcome stands alone only for a new group. Else the commit's own MLS epoch, behind the group id, tells. */
const beginsGroup = ({ commit }: Requests["commit"]) =>
  !commit || Buffer.from(commit, "base64").readBigUInt64BE(37) === 0n;

export const describe = ({ user, since, program }: Device): string =>
  `${user.name}'s device of step ${since} in ${program.language}`;

export const nameOf = (x: { commit?: string; welcome?: string }): string => `${x.commit ?? ""} ${x.welcome ?? ""}`;

export class Conversation {
  /** By body. */
  readonly written = new Map<string, Written>();
  /** By the name of a commit. */
  readonly copies = new Map<string, HistoryCopyInput[]>();
  /** The epochs that each device was told of. */
  readonly told = new Map<Device, Set<number>>();
  /** The epoch after which each device has last asked for entries. */
  readonly followed = new Map<Device, number>();
  blocker: User | undefined;
  /** Whether retention may have deleted messages. */
  trimmed = false;
  /** Devices that the newest group certainly has. */
  #inGroup = new Set<Device>();
  /** Devices that have a leaf, and cannot follow the log. Only a new group helps them. */
  #astray = new Set<Device>();
  /** By the name of a commit: the devices that it certainly has. */
  #proposed = new Map<string, Set<Device>>();
  /** By device: the step of its earliest command that may have left a pending commit, and whether one was a repair. */
  #unfinished = new Map<Device, { since: number; repair: boolean }>();

  constructor(readonly id: string, readonly members: Set<User>, readonly isDirect: boolean) {}

  get devices(): Device[] {
    return [...this.members].flatMap(x => x.devices);
  }

  begin(device: Device, step: number, repair: boolean): void {
    const before = this.#unfinished.get(device);
    this.#unfinished.set(device, { since: before?.since ?? step, repair: repair || !!before?.repair });
  }

  finish(device: Device): void {
    this.#unfinished.delete(device);
  }

  /** Checks a commit when it first leaves its device. Returns what kind it is, or undefined for a repeat. */
  propose(device: Device, commit: Requests["commit"]): string | undefined {
    if (this.#proposed.has(nameOf(commit)))
      return;
    const { since, repair } = this.#unfinished.get(device) ?? assert.fail("a device commits without being asked");
    this.#proposed.set(nameOf(commit), new Set(this.devices.filter(x => x.since < since)));
    this.copies.set(nameOf(commit), commit.copies ?? []);
    if (!beginsGroup(commit))
      return commit.welcome ? "commits that add" : "other commits";
    const reason = !commit.base ? "sealing" : repair ? "repair" : this.#astray.has(device) ? "a disturbed log"
      : !this.#inGroup.has(device) ? "a new device" : undefined;
    return `new groups for ${reason ?? assert.fail(`${describe(device)} begins a group without a reason`)}`;
  }

  /** The newest entry of the log is this commit. */
  accept(commit: Requests["commit"]): void {
    const proposed = this.#proposed.get(nameOf(commit));
    if (!proposed) // It is garbage. A past member's device has its leaf still, and may come back.
      return [...this.devices, ...this.#inGroup].forEach(x => this.#astray.add(x));
    this.#inGroup = proposed;
    if (beginsGroup(commit))
      this.#astray.clear();
  }

  /** Keeps what `restore` needs. */
  snapshot(): () => void {
    const [inGroup, astray] = [this.#inGroup, new Set(this.#astray)];
    return () => {
      this.#inGroup = inGroup;
      astray.forEach(x => this.#astray.add(x));
    };
  }

  /** The device has a new key, or has come back, so no group is certain to have it. */
  replace(device: Device): void {
    [this.#inGroup, ...this.#proposed.values()].forEach(devices => devices.delete(device));
  }

  /** A device that was told of an entry may have crashed before it saved it, so only a later request shows this. */
  hasFollowed(device: Device, epoch: number): boolean {
    return (this.followed.get(device) ?? 0) >= epoch;
  }

  /** The device cannot follow the log to its end. */
  lose(device: Device): void {
    this.#astray.add(device);
  }

  /** The node has acknowledged a message, or an edit, which is hidden from those who joined after its `original`. */
  write(writer: Device, text: string, record: Said | Revision, retired: Device[], original?: Written): void {
    const moment = nextMoment();
    const members = [...this.members];
    this.written.set(record.sealed!.body, {
      text, record, moment, writer, members: new Map(members.map(x => [x, x.recoveryKey])), retired: new Set(retired),
      leftOut: new Set(members.filter(x => writer.program.isReleased && !x.devices[0] && !x.cleared)),
      recipients: new Set(members.filter(x => x !== this.blocker && (!original || original.recipients.has(x)))),
      excused: new Map([...this.#astray, ...retired].filter(x => x !== writer).map(x => [x, moment])),
    });
  }
}

/** The first half of the promise: a device reads what was written for its user under a key that it was given. */
export const mustRead = (device: Device, x: Written): boolean => !x.leftOut.has(device.user)
  && (device.given.get(x.members.get(device.user)!) ?? 0) > (x.excused.get(device) ?? 0);

/** The second half: a store that was copied at this moment opens nothing that was written while its device was out. */
export const mustNotRead = (device: Device, copied: number, x: Written): boolean =>
  !x.members.has(device.user) || (x.retired.has(device) && x.moment > copied);
