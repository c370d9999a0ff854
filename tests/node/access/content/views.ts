// Reads the views of the content matrix, and compares each with what a person may see.

import { writeFileSync } from "node:fs";

import type { Client, Transport } from "../callers.js";
import { HttpClient } from "../http_client.js";
import { bodyOf, type Fields, type Outcome } from "../outcome.js";
import { toCall } from "../routes.js";
import type { Scene } from "../scene.js";
import type { ListRow, Person, Stage } from "./stage.js";
import type { Sight } from "./stories.js";

const transports: Transport[] = ["http", "json", "capnp"];
const everything = { with: ["people", "data"], limit: 256 };
const routes = { conversations: "GET /v1/conversations", history: "GET /v1/conversations/{conversation}/messages" };

const wordsOf = (list = "") => list.split(" ").filter(Boolean);

const ask = (client: Client, request: keyof typeof routes, fields: Fields): Promise<Outcome> =>
  client instanceof HttpClient ? client.ask(...toCall(routes[request], fields)) : client.ask(request, fields);

interface ListPage {
  conversations: ListRow[];
  too_old?: boolean;
}

/** Collects the differences between one reader's views and the reader's `Sight`. */
export class Audit {
  readonly problems: string[] = [];
  views = 0;
  readonly #seen = new Set<string>();
  readonly #sight: Record<keyof Sight, string[]>;

  constructor(readonly stage: Stage, readonly reader: Person | "backend", sight: Sight) {
    this.#sight = {
      timeline: wordsOf(sight.timeline),
      exported: wordsOf(sight.exported ?? sight.timeline),
      also: wordsOf(sight.also),
      records: wordsOf(sight.records),
      ownReactions: wordsOf(sight.ownReactions),
    };
  }

  async run(): Promise<this> {
    const { stage, reader } = this;
    for (const transport of transports) {
      const client = await (reader === "backend" ? this.#backend(transport) : stage.client(reader)(transport));
      await this.#checkHistory(transport, client);
      if (reader !== "backend")
        await this.#checkLists(transport, client, reader);
    }
    await (reader === "backend" ? this.#checkTenantExport() : this.#checkUserExport(reader));
    this.#expectEqual("no view has", this.#sight.also.filter(x => !this.#seen.has(x)), []);
    return this;
  }

  async #backend(transport: Transport): Promise<Client> {
    const { scene } = this.stage;
    return transport === "http" ? scene.http(await scene.fullKey())
      : (await scene.socket(transport)).logIn(await scene.fullKey());
  }

  #expectEqual(what: string, actual: unknown[], expected: unknown[]): void {
    if (String(actual) !== String(expected))
      this.problems.push(`${this.reader}, ${what}: expected [${expected.join(" ")}], got [${actual.join(" ")}]`);
  }

  /** Searches the whole response, so it also finds a word in a field that no check knows. */
  #expectOnly(view: string, response: unknown, allowed: string[]): void {
    const words = this.stage.wordsIn(response);
    words.forEach(x => this.#seen.add(x));
    this.#expectEqual(`${view} leaks`, words.filter(x => ![...allowed, ...this.#sight.also].includes(x)), []);
    ++this.views;
  }

  async #checkHistory(transport: Transport, client: Client): Promise<void> {
    const view = `folded history over ${transport}`;
    const fields = { conversation: this.stage.conversation, folded: true, shared: true, from: 1, ...everything };
    const outcome = await ask(client, "history", fields);
    const page = outcome.code === "unknown_conversation" ? { messages: [] }
      : bodyOf<{ messages: Fields[] }>(outcome, `${this.reader}, ${view}`);
    const messages = page.messages.filter(x => !x.event_kind);
    const inEach = (field: string) => messages.flatMap(x => this.stage.wordsIn(x[field]));
    this.#expectOnly(view, outcome, this.#sight.timeline);
    this.#expectEqual(view, inEach("text"), this.#sight.timeline);
    this.#expectEqual(`own reactions in ${view}`, inEach("own_reactions"), this.#sight.ownReactions);
    this.#expectOnly(`history over ${transport}`, await ask(client, "history", { ...fields, folded: false }),
      [...this.#sight.timeline, ...this.#sight.records]);
  }

  async #checkLists(transport: Transport, client: Client, person: Person): Promise<void> {
    const read = async (fields: Fields) =>
      bodyOf<ListPage>(await ask(client, "conversations", { which: "all", ...everything, ...fields }), "the list");
    const { timeline, records } = this.#sight;
    for (const form of ["previews", "compact"])
      for (const changed_since of [undefined, this.stage.cursors.get(person)]) {
        const view = `${changed_since ? "list changes" : "list"} with ${form} over ${transport}`;
        const page = await read({ [form]: true, ...changed_since && { changed_since } });
        this.#expectOnly(view, page, [...timeline, ...records]);
        this.#expectEqual(view, this.stage.wordsIn(page.conversations.map(x => x.preview)), timeline.slice(-1));
        this.#expectEqual(`too_old in ${view}`, [!!page.too_old], [false]);
      }
    const changed_since = this.stage.lastCursors.get(person);
    if (changed_since)
      this.#expectEqual(`rows that changed after the stay, over ${transport}`,
        (await read({ changed_since, previews: true })).conversations.map(x => JSON.stringify(x)), []);
  }

  #checkExport(view: string, content: unknown): void {
    const { exported, records } = this.#sight;
    this.#expectOnly(view, content, [...exported, ...records]);
    this.#expectEqual(`${view} lacks`, exported.filter(x => !this.stage.wordsIn(content).includes(x)), []);
  }

  async #checkUserExport(person: Person): Promise<void> {
    const pages: { next?: string }[] = [];
    do {
      const fields = { name: this.stage.name(person), page: pages.at(-1)?.next };
      pages.push(await this.stage.sceneOf(person).manage("export_user", fields));
    } while (pages.at(-1)!.next);
    this.#checkExport("the user's export", pages);
  }

  async #checkTenantExport(): Promise<void> {
    const [own, far] = await Promise.all([exportTenant(this.stage.scene), exportTenant(this.stage.farScene)]);
    this.#checkExport("the tenant's export", own);
    this.#expectEqual("another tenant's export", this.stage.wordsIn(far), []);
  }
}

async function exportTenant(scene: Scene): Promise<string> {
  const { node } = scene.deployment;
  const keyFile = `${node.dataDir}/${scene.tenant}.key`;
  writeFileSync(keyFile, (await scene.fullKey()).bearer!, { mode: 0o600 });
  return node.parleyctl("export", "--tenant", scene.tenant, "--connect", `127.0.0.1:${node.port}`,
    "--api-key-file", keyFile);
}
