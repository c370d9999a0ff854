import { webcrypto } from "node:crypto";
import { mkdtempSync, readdirSync, readFileSync, rmSync, statSync } from "node:fs";
import { tmpdir } from "node:os";

import { configure, fireEvent, render, screen, waitFor } from "@testing-library/react-native";
import { openDatabaseAsync } from "expo-sqlite";
import { connect, ParleyError } from "parley-chat";
import { fileFrom } from "parley-chat/native";
import { ChatLook, ChatScreen, Messenger } from "parley-chat/native-ui";
import { ChatProvider } from "parley-chat/react";
import * as sealed from "parley-chat/sealed";
import { sqliteStore } from "parley-chat/store";
import { startNode } from "parley-chat/testing";
import { DeviceEventEmitter, StyleSheet, Text } from "react-native";

import { Proxy } from "../../test/proxy";
import { timeout } from "../../test/wait";
import { Chats, openChat } from "../node_modules/.readme/app";
import { Clipboard, files as phoneFiles, played } from "./expo_mocks";

let mockFolder;
jest.mock("@react-native-community/netinfo", () => ({ addEventListener: () => () => undefined }), { virtual: true });
jest.mock("expo-sqlite", () => ({
  openDatabaseAsync: name =>
    jest.requireActual("../../client/test/support/expo_sqlite").openDatabaseAsync(`${mockFolder}/${name}`),
}), { virtual: true });
jest.mock("react-native-safe-area-context", () => ({
  SafeAreaProvider: ({ children }) => children, useSafeAreaInsets: () => ({ top: 47, bottom: 34, left: 0, right: 0 }),
}), { virtual: true });
jest.mock("expo-audio", () => jest.requireActual("./expo_mocks").Audio, { virtual: true });
jest.mock("expo-clipboard", () => jest.requireActual("./expo_mocks").Clipboard, { virtual: true });
jest.mock("expo-document-picker", () => jest.requireActual("./expo_mocks").DocumentPicker, { virtual: true });
jest.mock("expo-file-system", () => jest.requireActual("./expo_mocks").FileSystem, { virtual: true });
jest.mock("expo-image-picker", () => jest.requireActual("./expo_mocks").ImagePicker, { virtual: true });
configure({ asyncUtilTimeout: timeout });

let node, proxy, room, ada, bob, opened;

beforeEach(async () => {
  globalThis.IS_REACT_ACT_ENVIRONMENT = false; // The node's frames come at any time.
  node = await startNode({ rooms: { Garden: ["Ada", "Bob"] }, options: ["--sealed"] });
  proxy = await new Proxy(Number(new URL(node.url).port)).start();
  [room, ada, bob] = [await node.roomId("Garden"), await node.device("Ada", "laptop"), await node.device("Bob")];
  opened = [];
  mockFolder = mkdtempSync(`${tmpdir()}/parley-native-`);
});

afterEach(async () => {
  await quit();
  await node.close();
  rmSync(mockFolder, { recursive: true });
});

async function quit() {
  for (const { chat, store } of opened.splice(0)) {
    await chat.close();
    await store?.close();
  }
}

const loginOf = id => ({ device }) => node.token(id, device);

async function start() {
  opened.push(await openChat(proxy.url, await node.userName("Ada"), loginOf("Ada")));
  return opened.at(-1).chat;
}

async function startSealing(id) {
  const store = await sqliteStore(await openDatabaseAsync(id));
  const chat = connect(proxy.url, { user: await node.userName(id), login: loginOf(id), store, sealing: () => sealed });
  opened.push({ chat, store });
  return chat;
}

const screenOf = (chat, props) =>
  <ChatProvider chat={chat}><ChatScreen conversation={chat.conversation(room)} {...props} /></ChatProvider>;

const press = async text => fireEvent.press(await screen.findByText(text));
const pressIcon = async label => fireEvent.press(await screen.findByLabelText(label));
const becomes = (actual, expected) => waitFor(async () => expect(await actual()).toEqual(expected));
const stored = async () => (await bob.listMessages(room)).messages.filter(x => x.type === "message");
const unread = async () => (await ada.listConversations()).unread;

async function write(text, button = "Send") {
  await fireEvent.changeText(await screen.findByLabelText("Message"), text);
  await pressIcon(button);
}

const bytes = Uint8Array.from({ length: 70_000 }, (_, i) => i % 251);
const pickFiles = async () => [fileFrom({
  name: "plan.pdf", type: "application/pdf", size: bytes.length, read: async (at, count) => bytes.slice(at, at + count),
})];

async function attach() {
  await pressIcon("Attach files");
  await screen.findByLabelText("Remove plan.pdf");
}

test("the README's app starts offline with history and names, and sends later", async () => {
  await bob.sendMessage(room, { text: "Grüße 🌷" });
  for (const down of [false, true]) {
    await quit();
    proxy.down = down;
    await render(<Chats chat={await start()} />);
    await press("Garden");
    await screen.findByText("Bob");
    await screen.findByText("Grüße 🌷");
  }
  await screen.findByText(/^Offline/);
  await write("Thanks");
  await screen.findByLabelText(/, waiting$/);
  await press("Back");
  await press("Thanks");
  proxy.down = false;
  await screen.findByLabelText(/, sent$/);
  expect((await stored()).map(x => x.text)).toEqual(["Grüße 🌷", "Thanks"]);
});

test("the example app copies, picks, records and plays through Expo's modules", async () => {
  const { name, token } = await node.token("Ada");
  Object.assign(process.env,
    { EXPO_PUBLIC_PARLEY_URL: node.url, EXPO_PUBLIC_PARLEY_USER: name, EXPO_PUBLIC_PARLEY_TOKEN: token });
  const { default: App, opening } = jest.requireActual("../example/App");
  const chat = await opening;
  opened.push({ chat });
  await bob.sendMessage(room, { text: "Hello" });
  await render(<App />);
  await press("Garden");
  await pressIcon(/^Actions for Bob/);
  await press("Copy text");
  await becomes(() => Clipboard.setStringAsync.mock.calls, [["Hello"]]);

  for (const [source, file] of [["Files", "plan.txt"], ["Pictures", "roses.gif"]]) {
    await pressIcon("Attach files");
    await press(source);
    await screen.findByText(file);
  }
  await pressIcon("Attach files");
  await press("Camera");
  await screen.findByText("Allow this in the settings of your phone.");
  await pressIcon("Send");
  await pressIcon("Record a voice message");
  await waitFor(() => expect(screen.getByLabelText("Send")).toBeEnabled());
  await pressIcon("Send");
  const files = async () => (await stored()).flatMap(x => x.attachments ?? x.file ?? []);
  await becomes(async () => (await files()).map(x => [x.name, x.size]).sort(),
    [["plan.txt", 8], ["roses.gif", 14], ["voice.m4a", 5]]);
  await pressIcon("Play");
  await becomes(() => played.length, 1);
  expect(played).toEqual(["la la"]);
  await screen.unmount();
  await becomes(() => Object.keys(phoneFiles), ["file:///plan", "file:///roses"]);
});

const messengerOf = (chat, look) =>
  <ChatProvider chat={chat}><ChatLook {...look}><Messenger /></ChatLook></ChatProvider>;
/** The list stays mounted below an open conversation. */
const everywhere = { includeHiddenElements: true };
const isOnDisk = text => readdirSync(mockFolder).map(name => `${mockFolder}/${name}`)
  .some(path => statSync(path).isFile() && readFileSync(path).includes(text));

test("a draft survives a restart, and goes with a logout that no screen sees", async () => {
  await render(screenOf(await start()));
  await fireEvent.changeText(await screen.findByLabelText("Message"), "Not yet");
  await becomes(() => isOnDisk("Not yet"), true);
  await quit();
  await render(screenOf(await start()));
  await screen.findByDisplayValue("Not yet");
  await screen.unmount();
  await quit();
  await (await start()).logout();
  await quit();
  expect(isOnDisk("Not yet")).toBe(false);
});

test.each(["online", "offline"])("a device that is revoked while %s loses its draft and its box", async when => {
  await bob.sendMessage(room, { text: "Question" });
  const login = about => loginOf("Ada")(about).catch(() => Promise.reject(new ParleyError("locked", "deactivated")));
  opened.push(await openChat(proxy.url, await node.userName("Ada"), login));
  const [{ chat }] = opened;
  await render(screenOf(chat));
  await press("Question");
  await press("Reply");
  await fireEvent.changeText(await screen.findByLabelText("Message"), "Not yet");
  await becomes(() => isOnDisk("Not yet"), true);
  if (when === "offline")
    proxy.goDown();
  await node.backend.deactivateUser("id:Ada", { log_out: true });
  proxy.down = false;
  await screen.findByText("You cannot write here");
  expect(screen.queryByLabelText("Message")).toBeNull();
  expect(screen.queryByText(/Question|Replying|Say hello/)).toBeNull();

  await node.backend.reactivateUser("id:Ada");
  chat.reconnect();
  expect((await screen.findByLabelText("Message")).props.value).toBe("");
  expect(screen.queryByText(/Replying/)).toBeNull();
});

test.each(["open", "not mounted"])("a room that is deleted while its screen is %s loses its draft", async when => {
  await render(messengerOf(await start()));
  await press("Garden");
  await screen.findByText(/^\d members$/);
  await fireEvent.changeText(await screen.findByLabelText("Message"), "Not yet");
  const hasDraft = async () => JSON.stringify(await opened[0].store.read("details")).includes("Not yet");
  await becomes(hasDraft, true);
  if (when === "open") {
    await node.backend.deleteConversation(room);
    await becomes(() => opened[0].chat.conversation(room).info, undefined);
    await screen.findByText("Deleted room");
    await becomes(() => screen.queryAllByLabelText("Message").length, 0);
    expect(screen.queryByText(/^\d members$/)).toBeNull();
  } else {
    await screen.unmount();
    await quit();
    const chat = await start();
    await chat.cacheLoaded;
    await node.backend.deleteConversation(room);
    await becomes(() => chat.conversation(room).info, undefined);
    await becomes(() => opened[0].store.read("list", room), []);
    await render(screenOf(chat));
  }
  await becomes(hasDraft, false);
});

test("a locked app tries again from its banner, and one that has logged out does not", async () => {
  const chat = await start();
  await render(messengerOf(chat));
  await screen.findByText("Garden");
  await node.backend.deactivateUser("id:Ada", {});
  await screen.findAllByText(/^This account is locked/);
  await node.backend.reactivateUser("id:Ada");
  await waitFor(async () => {
    for (const retry of screen.queryAllByText("Try again"))
      await fireEvent.press(retry);
    expect(chat.state.name).toBe("online");
  });
  await chat.logout();
  await screen.findAllByText("You have logged out.");
  expect(screen.queryByText("Try again")).toBeNull();
});

test("the next user sees neither the open chat nor the draft of the last", async () => {
  await render(messengerOf(await start()));
  await press("Garden");
  await fireEvent.changeText(await screen.findByLabelText("Message"), "Not yet");
  opened.push(await openChat(proxy.url, await node.userName("Bob"), loginOf("Bob")));
  await screen.rerender(messengerOf(opened.at(-1).chat));
  expect(screen.queryByLabelText("Message")).toBeNull();
  await press("Garden");
  expect((await screen.findByLabelText("Message")).props.value).toBe("");
});

const gifOf = (text, size = 0) => Buffer.concat([Buffer.from(`GIF89a\x01\0\x01\0${text}`)], size || undefined);
const fileOf = (name, type, content) =>
  fileFrom({ name, type, size: content.length, read: async (at, count) => content.subarray(at, at + count) });
const shownUris = () => screen.container.queryAll(x => x.type === "Image").map(x => x.props.source.uri);

async function startBob() {
  opened.push({ chat: connect(node.url, { user: await node.userName("Bob"), login: loginOf("Bob") }) });
  return opened.at(-1).chat;
}

test("an offline start folds the messages of a blocked user in the list, the timeline and quotes", async () => {
  const { seq } = await bob.sendMessage(room, { text: "Rude" });
  await ada.sendMessage(room, { text: "Stop it", reply_to: seq });
  await bob.sendMessage(room, { text: "Rude again" });
  const first = await start();
  await first.changeContact(await node.userName("Bob"), "block");
  for (const down of [false, true]) {
    if (down)
      await quit();
    proxy.down = down;
    await render(messengerOf(down ? await start() : first));
    await press("Garden");
    await screen.findByText("Stop it");
    await becomes(() => screen.queryAllByText("Message of a person you blocked", everywhere).length, 4);
    expect(screen.queryAllByText(/Rude/, everywhere)).toEqual([]);
  }
});

test("a first login shows no message of a blocked user while the blocks are loading", async () => {
  await (await start()).changeContact(await node.userName("Bob"), "block");
  await opened[0].chat.logout();
  await quit();
  await bob.sendMessage(room, { text: "Rude" });
  const chat = await start();
  const contacts = chat.contacts.bind(chat);
  let release;
  const released = new Promise(resolve => release = resolve);
  chat.contacts = which => released.then(() => contacts(which));
  await render(messengerOf(chat));
  await press("Garden");
  await screen.findByText(/^\d members$/);
  expect(screen.queryAllByText(/Rude/, everywhere)).toEqual([]);
  release();
  await becomes(() => screen.queryAllByText("Message of a person you blocked", everywhere).length, 2);
});

test("an offline start shows pictures and avatars, and plays a voice note", async () => {
  const sender = await startBob();
  const garden = await sender.createRoom("Roses", [await node.userName("Ada")]);
  await garden.setPicture(gifOf("room"));
  const { sha256 } = await sender.upload(fileOf("me.gif", "image/gif", gifOf("avatar")));
  await sender.setProfile({ avatar: `file:${sha256}` });
  await garden.sendFile(fileOf("rose.gif", "image/gif", gifOf("photo")), { width: 1, height: 1 });
  await garden.sendFile(fileOf("voice.m4a", "audio/mp4", Buffer.from("la la")), { duration_ms: 1000 });
  const gifs = () => [...new Set(shownUris())].filter(uri => uri.startsWith("data:image/gif"))
    .map(uri => atob(uri.split(",")[1]).slice(10)).sort();
  for (const down of [false, true]) {
    await quit();
    proxy.down = down;
    const play = jest.fn(() => ({ release: () => undefined }));
    await render(messengerOf(await start(), { adapters: { play } }));
    await press("Roses");
    await becomes(gifs, ["avatar", "photo", "room"]);
    await pressIcon("Play");
    await becomes(() => play.mock.calls[0]?.[0], `data:audio/mp4;base64,${btoa("la la")}`);
  }
});

test("a picture that waits in the outbox shows as a picture, also after a restart", async () => {
  await bob.sendMessage(room, { text: "Hello" });
  const chat = await start();
  await render(screenOf(chat));
  await screen.findByText("Hello");
  proxy.goDown();
  chat.conversation(room).sendFile(fileOf("rose.gif", "image/gif", gifOf("photo")), { width: 1, height: 1 })
    .catch(() => undefined); // The restart rejects it.
  const isShown = () => shownUris().includes(`data:image/gif;base64,${gifOf("photo").toString("base64")}`);
  await becomes(isShown, true);
  await quit();
  await render(screenOf(await start()));
  await becomes(isShown, true);
});

test("at most 32 MB of pictures are in memory, and the others load from their links", async () => {
  const garden = (await startBob()).conversation(room);
  for (let i = 0; i < 5; ++i)
    await garden.sendFile(fileOf(`${i}.gif`, "image/gif", gifOf(i, 7e6)), { width: 1, height: 1 });
  opened.push({ chat: connect(node.url, { user: await node.userName("Ada"), login: loginOf("Ada") }) });
  await render(screenOf(opened.at(-1).chat));
  await becomes(() => shownUris().flatMap(uri => /^(data:image\/gif|http)/.exec(uri)?.[0] ?? []).sort(),
    [...Array(4).fill("data:image/gif"), "http"]);
});

test("the labels, colours, language and `renderContent` of release 1.1 still apply", async () => {
  await ada.sendMessage(room, { text: "Mine" });
  const { time } = await bob.sendMessage(room, { text: "When?", poll: { options: ["Monday", "Friday"] } });
  const labels = { send: "Skicka", edit: "Ändra", message: "Meddelande", cancel: "Avbryt", discard: "Släng" };
  const renderContent = ({ poll }) => poll && <Text>{poll.options.join(" or ")}</Text>;
  await render(
    <ChatLook lang="sv" labels={labels} colors={{ background: "#000000", surface: "#222222", text: "#ffffff" }}>
      {screenOf(await start(), { renderContent, pickFiles })}
    </ChatLook>);
  await screen.findByText("Monday or Friday");
  expect(screen.queryByText("Monday")).toBeNull();
  await screen.findAllByText(new Date(time / 1000).toLocaleTimeString("sv", { timeStyle: "short" }));

  await press("Mine");
  const backgroundOf = x => StyleSheet.flatten(x.props.style)?.backgroundColor ?? backgroundOf(x.parent);
  expect(backgroundOf(await screen.findByText("Ändra"))).toBe("#000000");
  await press("Ändra");
  await screen.findByText("Ändra");
  await screen.findByLabelText("Skicka");
  await pressIcon("Avbryt");

  proxy.goDown();
  await pressIcon("Attach files");
  await screen.findByLabelText("Släng");
  await fireEvent.changeText(screen.getByPlaceholderText("Meddelande"), "Later");
  await pressIcon("Skicka");
  await press("Later");
  await screen.findByText("Avbryt");
});

test("the part messageBody draws the root of a thread", async () => {
  const { seq } = await (await startBob()).conversation(room).send({ kind: "offer", data: { price: 80 } });
  const messageBody = ({ message, children }) => message.kind ? <Text>{message.data.price} EUR</Text> : children;
  await render(<ChatLook parts={{ messageBody }}>{screenOf(await start(), { thread: seq })}</ChatLook>);
  await screen.findByText("80 EUR");
});

test("the composer rises above the keyboard, which covers the lower inset", async () => {
  await render(<ChatLook insets={{ bottom: 34 }}>{screenOf(await start())}</ChatLook>);
  const box = await screen.findByLabelText("Message");
  const ancestors = node => node ? [node, ...ancestors(node.parent)] : [];
  const spaceBelow = () =>
    ancestors(box.parent).reduce((sum, x) => sum + (StyleSheet.flatten(x.props.style)?.paddingBottom ?? 0), 0);
  await fireEvent(ancestors(box).findLast(x => x.props.onLayout), "layout",
    { persist: () => undefined, nativeEvent: { layout: { x: 0, y: 0, width: 390, height: 800 } } });
  expect(spaceBelow()).toBe(34);
  DeviceEventEmitter.emit("keyboardWillShow", { endCoordinates: { screenY: 500, height: 300 } });
  await becomes(spaceBelow, 300);
  DeviceEventEmitter.emit("keyboardWillHide", {});
  await becomes(spaceBelow, 34);
});

test("a covered timeline marks nothing as read", async () => {
  await bob.sendMessage(room, { text: "Hello" });
  const chat = await start();
  await render(screenOf(chat, { focused: false }));
  await screen.findByText("Hello");
  await chat.saved();
  await chat.request("ping");
  expect([await unread(), chat.conversation(room).unread]).toEqual([1, 1]);
  await screen.rerender(screenOf(chat));
  await becomes(unread, 0);
});

test("files, edits and reactions wait without a network, and a waiting message can be cancelled", async () => {
  await ada.sendMessage(room, { text: "Tpyo" });
  await render(screenOf(await start(), { pickFiles }));
  await press("Tpyo");
  proxy.down = true;
  proxy.cut();
  await screen.findByText(/^Offline/);
  await press("Edit");
  await write("Typo", "Save");
  await press("Typo");
  await press("👍");
  await screen.findByText("👍 1");
  for (const text of ["The wrong one", "The plan"]) {
    await attach();
    await write(text);
  }
  await press("The wrong one");
  await press("Do not send");
  await becomes(() => screen.queryAllByText("The wrong one").length, 0);
  proxy.down = false;
  await becomes(async () => (await stored()).map(x => [x.text, x.reactions, x.attachments?.[0].size]),
    [["Typo", { "👍": 1 }, undefined], ["The plan", undefined, bytes.length]]);
  for (const text of ["Typo", "Delete", "Delete for everybody"])
    await press(text);
  await becomes(async () => (await stored()).map(x => x.text), ["The plan"]);
});

test("refused work stays until it is discarded, and a user who may not write has no box", async () => {
  const { seq } = await ada.sendMessage(room, { text: "Old" });
  proxy.down = true;
  const conversation = (await start()).conversation(room);
  conversation.edit(seq, "New");
  conversation.send("Too late");
  await quit();
  await node.backend.putRoomType("closed", { roles: [{ name: "member", can: ["leave"] }] });
  await node.backend.changeRoom(room, { type: "closed" });
  proxy.down = false;
  await render(screenOf(await start()));
  await screen.findByText("You cannot write here");
  for (const left of [2, 1]) {
    await becomes(() => screen.queryAllByText(/Not sent/).length, left);
    await fireEvent.press(screen.getAllByText("Delete")[0]);
  }
  await becomes(() => screen.queryAllByText(/Not sent|Too late|New|Old/).length, 1);
  await press("Old");
  await screen.findByLabelText("Close");
  expect(screen.queryByText(/Edit|👍/)).toBeNull();
});

test("a sealed text and file reach the other phone, and an offline start shows them", async () => {
  expect(sealed.newRecoveryKey).toThrow(/getRandomValues/);
  globalThis.crypto = { getRandomValues: array => webcrypto.getRandomValues(array) };
  const [own, other] = [await startSealing("Ada"), await startSealing("Bob")];
  for (const chat of [own, other])
    await new sealed.Sealing(chat).setUp(sealed.newRecoveryKey());
  const conversation = own.with(other.user);
  await new sealed.Sealing(own).seal(conversation);
  room = conversation.id;
  await render(screenOf(own, { pickFiles }));
  await attach();
  await write("Geheim 🔒");

  const onOpenFile = jest.fn(file => other.download(file));
  await render(screenOf(other, { onOpenFile }));
  await press("plan.pdf");
  const file = await onOpenFile.mock.results[0].value;
  expect(Buffer.from(await file.arrayBuffer()).equals(bytes)).toBe(true);
  expect(JSON.stringify(await stored())).not.toMatch(/Geheim|plan/);

  await quit();
  proxy.down = true;
  await render(screenOf(await startSealing("Bob")));
  await screen.findByText("Geheim 🔒");
  await screen.findByText("End-to-end encrypted");
});
