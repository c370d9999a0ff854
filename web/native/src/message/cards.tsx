// The cards inside a bubble: a quote, a link preview and a location.

import { useEffect, useState, type ReactElement, type ReactNode } from "react";
import { Image, Pressable, StyleSheet, View } from "react-native";

import type { Annotation, Message, Shown } from "../../../client/src/index.js";
import { fromTime, inBackground, nextExpiry, onChange, onOnline } from "../../../client/src/internal.js";
import { useLook } from "../look/look.js";
import { coordinatesOf, mapSite, preview, t, targetOf } from "../shared.js";
import { useChatState } from "../state.js";
import { layout } from "../ui/controls.js";
import { Icon } from "../ui/icon.js";
import { usePicture } from "../ui/media.js";
import { Words } from "../ui/words.js";
import { useOpenLink, useTimeline, type MessageProps } from "./context.js";

const textOf = (value: unknown) => typeof value === "string" ? value : "";

function Card({ message, onPress, children }: MessageProps & { onPress: () => void; children: ReactNode }) {
  const [{ colors }, { openMenu }] = [useLook(), useTimeline()];
  return (
    <Pressable role="link" onPress={onPress} onLongPress={() => openMenu(message)}
      style={[styles.card, { backgroundColor: colors.background }]}>
      {children}
    </Pressable>
  );
}

/** Loads a message that the view lacks, and keeps it current. */
function useLoaded(seq: number | undefined): Message | undefined {
  const [{ chat }, { conversation }] = [useChatState(), useTimeline()];
  const [loaded, setLoaded] = useState<Message>();
  useEffect(() => {
    if (!seq)
      return;
    const load = () => inBackground(conversation.load(seq).then(setLoaded));
    const stops = [onOnline(chat, load), onChange(chat, conversation, change => change.seq === seq && load())];
    load();
    return () => stops.forEach(stop => stop());
  }, [seq]);
  useEffect(() => loaded && fromTime(chat, nextExpiry([loaded]), () => setLoaded(undefined)), [loaded]);
  return loaded;
}

export function Quote({ message, quoted }: MessageProps & { quoted: Shown | undefined }): ReactElement {
  const [{ people }, { conversation, goTo }, { colors }] = [useChatState(), useTimeline(), useLook()];
  const loaded = useLoaded(quoted ? undefined : message.reply_to);
  const original = quoted ?? loaded;
  const isFolded = original && !conversation.peer && people.isBlocked(original.sender);
  return (
    <Card message={message} onPress={() => goTo(message.reply_to!)}>
      <View style={[styles.stripe, { backgroundColor: colors.accent }]} />
      <View style={styles.lines}>
        <Words size="small" bold tone="accent" numberOfLines={1}>
          {original ? people.nameOf(original.sender) : "…"}
        </Words>
        <Words size="small" tone="faint" numberOfLines={2}>
          {isFolded ? t("folded") : original && preview(original, people.nameOf, 100) || t("earlierMessage")}
        </Words>
      </View>
    </Card>
  );
}

/** A link preview, and texts such as a translation. */
export function Annotations({ message }: MessageProps): ReactElement {
  return <>
    {message.annotations?.map(item => item.name === "preview" ? <Preview key={item.seq} message={message} item={item} />
      : !!textOf(item.data.text) && <Words key={item.name} natural size="medium" tone="faint">
        {textOf(item.data.text)}{item.seq < (message.edited ?? 0) && ` ${t("beforeEdit")}`}
      </Words>)}
  </>;
}

/** The picture comes from the node. A site chooses its own title, so its host stands first. */
function Preview({ message, item: { data, picture_url } }: MessageProps & { item: Annotation }): ReactElement | null {
  const [openLink, { uri, failed, onError }] = [useOpenLink(), usePicture({ url: picture_url })];
  const target = targetOf(textOf(data.url));
  return target?.protocol.startsWith("http") ? (
    <Card message={message} onPress={() => openLink(target.href)}>
      <View style={styles.lines}>
        <Words size="small" tone="accent" numberOfLines={1}>{target.host}</Words>
        <Words size="medium" bold numberOfLines={2}>{textOf(data.title)}</Words>
        {!!textOf(data.description)
          && <Words size="small" tone="faint" numberOfLines={3}>{textOf(data.description)}</Words>}
      </View>
      {!!picture_url && !failed && <View style={styles.picture}>
        {!!uri && <Image source={{ uri }} onError={onError} style={layout.cover} />}
      </View>}
    </Card>
  ) : null;
}

/** It has no map, whose server would learn the place and the reader. */
export function PlaceCard({ message }: MessageProps): ReactElement {
  const [{ colors }, openLink] = [useLook(), useOpenLink()];
  const { shown, siteUrl } = coordinatesOf(message.location!);
  return (
    <Card message={message} onPress={() => openLink(siteUrl)}>
      <View style={[layout.centre, styles.marker, { backgroundColor: colors.accent }]}>
        <Icon name="place" tone="onAccent" />
      </View>
      <View style={styles.lines}>
        <Words size="medium" bold numberOfLines={2}>{message.location!.label || t("location")}</Words>
        <Words size="small" tone="faint">{`\u2066${shown}\u2069`}</Words>
        <Words size="small" tone="accent">{mapSite}</Words>
      </View>
    </Card>
  );
}

const styles = StyleSheet.create({
  card: { flexDirection: "row", marginVertical: 3, borderRadius: 10, overflow: "hidden" },
  stripe: { width: 3 },
  lines: { flexGrow: 1, flexShrink: 1, paddingHorizontal: 10, paddingVertical: 7 },
  picture: { width: 64, height: 64, margin: 8, borderRadius: 8, overflow: "hidden" },
  marker: { alignSelf: "center", width: 40, height: 40, marginStart: 10, borderRadius: 20 },
});
