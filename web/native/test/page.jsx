// The screens in a page, through react-native-web. The adapters stand in for a phone, and record their calls.

import { connect } from "parley-chat";
import { ChatLook, ChatScreen, Messenger } from "parley-chat/native-ui";
import { ChatProvider } from "parley-chat/react";
import { createRoot } from "react-dom/client";
import { Text, View } from "react-native";

const { url, token, room, at, look, withParts, without = [] } = window.given;
const chat = connect(url, { user: token.name, login: () => token });
const calls = window.calls = [];

async function paintPhoto() {
  const canvas = new OffscreenCanvas(300, 200);
  canvas.getContext("2d").fillRect(0, 0, 150, 200);
  return new File([await canvas.convertToBlob()], "photo.png", { type: "image/png" });
}

const adapters = {
  copy: text => calls.push(["copy", text]),
  openLink: link => calls.push(["openLink", link]),
  pickFiles: async () => [new File(["The plan"], "plan.txt", { type: "text/plain" })],
  pickPhotos: async () => [await paintPhoto()],
  takePhoto: () => Promise.reject(Object.assign(new Error("denied"), { code: "no_permission" })),
  play(link, onStatus) {
    void fetch(link).then(answer => answer.text()).then(sound => calls.push(["play", sound]));
    onStatus({ positionMs: 3000 });
    return Object.fromEntries(["pause", "resume", "seek", "release"].map(name => [name, () => calls.push([name])]));
  },
  record: async () => ({
    level: () => 0.3 + 0.6 * Math.random(), stop: async () => new File(["la la"], "voice.m4a", { type: "audio/mp4" }),
  }),
};
without.forEach(name => delete adapters[name]);

const parts = {
  row: ({ title, unread }) => <Text>{`${title} has ${unread}`}</Text>,
  header: ({ title }) => <Text>{`In ${title}`}</Text>,
  messageBody: ({ text, children }) => <View>{children}<Text>{`${text.length} letters`}</Text></View>,
  composerButtons: ({ insert, children }) => <><Text onPress={() => insert("Thanks!")}>Thank</Text>{children}</>,
};

createRoot(document.querySelector("main")).render(
  <ChatProvider chat={chat}>
    <ChatLook adapters={adapters} parts={withParts && parts} {...look}>
      {room ? <ChatScreen conversation={chat.conversation(room)} at={at} /> : <Messenger />}
    </ChatLook>
  </ChatProvider>,
);
