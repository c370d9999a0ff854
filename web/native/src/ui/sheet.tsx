// A menu at the lower edge. Its pages share one modal, because iOS cannot show one while another is closing.

import { useEffect, useState, type ReactElement, type ReactNode } from "react";
import { Keyboard, KeyboardAvoidingView, Modal, Pressable, ScrollView, StyleSheet, View } from "react-native";

import { Replaceable, useLook } from "../look/look.js";
import type { PartData } from "../look/parts.js";
import { duration, t } from "../shared.js";
import { Button, layout } from "./controls.js";
import { Icon, type IconName } from "./icon.js";
import { Directed, useAttempt } from "./screen.js";
import { Words } from "./words.js";

/** It either runs and closes the sheet, or opens a further page. */
export interface MenuItem {
  icon?: IconName;
  label: string;
  danger?: boolean;
  run?: () => unknown;
  /** It is shown when `run` has succeeded. */
  success?: string;
  opens?: Page;
}

export type Choose = (item: Omit<MenuItem, "label">) => void;

export interface Page {
  title?: string;
  text?: string;
  /** It stands above the items. */
  content?: (choose: Choose) => ReactNode;
  items?: (MenuItem | false | undefined)[];
}

interface SheetProps {
  label: string;
  page: Page;
  subject: Pick<PartData["menu"], "conversation" | "message">;
  onClose: () => void;
}

export function Sheet({ label, page: first, subject, onClose }: SheetProps): ReactElement {
  const [{ colors, insets }, attempt] = [useLook(), useAttempt()];
  const [opened, setOpened] = useState<Page>();
  useEffect(() => Keyboard.dismiss(), []);
  const { title, text, content, items: offered = [] } = opened ?? first;
  const items = offered.filter(item => !!item);
  const choose: Choose = ({ run, success, opens }) => {
    if (opens)
      return setOpened(opens);
    onClose();
    attempt(() => run?.(), success);
  };
  return (
    <Modal transparent statusBarTranslucent animationType="fade" aria-label={label} onRequestClose={onClose}
      supportedOrientations={["portrait", "landscape"]}>
      <KeyboardAvoidingView behavior="padding" style={[styles.backdrop, { paddingTop: insets.top + 24 }]}>
        <Pressable role="button" aria-label={t("close")} onPress={onClose} style={layout.cover} />
        <Directed onAccessibilityEscape={onClose}
          style={[styles.sheet, { backgroundColor: colors.raised, paddingBottom: insets.bottom + 8 }]}>
          <ScrollView key={title} keyboardShouldPersistTaps="handled" bounces={false}>
            {!!title && <Words role="heading" size="large" bold numberOfLines={2} style={styles.text}>{title}</Words>}
            {!!text && <Words size="medium" tone="faint" style={styles.text}>{text}</Words>}
            {content?.(choose)}
            {items.length > 0 && <Replaceable part="menu" data={() => ({
              ...!opened && subject, items, choose: item => choose(item as MenuItem), close: onClose,
            })}>
              {items.map((item, at) => <Item key={at} item={item} onPress={() => choose(item)} />)}
            </Replaceable>}
          </ScrollView>
        </Directed>
      </KeyboardAvoidingView>
    </Modal>
  );
}

function Item({ item: { icon, label, danger }, onPress }: { item: MenuItem; onPress: () => void }): ReactElement {
  const { colors } = useLook();
  return (
    <Pressable role="button" onPress={onPress}
      style={({ pressed }) => [styles.item, pressed && { backgroundColor: colors.surface }]}>
      {icon && <Icon name={icon} tone={danger ? "danger" : "faint"} />}
      <Words tone={danger ? "danger" : "text"} style={layout.fill}>{label}</Words>
    </Pressable>
  );
}

/** The buttons of a page that asks before it acts. With `onConfirm` the sheet stays open. */
export function Confirm({ item, choose, disabled, onConfirm = () => choose(item) }:
  { item: MenuItem; choose: Choose; disabled?: boolean; onConfirm?: () => void }) {
  return (
    <View style={styles.buttons}>
      <Button label={item.label} tone={item.danger ? "danger" : "accent"} disabled={disabled} onPress={onConfirm} />
      <Button label={useLook().labels.cancel} tone="surface" onPress={() => choose({})} />
    </View>
  );
}

export const confirmation = (title: string, text: string, item: MenuItem): Page =>
  ({ title, text, content: choose => <Confirm item={{ danger: true, ...item }} choose={choose} /> });

export function mutePage(title: string, mute: (until: number | "forever") => unknown, success?: string): Page {
  const periods = [1, 8, 24, 7 * 24].map((hours): MenuItem => ({
    icon: "clock", label: duration(hours * 3600), run: () => mute((Date.now() + hours * 3_600_000) * 1000), success,
  }));
  const forever: MenuItem = { icon: "mute", label: t("untilUnmuted"), run: () => mute("forever"), success };
  return { title, items: [...periods, forever] };
}

const styles = StyleSheet.create({
  backdrop: { flex: 1, justifyContent: "flex-end", alignItems: "center", backgroundColor: "#00000073" },
  sheet: { flexShrink: 1, width: "100%", maxWidth: 560, paddingTop: 16,
    borderTopStartRadius: 22, borderTopEndRadius: 22 },
  text: { paddingHorizontal: 20, paddingTop: 2, paddingBottom: 6, marginBottom: 0 },
  item: { minHeight: 48, flexDirection: "row", alignItems: "center", gap: 16, paddingHorizontal: 20 },
  buttons: { gap: 8, paddingHorizontal: 20, paddingTop: 12, paddingBottom: 8 },
});
