// The small parts that all screens use.

import { useState, type ReactElement, type ReactNode } from "react";
import { Pressable, StyleSheet, Text, View, type TextProps } from "react-native";

import { useConnection } from "../../client/src/react.js";
import { useLook, type Colors } from "./look.js";

interface WordsProps extends TextProps {
  tone?: keyof Colors;
  small?: boolean;
  bold?: boolean;
}

export function Words({ tone = "text", small, bold, style, ...rest }: WordsProps): ReactElement {
  const color = useLook().colors[tone];
  return <Text {...rest} style={[{ color, fontSize: small ? 13 : 16, fontWeight: bold ? "600" : "400" }, style]} />;
}

export function Action({ label, onPress, disabled, tone = "accent" }:
  { label: string; onPress: () => unknown; disabled?: boolean; tone?: keyof Colors }): ReactElement {
  return (
    <Pressable role="button" disabled={disabled} onPress={() => void onPress()} style={styles.action}>
      <Words small bold tone={disabled ? "faint" : tone}>{label}</Words>
    </Pressable>
  );
}

/** A line across the screen. Its children are actions. */
export function Notice({ text, isError, children }: { text: string; isError?: boolean; children?: ReactNode }):
  ReactElement {
  return (
    <View role={isError ? "alert" : undefined} style={[styles.notice, { backgroundColor: useLook().colors.surface }]}>
      <Words small tone={isError ? "danger" : "faint"} numberOfLines={isError ? undefined : 2} style={styles.text}>
        {text}
      </Words>
      {children}
    </View>
  );
}

/** It stays during further attempts to connect, so that the screen does not jump with each of them. */
export function ConnectionNotice(): ReactElement | null {
  const [{ name, text }, { labels }] = [useConnection(), useLook()];
  const [outcome, setOutcome] = useState(name);
  if (name !== "connecting" && name !== outcome)
    setOutcome(name);
  return name === "refused" ? <Notice isError text={text} />
    : outcome === "offline" ? <Notice text={labels.offline} /> : null;
}

/** Returns the time of day, with the date unless that is today. */
export function timeOf(microseconds: number, lang: string | undefined): string {
  const date = new Date(microseconds / 1000);
  const isToday = date.toDateString() === new Date().toDateString();
  return date.toLocaleString(lang,
    { hour: "numeric", minute: "2-digit", ...!isToday && { day: "numeric", month: "short" } });
}

const styles = StyleSheet.create({
  action: { minWidth: 44, minHeight: 44, paddingHorizontal: 8, alignItems: "center", justifyContent: "center" },
  notice: { alignSelf: "stretch", flexDirection: "row", alignItems: "center", paddingHorizontal: 12 },
  text: { flex: 1, paddingVertical: 8 },
});
