// The content matrix: what happens in a conversation, and which of its marker words each person then sees.
//
// Write each expectation from the manual (docs/), never from the engine. If the node shows something else, fix the
// node or the manual. The users `stranger` and `far` are in every story, and see nothing.

import { until } from "../../../../web/test/wait.js";
import { inSeconds } from "../values.js";
import { marker, type Person, type Stage } from "./stage.js";

/** Each field is a list of words with blanks between them. Any other marker word in a response is a leak. */
export interface Sight {
  /** The texts of folded history, in their order. The last one is the list's preview. */
  timeline: string;
  /** The texts that the user's export must have. By default those of the timeline, and else it has no others. */
  exported?: string;
  /** Words that are no current text, such as a title or a reaction. At least one view must show each. */
  also?: string;
  /** Words of records that the person may see, such as an earlier version. No preview or folded history has them. */
  records?: string;
  /** The `own_reactions` in folded history. */
  ownReactions?: string;
}

export interface Story {
  name: string;
  play: (s: Stage) => Promise<void>;
  /** A string is the timeline. `backend` reads folded history, and exports the tenant with parleyctl. */
  sees: Partial<Record<Person, string | Sight>> & { backend: string | Sight };
}

const both = (sight: string | Sight) => ({ author: sight, member: sight });
const all = (sight: string | Sight) => ({ ...both(sight), backend: sight });

export const stories: Story[] = [
  // Stays (build/protocol.md, "History" and "Incremental sync"; build/messages.md, "History")
  {
    name: "a late joiner has no earlier message",
    play: async s => {
      await s.room();
      await s.say("early");
      await s.join("late");
    },
    sees: { ...all("early"), late: "" },
  },
  {
    name: "a late joiner has no text of an earlier message, by an edit or a quote",
    play: async s => {
      await s.room();
      const early = await s.say("early");
      await s.join("late");
      await s.say("reply", { reply_to: early });
      await s.revise("author", early, "edit", s.content("edited"));
      await s.revise("member", early, "react", { reaction: marker("thumb") });
    },
    sees: {
      author: { timeline: "edited reply", also: "thumb", records: "early" },
      member: { timeline: "edited reply", also: "thumb", records: "early", ownReactions: "thumb" },
      late: { timeline: "reply", records: "thumb" },
      backend: { timeline: "edited reply", also: "thumb" },
    },
  },
  {
    name: "shared history begins with the setting, and ends for a member who leaves",
    play: async s => {
      await s.room();
      await s.say("private");
      await s.changeRoom({ history: "shared" });
      await s.say("shared", { mentions: [] });
      await s.join("late");
      await s.join("former");
      await s.say("joined");
      await s.leave("former");
    },
    sees: {
      ...all("private shared joined"),
      member: { timeline: "private shared joined", exported: "private joined" },
      late: { timeline: "shared joined", exported: "joined" },
      former: "joined",
    },
  },
  ...(["leave", "ban"] as const).map((departure): Story => ({
    name: `a former member learns nothing after a ${departure}`,
    play: async s => {
      await s.room(["former"]);
      const seen = await s.say("seen");
      await s[departure]("former");
      await s.expectNoChanges("former");
      await s.revise("author", seen, "edit", s.content("edited"));
      await s.revise("author", seen, "react", { reaction: marker("thumb") });
      await s.changeRoom({ title: marker("title") });
      await s.changeRoom({ data: { note: marker("data") } });
      await s.say("later");
    },
    sees: {
      author: { timeline: "edited later", also: "thumb title data", records: "seen", ownReactions: "thumb" },
      member: { timeline: "edited later", also: "thumb title data", records: "seen" },
      backend: { timeline: "edited later", also: "thumb title data" },
      former: "seen",
    },
  })),
  {
    name: "a member who returns has nothing from between the stays",
    play: async s => {
      await s.room(["former"]);
      await s.say("first");
      await s.leave("former");
      await s.say("between");
      await s.join("former");
    },
    sees: { ...all("first between"), former: "first" },
  },

  // Edits and deletions (build/messages.md, "Editing and deleting"; use/conversations.md, "Previews")
  {
    name: "an edit replaces the text",
    play: async s => {
      await s.room();
      await s.revise("author", await s.say("draft"), "edit", s.content("final"));
    },
    sees: { ...both({ timeline: "final", records: "draft" }), backend: "final" },
  },
  {
    name: "a recall removes all versions, also for a former member",
    play: async s => {
      await s.room(["former"]);
      await s.say("kept");
      const seq = await s.say("draft");
      await s.revise("author", seq, "edit", s.content("final"));
      await s.leave("former");
      await s.expectNoChanges("former");
      await s.revise("author", seq, "recall");
    },
    sees: { ...all("kept"), former: "kept" },
  },
  {
    name: "an operator's erasure removes the message",
    play: async s => {
      await s.room(["former"]);
      await s.say("kept");
      const seq = await s.say("erased");
      await s.leave("former");
      await s.expectNoChanges("former");
      await s.scene.deployment.node.parleyctl("erase", "message", s.conversation, String(seq), "--yes", "--hide-only");
    },
    sees: { ...all("kept"), former: "kept" },
  },
  {
    name: "a message that a member has hidden is gone only for that member",
    play: async s => {
      await s.room();
      await s.say("kept");
      await s.ask("member", "hide", { conversation: s.conversation, seqs: [await s.say("hidden")] });
    },
    sees: { ...all("kept hidden"), member: "kept" },
  },
  {
    name: "a deleted conversation leaves nothing",
    play: async s => {
      await s.room(["former"], { title: marker("title") });
      await s.say("deleted");
      await s.leave("former");
      const fields = { conversation: s.conversation };
      await s.scene.manage("delete_conversation", fields);
      await until(async () =>
        (await s.scene.manage<{ state: string }>("get_conversation_deletion", fields)).state === "deleted");
    },
    sees: { ...all(""), former: "" },
  },

  // Messages that are no preview (build/threads.md, "Thread-only replies"; build/scheduled.md)
  {
    name: "a thread-only reply is not in the timeline, and is no preview",
    play: async s => {
      await s.room([], { type: "team" });
      await s.say("reply", { thread: await s.say("root") });
    },
    sees: all({ timeline: "root", exported: "root reply", records: "reply" }),
  },
  {
    name: "a scheduled message is only in its author's export and the tenant's",
    play: async s => {
      await s.room();
      await s.say("sent");
      await s.ask("author", "schedule", { to: s.conversation, ...s.content("waiting"), at: inSeconds(86_400) });
    },
    sees: { ...all({ timeline: "sent", exported: "sent waiting" }), member: "sent" },
  },

  // Exports (build/gdpr.md, "Export a user's data"; build/import.md, "Export contents")
  {
    name: "a user's export lacks the messages in a room that do not name the user",
    play: async s => {
      await s.room();
      await s.say("named");
      await s.say("unnamed", { mentions: [] });
    },
    sees: { ...all("named unnamed"), member: { timeline: "named unnamed", exported: "named" } },
  },

  // Blocks and privacy settings (use/people.md, "Blocking" and "Privacy settings")
  {
    name: "nothing of a blocked user reaches the blocker",
    play: async s => {
      const before = await s.tell("blocker", "before");
      await s.changeContact("blocker", "block");
      await s.expectNoChanges("blocker");
      await s.tell("blocker", "during");
      await s.revise("author", before, "edit", { text: marker("edited") });
      await s.revise("author", before, "react", { reaction: marker("thumb") });
    },
    sees: {
      author: { timeline: "edited during", also: "thumb", records: "before", ownReactions: "thumb" },
      blocker: "before",
      backend: { timeline: "edited during", also: "thumb" },
    },
  },
  {
    name: "nothing from the time of a block reaches the blocker after it",
    play: async s => {
      const before = await s.tell("blocker", "before");
      await s.changeContact("blocker", "block");
      await s.revise("author", before, "edit", { text: marker("edited") });
      await s.revise("author", before, "react", { reaction: marker("thumb") });
      await s.tell("blocker", "during");
      await s.changeContact("blocker", "unblock");
    },
    sees: {
      author: { timeline: "edited during", also: "thumb", records: "before", ownReactions: "thumb" },
      blocker: "before",
      backend: { timeline: "edited during", also: "thumb" },
    },
  },
  {
    name: "a blocker still sees the blocked user's messages in a room",
    play: async s => {
      await s.room(["blocker"]);
      await s.changeContact("blocker", "block");
      await s.say("public");
    },
    sees: { ...all("public"), blocker: "public" },
  },
  {
    name: "a stranger's messages are held",
    play: async s => {
      await s.ask("member", "set_privacy", { write: "nobody" });
      await s.tell("member", "held");
    },
    sees: { ...all("held"), member: "" },
  },
  {
    name: "an invited user has no message",
    play: async s => {
      await s.room();
      await s.ask("invited", "set_privacy", { add: "nobody" });
      await s.ask("author", "invite", { room: s.conversation, members: [s.name("invited")] });
      await s.say("inside");
    },
    sees: { ...all("inside"), invited: "" },
  },

  // Hidden members (build/permissions.md, "Room types")
  {
    name: "members see who joins",
    play: async s => {
      await s.room();
      await s.say("hello");
      await s.add("lurker");
      await s.join("lurker");
    },
    sees: all({ timeline: "hello", also: "lurker" }),
  },
  {
    name: "a room type hides who joins, also from before the room had the type",
    play: async s => {
      await s.room();
      await s.add("lurker");
      await s.join("lurker");
      await s.say("hello");
      await s.changeRoom({ type: "audience" });
      await s.leave("lurker");
      await s.join("lurker");
    },
    sees: { ...all({ timeline: "hello", also: "lurker" }), member: "hello" },
  },
];

/** The room types that the stories use. */
export const roomTypes = {
  team: { threads_apart: true },
  audience: { roles: [{ name: "member", can: ["write", "leave"] }], hide_member_events: true },
};
