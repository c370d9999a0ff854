// The steps in which users write and manage conversations, on the phone or over HTTP.

import type { Call } from "../adapter.js";
import { photoMessage, pictureOf } from "../pictures.js";
import type { Commands, Draft } from "../protocol.js";
import type { Step, Turn } from "./step.js";
import type { ApiRecord } from "./world.js";

async function outcomeOf(call: Call<object>): Promise<string> {
  return await call.queued ? "queued" : call.done.then(() => "done", (error: Error) => error.message);
}

/** A history may break the rules of a conversation, so the node's refusal is only logged. */
function request({ author }: Turn, method: string, path: string, body?: object, user = author): Promise<unknown> {
  return user.http<object>(method, path, body).then(answer => "seq" in answer ? answer.seq : "done", (error: Error) => {
    const code = /"code":\s*"(\w+)"/.exec(error.message)?.[1];
    if (!code || code === "malformed")
      throw error;
    return code;
  });
}

function queueMessage({ ledger, conversation, text }: Turn, start: () => Call<object>): Promise<string> {
  ledger.queuing(conversation, text);
  const call = start();
  call.done.catch(({ code }: { code: string }) => ledger.refused(text, code));
  return outcomeOf(call);
}

function send(turn: Turn, more: Partial<Draft> = {}): Promise<unknown> {
  const [to, draft] = [turn.conversation.id, { text: turn.text, ...more }];
  return turn.onPhone ? queueMessage(turn, () => turn.phone.client.start("send", { to, ...draft }))
    : request(turn, "POST", `conversations/${to}/messages`, draft);
}

/** Runs `action` for a message that the author sees, mostly a recent one. If none fits, it tries the rooms. */
function withMessage(action: (turn: Turn, seq: number) => Promise<unknown>,
  fits: (message: ApiRecord, turn: Turn) => unknown = () => true): Step["run"] {
  return async turn => {
    const { world, author, dice } = turn;
    for (const conversation of new Set([turn.conversation, ...world.conversations.filter(x => !x.peer)])) {
      const records = await world.records(conversation);
      const visible = author === world.ada ? records : await world.records(conversation, author);
      const messages = visible.filter(x => x.type === "message" && fits(x, turn));
      const seq = dice.pick(dice.oneIn(5) ? messages : messages.slice(-4))?.seq;
      if (seq)
        return `on ${conversation.label} ${seq}: ${String(await action({ ...turn, conversation }, seq))}`;
    }
    return "no message fits";
  };
}

const isOwn = (message: ApiRecord, { author }: Turn) => message.sender === author.name;
const pathOf = ({ conversation }: Turn, seq: number) => `conversations/${conversation.id}/messages/${seq}`;

function onPhone<C extends "edit" | "recall" | "react" | "vote" | "read">(turn: Turn, command: C,
  fields: Omit<Commands[C][0], "to">): Promise<string> {
  return outcomeOf(turn.phone.client.start(command, { ...fields, to: turn.conversation.id }));
}

function react(turn: Turn, seq: number, on: boolean): Promise<unknown> {
  const reaction = turn.dice.pick(["a", "b"]);
  return turn.onPhone ? onPhone(turn, "react", { seq, reaction, on })
    : request(turn, on ? "PUT" : "DELETE", `${pathOf(turn, seq)}/reactions?reaction=${reaction}`);
}

function vote(turn: Turn, seq: number): Promise<unknown> {
  const options = turn.dice.pick([[0], [1], [0], [1], []]);
  return turn.onPhone ? onPhone(turn, "vote", { seq, options })
    : request(turn, "PUT", `${pathOf(turn, seq)}/vote`, { options });
}

function manageRoom(turn: Turn, method: string, path: string, body?: object): Promise<unknown> {
  const { conversation: { id, peer }, world } = turn;
  return peer ? Promise.resolve("not a room") : request(turn, method, `rooms/${id}${path}`, body, world.bob);
}

function changeStay(turn: Turn, contactAction: string, changeRoom: () => Promise<unknown>): Promise<unknown> {
  const { conversation: { peer }, world } = turn;
  return peer ? request(turn, "POST", `contacts/@${peer.name}/${contactAction}`, {}, world.ada) : changeRoom();
}

export const chatSteps: Record<string, Step> = {
  send: { weight: 260, run: turn => send(turn) },
  mention: { weight: 40, run: turn => send(turn, { mentions: ["ada"] }) },
  quote: { weight: 20, run: withMessage((turn, seq) => send(turn, { reply_to: seq })) },
  reply: { weight: 70, run: withMessage((turn, seq) => send(turn, { thread: seq }), x => !x.thread) },
  poll: { weight: 30, run: turn => send(turn, { poll: { options: ["a", "b"] } }) },
  file: {
    weight: 10,
    run: turn => queueMessage(turn,
      () => turn.phone.client.beginFile(turn.conversation.id, "a.txt", `bytes of ${turn.text}`, turn.text)),
  },
  photo: {
    weight: 30,
    async run(turn) {
      const author = turn.conversation.peer ?? turn.world.eve;
      const message = await photoMessage(author, turn.text);
      return request(turn, "POST", `conversations/${turn.conversation.id}/messages`, message, author);
    },
  },
  vote: { weight: 50, run: withMessage(vote, x => x.poll) },
  edit: {
    weight: 70,
    run: withMessage((turn, seq) => turn.onPhone ? onPhone(turn, "edit", { seq, text: turn.text })
      : request(turn, "PATCH", pathOf(turn, seq), { text: turn.text }), (x, turn) => isOwn(x, turn) && !x.poll),
  },
  recall: {
    weight: 50,
    run: withMessage((turn, seq) =>
      turn.onPhone ? onPhone(turn, "recall", { seq }) : request(turn, "DELETE", pathOf(turn, seq)), isOwn),
  },
  hide: {
    weight: 20,
    run: withMessage((turn, seq) => request(turn, "DELETE", `${pathOf(turn, seq)}?for=me`, undefined, turn.world.ada)),
  },
  react: { weight: 80, run: withMessage((turn, seq) => react(turn, seq, true)) },
  unreact: { weight: 40, run: withMessage((turn, seq) => react(turn, seq, false), x => x.reactions) },
  read: {
    weight: 50,
    run: withMessage((turn, seq) => turn.onPhone ? onPhone(turn, "read", { seq })
      : request(turn, "PUT", `conversations/${turn.conversation.id}/read`, { seq })),
  },
  mark: {
    weight: 15,
    run: withMessage((turn, seq) => request(turn, "PATCH", `conversations/${turn.conversation.id}`,
      turn.dice.pick([{ unread_from: seq }, { hidden: true }, { pinned: true }, { pinned: false }]), turn.world.ada)),
  },
  pin: {
    weight: 30,
    run: withMessage((turn, seq) => manageRoom(turn, turn.dice.oneIn(4) ? "DELETE" : "PUT", `/pins/${seq}`)),
  },
  /** The timers are long, so that only the steps that move the clock let messages expire. */
  timer: {
    weight: 20,
    run: turn => request(turn, "PATCH", `conversations/${turn.conversation.id}/disappearing`,
      { seconds: turn.dice.pick([3600, 3600, 3 * 86_400, 0]) }, turn.conversation.peer ?? turn.world.bob),
  },
  retention: {
    weight: 8,
    run: turn => manageRoom({ ...turn, conversation: turn.world.conversations.find(x => x.label === "brief")! },
      "PATCH", "", { keep: turn.dice.pick([{ seconds: 86_400 }, { messages: 10 }]) }),
  },
  leave: {
    weight: 12,
    run(turn) {
      turn.phone.threads.delete(turn.conversation);
      return changeStay(turn, "block", () => manageRoom(turn, "DELETE", "/members/@ada"));
    },
  },
  return: {
    weight: 50,
    run: turn => changeStay(turn, "unblock", () => manageRoom(turn, "POST", "/members", { members: ["ada"] })),
  },
  picture: {
    weight: 10,
    run: turn => manageRoom(turn, "PATCH", "", { picture: pictureOf(`picture ${turn.number}`).toString("base64") }),
  },
  title: { weight: 10, run: turn => manageRoom(turn, "PATCH", "", { title: `title ${turn.number}` }) },
};
