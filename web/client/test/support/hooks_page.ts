// A page that uses the hooks for the list and the messages, under StrictMode.

import { createElement as h, StrictMode, useState, type ReactElement } from "react";
import { createRoot } from "react-dom/client";

import { connect, type Conversation } from "../../src/index.js";
import { ChatProvider, useConnection, useConversations, useMessages, useTyping } from "../../src/react.js";

function Inbox(): ReactElement {
  const { conversations, totals } = useConversations({ limit: 10 });
  const [open, setOpen] = useState<Conversation | undefined>(first);
  const { messages, loaded, error, older } = useMessages(open, { last: 2 });
  return h("main", null,
    h("p", { id: "state" }, useConnection().name),
    h("p", { id: "unread" }, totals.unread),
    h("p", { id: "typing" }, useTyping(open).join()),
    h("p", { id: "messages" }, loaded ? messages.map(x => x.text).join() : "not loaded"),
    h("p", { id: "error" }, error?.code),
    h("button", { onClick: () => void older() }, "older"),
    conversations.map(x => h("button", { key: x.id, onClick: () => setOpen(x) }, x.title)));
}

const { url, user, jwt, room, peer } = Object.fromEntries(new URLSearchParams(location.search));
const chat = connect(url!, { user: user!, login: () => ({ jwt: jwt! }) });
const first = room ? chat.conversation(room) : peer ? chat.with(peer) : undefined;
createRoot(document.body).render(h(StrictMode, null, h(ChatProvider, { chat }, h(Inbox))));
