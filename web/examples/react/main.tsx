import { connect, type Conversation } from "parley-chat";
import { StrictMode, useEffect, useMemo, useState, useSyncExternalStore } from "react";
import { createRoot } from "react-dom/client";

function Messages({ conversation }: { conversation: Conversation }) {
  const view = useMemo(() => conversation.view(), [conversation]);
  const messages = useSyncExternalStore(view.subscribe, view.get);
  return <>
    <ul>{messages.map(m => <li key={m.key}>{m.sender}: {m.text ?? "…"}</li>)}</ul>
    <form action={form => void conversation.send(form.get("text") as string)}>
      <input name="text" aria-label="Message" required /> <button>Send</button>
    </form>
  </>;
}

function App({ user, peer }: { user: string; peer: string }) {
  const [conversation, setConversation] = useState<Conversation>();
  useEffect(() => {
    const chat = connect("http://127.0.0.1:7710", { user, login: () => ({ password: prompt("Password") ?? "" }) });
    setConversation(chat.with(peer));
    return () => void chat.close();
  }, [user, peer]);
  return conversation && <Messages conversation={conversation} />;
}

createRoot(document.querySelector("main")!).render(<StrictMode><App user="ada" peer="bob" /></StrictMode>);
