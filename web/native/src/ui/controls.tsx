// The small controls that all screens use.

import { useState, type ReactElement, type ReactNode } from "react";
import { ActivityIndicator, Pressable, StyleSheet, View } from "react-native";

import { useChat, useConnection } from "../../../client/src/react.js";
import type { Colors } from "../look/colors.js";
import { Replaceable, useLook } from "../look/look.js";
import type { PartData } from "../look/parts.js";
import { errorText, t } from "../shared.js";
import { Icon, type IconName } from "./icon.js";
import { Words } from "./words.js";

interface ActionProps {
  label: string;
  onPress: () => unknown;
  icon?: IconName;
  tone?: keyof Colors;
}

/** A button that is only a word. */
export function Action({ label, onPress, icon, tone = "accent" }: ActionProps): ReactElement {
  return (
    <Pressable role="button" onPress={() => void onPress()} hitSlop={6}
      style={({ pressed }) => [styles.action, pressed && styles.pressed]}>
      {icon && <Icon name={icon} size={16} tone={tone} />}
      <Words size="small" bold tone={tone}>{label}</Words>
    </Pressable>
  );
}

export function Button({ label, onPress, tone = "accent", disabled }: ActionProps & { disabled?: boolean }) {
  return (
    <Pressable role="button" disabled={disabled} onPress={() => void onPress()} style={[styles.button,
      { backgroundColor: useLook().colors[tone] }, disabled && styles.pressed]}>
      <Words bold tone={tone === "surface" ? "text" : "onAccent"}>{label}</Words>
    </Pressable>
  );
}

/** A line across the screen. Its children are actions. */
export function Notice({ text, icon, isError, children }:
  { text: string; icon?: IconName; isError?: boolean; children?: ReactNode }): ReactElement {
  const tone = isError ? "danger" : "faint";
  return (
    <View role={isError ? "alert" : "status"} style={[styles.notice, { backgroundColor: useLook().colors.surface }]}>
      {icon && <Icon name={icon} size={16} tone={tone} />}
      <Words size="small" tone={tone} style={styles.noticeText}>{text}</Words>
      {children}
    </View>
  );
}

/** It stays during further attempts to connect, so that the screen does not jump with each of them. */
export function ConnectionNotice(): ReactElement | null {
  const [chat, state, { labels }] = [useChat(), useConnection(), useLook()];
  const [outcome, setOutcome] = useState(state.name);
  if (state.name !== "connecting" && state.name !== outcome)
    setOutcome(state.name);
  const isRefused = state.name === "refused";
  const text = isRefused ? errorText(state) : labels.offline;
  const hasEnded = isRefused && ["closed", "logged_out", "store_failed"].includes(state.code ?? "");
  const retry = hasEnded ? undefined : () => chat.reconnect();
  return isRefused || outcome === "offline" ? (
    <Replaceable part="error" data={() => ({ reason: "connection" as const, text, retry })}>
      <Notice isError={isRefused} icon={isRefused ? "alert" : "clock"} text={text}>
        {retry && <Action label={isRefused ? labels.retry : t("retryNow")} onPress={retry} />}
      </Notice>
    </Replaceable>
  ) : null;
}

function Placeholder({ icon, text, children }: { icon: IconName; text: string; children?: ReactNode }): ReactElement {
  return (
    <View style={styles.placeholder}>
      <View style={[styles.badge, { backgroundColor: useLook().colors.surface }]}><Icon name={icon} size={28} /></View>
      <Words role={icon === "alert" ? "alert" : "status"} size="medium" tone="faint" style={styles.centred}>
        {text}
      </Words>
      {children}
    </View>
  );
}

export function Empty({ icon = "chat", ...data }: PartData["empty"] & { icon?: IconName }): ReactElement {
  const { colors } = useLook();
  return (
    <Replaceable part="empty" data={() => data}>
      {data.reason === "connecting" ? <View style={styles.placeholder}>
        <ActivityIndicator aria-label={data.text} color={colors.faint} />
      </View> : <Placeholder icon={icon} text={data.text} />}
    </Replaceable>
  );
}

export function Failure(data: PartData["error"]): ReactElement {
  const { labels } = useLook();
  return (
    <Replaceable part="error" data={() => data}>
      <Placeholder icon="alert" text={data.text}>
        {data.retry && <Action label={labels.retry} onPress={data.retry} />}
      </Placeholder>
    </Replaceable>
  );
}

export const layout = StyleSheet.create({
  fill: { flex: 1 },
  shrink: { flexShrink: 1 },
  row: { flexDirection: "row", alignItems: "center", gap: 6 },
  centre: { alignItems: "center", justifyContent: "center" },
  cover: { position: "absolute", top: 0, bottom: 0, start: 0, end: 0 },
});

const styles = StyleSheet.create({
  pressed: { opacity: 0.5 },
  action: { minHeight: 32, paddingHorizontal: 6, flexDirection: "row", alignItems: "center", gap: 5 },
  button: { minHeight: 48, paddingHorizontal: 20, borderRadius: 14, alignItems: "center", justifyContent: "center" },
  notice: { flexDirection: "row", alignItems: "center", gap: 8, paddingStart: 16, paddingEnd: 10 },
  noticeText: { flex: 1, paddingVertical: 10 },
  placeholder: { flexGrow: 1, alignItems: "center", justifyContent: "center", gap: 12, padding: 40 },
  badge: { width: 64, height: 64, borderRadius: 32, alignItems: "center", justifyContent: "center" },
  centred: { textAlign: "center" },
});
