// A page that signs in by itself, and gives a test the results of the hooks for one room. It runs under StrictMode.

import { createElement as h, StrictMode, useEffect, useState, type ReactNode } from "react";
import { createRoot } from "react-dom/client";

import * as hooks from "../../src/react.js";

const { url, room, peer, root: seq } = Object.fromEntries(new URLSearchParams(location.search));

function useAll() {
  const chat = hooks.useChat();
  const conversation = chat.conversation(room!);
  const [query, setQuery] = useState("");
  const [watchesTwice, setWatchesTwice] = useState(true);
  hooks.usePresence(watchesTwice ? peer : undefined);
  return {
    chat, setQuery, setWatchesTwice, watchesTwice,
    name: hooks.useNames().nameOf(peer!),
    presence: hooks.usePresence(peer),
    asked: hooks.useContacts("asked"),
    invitations: hooks.useInvitations(),
    createsRooms: hooks.useRights()("create_rooms"),
    pins: hooks.usePermissions(conversation)("pin"),
    members: hooks.useMembers(conversation),
    room: hooks.useRoom(conversation),
    watch: hooks.useWatch(conversation),
    messages: hooks.useMessages(conversation).messages.filter(x => x.type === "message"),
    lines: hooks.useMessages(conversation).messages.map(hooks.useMessageText({ texts: { recalled: "Gone" } })),
    list: hooks.useConversations().conversations,
    growing: hooks.useGrowing(conversation),
    signals: hooks.useSignals(conversation),
    threads: hooks.useThreads(conversation).threads,
    thread: hooks.useThread(conversation, Number(seq)),
    composer: hooks.useComposer(conversation),
    inThread: hooks.useComposer(conversation, { thread: Number(seq) }),
    here: hooks.useSearch(query, conversation),
    everywhere: hooks.useSearch(query),
    directory: hooks.useDirectory(query),
  };
}

export type Results = ReturnType<typeof useAll>;
export type Show = typeof show;

function Probe(): ReactNode {
  const results = useAll();
  useEffect(() => void Object.assign(window, { results }));
  return h("p", null, results.chat.user);
}

const root = createRoot(document.querySelector("main")!);

function show(props: Partial<Exclude<hooks.ChatProviderProps, { chat: object }>>): void {
  root.render(h(StrictMode, null, h(hooks.ChatProvider, {
    url: url!, onError: () => undefined, ...props,
    fallback: ({ error, retry }) => error && h("button", { onClick: retry }, error.message),
  }, h(Probe))));
}

Object.assign(window, { show });
