// The JavaScript SDK does not ask for what it has, or what the node pushes
// (docs/build/protocol.md, "Compact updates").

import assert from "node:assert/strict";
import { it } from "node:test";

import { LiveList, type LiveListOptions } from "../../../web/client/src/list.js";
import { connect, memory, type Chat, type ListPage, type Store } from "../../../web/client/src/node.js";
import { defer, suite } from "../../../web/test/suite.js";
import { startJwtNode, User } from "../../../web/test/users.js";
import { becomes, until } from "../../../web/test/wait.js";
import { FrameProxy } from "../frame_proxy.js";

const node = await startJwtNode();

/** A user's device with a cache, behind a proxy that records its frames. */
class Phone {
  chat!: Chat;
  readonly #store: Store = { ...memory(), optionalTables: ["pins", "details", "people"] };

  constructor(readonly user: User, readonly proxy: FrameProxy) {
    defer(() => this.chat.close().then(() => proxy.stop()));
  }

  static async create(): Promise<Phone> {
    return new Phone(await User.create(node), await new FrameProxy(node.port).start());
  }

  async start(options?: LiveListOptions): Promise<LiveList> {
    await (this.chat as Chat | undefined)?.close();
    this.proxy.log.length = 0;
    const { name, jwt } = this.user;
    this.chat = connect(this.proxy.url, { user: name, store: this.#store, login: () => ({ jwt }) });
    const list = new LiveList(this.chat, { with: ["people"], ...options });
    defer(list.subscribe(() => undefined));
    await until(() => list.get().loaded);
    return list;
  }

  /** The requests for the list that do not ask for its changes. */
  pagesAsked(): number {
    return this.proxy.frames("> conversations").filter(x => !x.value.with_cursor).length;
  }

  async addRooms(count: number): Promise<void> {
    for (let number = 0; number < count; ++number)
      await this.user.http("POST", "rooms", { title: `room ${number}` });
  }

  async titlesOverHttp(): Promise<string[]> {
    const titles = [];
    for (let query: string | undefined = ""; query !== undefined;) {
      const { conversations, next }: ListPage = await this.user.http("GET", `conversations?${query}`);
      titles.push(...conversations.map(x => x.title));
      query = next && `page=${next}`;
    }
    return titles;
  }
}

const titles = (list: LiveList) => list.get().conversations.map(x => x.title);

suite("compact updates", () => node.remove(), () => {
  it("start a list from its cache, with current names, totals and further pages", async () => {
    const [phone, bob] = [await Phone.create(), await User.create(node)];
    await bob.send(phone.user, "old");
    await phone.addRooms(4);
    await phone.start();
    await phone.chat.close();
    await bob.http("PATCH", "me", { display_name: "Robert" });
    await phone.user.http("PATCH", `conversations/@${bob.name}`, { pinned: true });
    const list = await phone.start({ limit: 2 });
    const all = await phone.titlesOverHttp();
    assert.deepEqual([titles(list), list.get().hasMore], [all.slice(0, 2), true]);
    assert.deepEqual(list.get().totals, { total: 5, unread: 1, muted_unread: 0, mentions: 0 });
    assert.equal(phone.chat.profiles.get(bob.name)?.display_name, "Robert");
    while (await list.more());
    assert.deepEqual([titles(list), phone.pagesAsked()], [all, 0]);
  });

  it("read the pages that a cache lacks", async () => {
    const phone = await Phone.create();
    await phone.addRooms(270);
    await phone.start();
    const list = await phone.start({ limit: 100 });
    const all = await phone.titlesOverHttp();
    assert.deepEqual(titles(list), all.slice(0, 100));
    assert.deepEqual(phone.proxy.frames("> conversations").filter(x => x.value.limit === 100), []);
    await becomes(() => list.get().totals.total, 270);
    while (await list.more());
    assert.deepEqual(titles(list), all);
  });

  it("give a view the profile of a new sender, and a row the counts of a mark", async () => {
    const [phone, bob] = [await Phone.create(), await User.create(node)];
    await bob.http("PATCH", "me", { display_name: "Robert" });
    await phone.start();
    const chat = phone.chat.with(bob.name);
    const view = chat.view({ with: ["people"] });
    const shown: unknown[] = [];
    defer(view.subscribe(all => shown.push(all[0] && phone.chat.profiles.get(all[0].sender)?.display_name)));
    await view.loaded;
    await bob.send(phone.user, "one");
    await becomes(() => shown.at(-1), "Robert");
    assert.equal((await phone.proxy.seen("< people")).id, undefined);
    await bob.send(phone.user, "two");
    await becomes(() => chat.info?.unread, 2);
    await chat.read(1);
    assert.deepEqual([chat.info?.read, chat.info?.unread, chat.last?.text], [1, 1, "two"]);
    assert.equal(phone.proxy.frames("< counts").length, 1);
  });

  it("keep a list's names and its first page complete", async () => {
    const [phone, bob] = [await Phone.create(), await User.create(node)];
    await bob.http("PATCH", "me", { display_name: "Robert" });
    await phone.addRooms(4);
    const list = await phone.start({ limit: 2 });
    for (const { id } of list.get().conversations)
      await phone.user.http("PATCH", `conversations/${id}`, { hidden: true });
    await becomes(() => titles(list), await phone.titlesOverHttp());
    await phone.user.send(bob, "from another device");
    await becomes(() => phone.chat.profiles.get(bob.name)?.display_name, "Robert");
  });

  it("ask for a profile whose push is lost", async () => {
    const [phone, bob] = [await Phone.create(), await User.create(node)];
    await bob.http("PATCH", "me", { display_name: "Robert" });
    await phone.start();
    phone.proxy.intercept("< people", frame => !frame.id);
    phone.proxy.rewrite("< conversations", page => delete page.people);
    const view = phone.chat.with(bob.name).view({ with: ["people"] });
    defer(view.subscribe(() => undefined));
    await view.loaded;
    await bob.send(phone.user, "one");
    await becomes(() => phone.chat.profiles.get(bob.name)?.display_name, "Robert");
  });
});
