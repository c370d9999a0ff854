// Answers every text. Create the account "echo" and install the package parley-chat, then:
//
//   PASSWORD=... node bot.mjs http://127.0.0.1:7710

import { connect } from "parley-chat";

const chat = connect(process.argv[2] ?? "http://127.0.0.1:7710", {
  user: "echo",
  login: () => ({ password: process.env.PASSWORD ?? "" }),
});

chat.on("state", state => console.log(state.text));
chat.on("message", ({ conversation, seq, sender, text }) => {
  if (text && sender !== chat.user)
    chat.conversation(conversation).send({ text: `${sender} wrote: ${text}`, reply_to: seq }).catch(console.error);
});
