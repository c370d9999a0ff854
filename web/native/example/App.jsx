// A chat app for Expo, against `parleyd --dev`. docs/build/react-native.md shows how to run it.

import NetInfo from "@react-native-community/netinfo";
import * as Audio from "expo-audio";
import * as Clipboard from "expo-clipboard";
import * as DocumentPicker from "expo-document-picker";
import * as FileSystem from "expo-file-system";
import * as ImagePicker from "expo-image-picker";
import { openDatabaseAsync } from "expo-sqlite";
import { connect } from "parley-chat";
import { followAppState, followNetInfo } from "parley-chat/native";
import { ChatLook, expoAdapters, Messenger } from "parley-chat/native-ui";
import { ChatProvider } from "parley-chat/react";
import { sqliteStore } from "parley-chat/store";
import { Suspense, use } from "react";
import { AppState } from "react-native";
import { SafeAreaProvider, useSafeAreaInsets } from "react-native-safe-area-context";

const url = process.env.EXPO_PUBLIC_PARLEY_URL;
// In your app, `user` is part of its session, and `login` fetches a token from your backend.
const user = process.env.EXPO_PUBLIC_PARLEY_USER;
const login = () => ({ name: user, token: process.env.EXPO_PUBLIC_PARLEY_TOKEN });

async function openChat() {
  const store = await sqliteStore(await openDatabaseAsync(`parley-${user}.db`, { useNewConnection: true }));
  const chat = connect(url, { user, login, store, kind: "mobile" });
  followAppState(chat, AppState);
  followNetInfo(chat, NetInfo);
  return chat;
}

export const opening = openChat();
const adapters = expoAdapters({ Audio, Clipboard, DocumentPicker, FileSystem, ImagePicker });

function Chats() {
  return (
    <ChatProvider chat={use(opening)}>
      <ChatLook adapters={adapters} insets={useSafeAreaInsets()}>
        <Messenger />
      </ChatLook>
    </ChatProvider>
  );
}

export default function App() {
  return <SafeAreaProvider><Suspense><Chats /></Suspense></SafeAreaProvider>;
}
