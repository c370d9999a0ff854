"use client";

import { useChat, useComposer, useNames } from "parley-chat/react";
import { ChatView, type PartProps } from "parley-chat/react-ui";

const topics = ["Wo ist mein Paket?", "Ich brauche eine Rechnung."];

function Header({ conversation }: PartProps<"header">) {
  const { titleOf } = useNames();
  return <div className="heading"><h2>{titleOf(conversation)}</h2><small>Montag bis Freitag, 9–17 Uhr</small></div>;
}

function Body({ message, children }: PartProps<"messageBody">) {
  const order = message.data?.order;
  return <>{typeof order === "number" && <span className="order">Bestellung {order}</span>}{children}</>;
}

export function Support() {
  const conversation = useChat().with("support");
  const { setText } = useComposer(conversation); // It has the same draft as the chat below.
  return <>
    <p className="topics">{topics.map(topic => <button key={topic} onClick={() => setText(topic)}>{topic}</button>)}</p>
    <ChatView conversation={conversation} parts={{ header: Header, messageBody: Body }}
      texts={{ de: { message: "Deine Frage" } }} />
  </>;
}
