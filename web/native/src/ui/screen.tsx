// The frame of each exported component: its background, direction, side insets, and short notices.

import { createContext, useContext, useEffect, useState, type ReactElement, type ReactNode } from "react";
import { AccessibilityInfo, Platform, StyleSheet, View, type ViewProps } from "react-native";

import { ParleyError, type Chat } from "../../../client/src/index.js";
import { useLook, WithLook } from "../look/look.js";
import { errorCode, errorText, t } from "../shared.js";
import { Words } from "./words.js";

const ToastContext = createContext<((toast: { text: string }) => void) | undefined>(undefined);

/** A view that lays out its children in the language's direction. A browser takes that as an attribute. */
export function Directed({ style, direction: given, ...rest }: ViewProps & { direction?: "ltr" }): ReactElement {
  const { isRtl } = useLook();
  const direction = given ?? (isRtl ? "rtl" : "ltr");
  return Platform.OS === "web" ? <View {...rest} {...{ dir: direction }} style={style} />
    : <View {...rest} style={[style, { direction }]} />;
}

interface ScreenProps {
  /** It is only as high as its content. */
  fitted?: boolean;
  children: ReactNode;
}

/** Inside another screen it adds nothing. */
export function Screen(props: ScreenProps): ReactNode {
  return useContext(ToastContext) ? props.children : <WithLook><Frame {...props} /></WithLook>;
}

function Frame({ fitted, children }: ScreenProps): ReactElement {
  const { colors, insets } = useLook();
  const [toast, setToast] = useState<{ text: string }>();
  useEffect(() => {
    if (!toast)
      return;
    if (Platform.OS === "ios") // It has no live regions.
      AccessibilityInfo.announceForAccessibility(toast.text);
    const timer = setTimeout(() => setToast(undefined), 3000 + 70 * toast.text.length);
    return () => clearTimeout(timer);
  }, [toast]);
  const size = !fitted && styles.fill;
  return (
    <View style={[size, { backgroundColor: colors.background, paddingLeft: insets.left, paddingRight: insets.right }]}>
      <Directed style={size}>
        <ToastContext.Provider value={setToast}>{children}</ToastContext.Provider>
        <View aria-live="polite" style={[styles.toasts, { bottom: insets.bottom + 76 }]}>
          {toast && <View style={[styles.toast, { backgroundColor: colors.text }]}>
            <Words size="medium" tone="background">{toast.text}</Words>
          </View>}
        </View>
      </Directed>
    </View>
  );
}

export function useToast(): (text: string) => void {
  const show = useContext(ToastContext)!;
  return text => show({ text });
}

/** Shows the outcome of something that the user asked for. */
export type Attempt = (action: () => unknown, success?: string) => void;

export function useAttempt(): Attempt {
  const toast = useToast();
  return (action, success) => void new Promise(resolve => resolve(action())).then(() => success && toast(success),
    error => toast(errorCode(error) === "no_permission" ? t("needsPermission") : errorText(error)));
}

/** A request would wait 30 seconds for a connection, so this fails at once without one. */
export async function whileOnline<Result>(chat: Chat, request: () => Promise<Result>): Promise<Result> {
  if (chat.wasOffline || (!await chat.settledSoon() && chat.state.name !== "refused"))
    throw new ParleyError("offline", "offline", true);
  return request();
}

const styles = StyleSheet.create({
  fill: { flex: 1 },
  toasts: { position: "absolute", start: 24, end: 24, alignItems: "center", pointerEvents: "none" },
  toast: { paddingHorizontal: 16, paddingVertical: 10, borderRadius: 14 },
});
