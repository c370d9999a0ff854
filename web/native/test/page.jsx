// The screens in a page, through react-native-web.

import { connect } from "parley-chat";
import { ChatScreen, ConversationList } from "parley-chat/native-ui";
import { ChatProvider } from "parley-chat/react";
import { useState } from "react";
import { createRoot } from "react-dom/client";

const { url, token, room, at } = window.given;
const chat = connect(url, { user: token.name, login: () => token });

function App() {
  const [open, setOpen] = useState(room && chat.conversation(room));
  const [thread, setThread] = useState();
  return !open ? <ConversationList onOpen={setOpen} />
    : <ChatScreen conversation={open} at={at} thread={thread} onOpenThread={setThread} pickFiles={async () => []} />;
}

createRoot(document.querySelector("main")).render(<ChatProvider chat={chat}><App /></ChatProvider>);
