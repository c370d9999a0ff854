// The tenant in which one story of the content matrix plays, with its users and its conversation.

import { userId } from "../../../../web/client/src/wire/ids.js";
import { until } from "../../../../web/test/wait.js";
import type { Client, Transport } from "../callers.js";
import type { Deployment } from "../deployment.js";
import type { Fields } from "../outcome.js";
import { Scene } from "../scene.js";
import { bearerOf, memoized, unique } from "../values.js";

/**
 * `author` owns the room and writes, and `member` is in it from the start. `stranger` is never in it. `far` has the
 * author's app id in another tenant. The stories say what the others do.
 */
export type Person = "author" | "member" | "late" | "former" | "blocker" | "invited" | "lurker" | "stranger" | "far";

export interface ListRow {
  conversation: string;
  last_seq: number;
  preview?: Fields;
}

export const marker = (word: string): string => `mark-${word}`;
const appIdOf = (person: Person) => person === "far" ? "author" : person;

export class Stage {
  conversation = "";
  readonly scene: Scene;
  readonly farScene: Scene;
  /** For each person, a cursor of the list from before the story. */
  readonly cursors = new Map<Person, string>();
  /** For each person, a cursor after which the list must report no change. */
  readonly lastCursors = new Map<Person, string>();
  readonly #names = new Map<Person, string>();

  constructor(deployment: Deployment) {
    this.scene = new Scene(deployment, unique("north"), "backend");
    this.farScene = new Scene(deployment, unique("south"), "backend");
  }

  close(): void {
    this.scene.close();
    this.farScene.close();
  }

  sceneOf(person: Person): Scene {
    return person === "far" ? this.farScene : this.scene;
  }

  name(person: Person): string {
    return this.#names.get(person)!;
  }

  /** Returns the marker words in a response. Any name or id of the lurker counts as the word "lurker". */
  wordsIn(response: unknown): string[] {
    const [text, lurker] = [JSON.stringify(response) ?? "", this.#names.get("lurker")];
    const words = [...text.matchAll(/mark-(\w+)/g)].map(([, word]) => word!);
    const namesLurker = lurker && [lurker, userId(lurker), "lurker"].some(x => text.includes(x));
    return [...new Set([...words, ...namesLurker ? ["lurker"] : []])].sort();
  }

  async add(person: Person): Promise<void> {
    const fields = { id: appIdOf(person), display_name: person, changes: { display_name: true } };
    this.#names.set(person, (await this.sceneOf(person).manage<{ name: string }>("put_user", fields)).name);
    this.cursors.set(person, await this.#cursor(person));
  }

  /** Logs in as the person, with a device of its own. */
  readonly client = memoized((person: Person) => memoized(async (transport: Transport): Promise<Client> => {
    const scene = this.sceneOf(person);
    const token = await scene.manage<{ name: string; token: string }>("issue_token",
      { id: appIdOf(person), device: transport });
    const credential = { bearer: bearerOf(token) };
    return transport === "http" ? scene.http(credential) : (await scene.socket(transport)).logIn(credential);
  }));

  async ask<T>(person: Person, request: string, fields: Fields): Promise<T> {
    return (await this.client(person)("json")).must<T>(request, fields);
  }

  /** Creates the room, with the author, the member and these others. */
  async room(others: Person[] = [], settings: Fields = {}): Promise<void> {
    const members = (["member", ...others] as const).map(x => this.name(x));
    const { room } = await this.ask<{ room: string }>("author", "create_room", { title: "club", members });
    this.conversation = room;
    for (const person of ["author", "member", ...others] as const)
      await this.#untilListed(person, x => x.last_seq === 0);
    if (Object.keys(settings).length)
      await this.changeRoom(settings);
  }

  async changeRoom(fields: Fields): Promise<void> {
    await this.scene.manage("change_room", { room: this.conversation, ...fields });
  }

  async join(person: Person): Promise<void> {
    await this.scene.manage("invite", { room: this.conversation, members: [this.name(person)] });
    await this.#untilListed(person, x => x.last_seq === 0);
  }

  async leave(person: Person): Promise<void> {
    await this.ask(person, "leave", { room: this.conversation });
    await this.#untilListed(person, x => x.last_seq > 0);
  }

  async ban(person: Person): Promise<void> {
    await this.ask("author", "expel", { room: this.conversation, members: [this.name(person)] });
    await this.#untilListed(person, x => x.last_seq > 0);
  }

  async changeContact(person: Person, change: "block" | "unblock"): Promise<void> {
    const fields = { name: this.name("author"), change };
    await until(async () => !(await this.ask<{ pending?: boolean }>(person, "change_contact", fields)).pending);
  }

  /** From now on, the person's list must report no change. */
  async expectNoChanges(person: Person): Promise<void> {
    this.lastCursors.set(person, await this.#cursor(person));
  }

  /** A user's export has another's message in a room only if that names the user, so this one names all. */
  content(word: string): Fields {
    const named = [...this.#names].filter(([person]) => !["author", "lurker", "far"].includes(person));
    return { text: marker(word), mentions: named.map(([, name]) => name) };
  }

  /** The author sends a message. Returns its seq. */
  async say(word: string, more: Fields = {}): Promise<number> {
    const sent = await this.ask<{ conversation: string; seq: number }>("author", "send",
      { to: this.conversation, ...this.content(word), ...more });
    this.conversation = sent.conversation;
    return sent.seq;
  }

  /** The same in the direct chat with this person. */
  tell(person: Person, word: string): Promise<number> {
    return this.say(word, { to: `@${this.name(person)}`, mentions: [] });
  }

  async revise(person: Person, target: number, change: string, fields: Fields = {}): Promise<void> {
    await this.ask(person, "revise", { conversation: this.conversation, target, change, ...fields });
  }

  async #cursor(person: Person): Promise<string> {
    return (await this.ask<{ cursor: string }>(person, "conversations", { which: "all", with_cursor: true })).cursor;
  }

  /** A change of members may be answered before it has reached their lists. */
  #untilListed(person: Person, condition: (row: ListRow) => boolean): Promise<void> {
    return until(async () => (await this.ask<{ conversations: ListRow[] }>(person, "conversations", { which: "all" }))
      .conversations.some(x => x.conversation === this.conversation && condition(x)));
  }
}
