// Signals outside the page: the tab's title and icon, notifications, sound.

import { isAttended } from "../state/attention.js";
import { preferences, setPreference } from "../state/preferences.js";
import { pageError } from "../texts/index.js";
import { icons } from "../ui/icon_paths.js";

export function showUnreadInTitle(count: number): void {
  document.title = count > 0 ? `(${count}) Parley` : "Parley";
}

export function showUnreadInIcon(count: number): void {
  const badge = '<circle cx="15" cy="9" r="9" fill="#d12f2f"/><text x="15" y="13.5" fill="#fff" font-size="13" '
    + `font-family="sans-serif" font-weight="700" text-anchor="middle">${count > 9 ? "9+" : count}</text>`;
  const svg = '<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 24 24">'
    + `<path d="${icons.chat}" fill="#3558d4"/>${count > 0 ? badge : ""}</svg>`;
  document.querySelector<HTMLLinkElement>("link[rel=icon]")!.href = `data:image/svg+xml,${encodeURIComponent(svg)}`;
}

export function notificationsEnabled(): boolean {
  return preferences.notifications !== "" && "Notification" in window && Notification.permission === "granted";
}

/** Call it from a click: browsers ask the user only then. */
export async function enableNotifications(): Promise<void> {
  if (!("Notification" in window) || await Notification.requestPermission() !== "granted")
    throw pageError("no_permission");
  setPreference("notifications", "on");
}

/** By tag. */
const shown = new Map<string | undefined, Notification>();

export function notify(title: string, options: NotificationOptions, open: () => void): void {
  if (isAttended() || !notificationsEnabled())
    return;
  try {
    const notification = new Notification(title, { ...options, silent: true });
    shown.set(options.tag, notification);
    notification.onclick = () => {
      window.focus();
      notification.close();
      open();
    };
  } catch { /* Phones allow notifications from service workers only. */ }
}

export function closeNotifications(): void {
  shown.forEach(notification => notification.close());
  shown.clear();
}

let audio: AudioContext | undefined;
let silentUntil = 0;

/** A short tone, at most once a second. */
export function playSound(): void {
  if (!preferences.sound || Date.now() < silentUntil)
    return;
  silentUntil = Date.now() + 1000;
  audio ??= new AudioContext();
  const end = audio.currentTime + 0.3;
  const tone = new OscillatorNode(audio, { frequency: 880 });
  const volume = new GainNode(audio);
  volume.gain.setValueAtTime(0.1, audio.currentTime).exponentialRampToValueAtTime(0.001, end);
  tone.connect(volume).connect(audio.destination);
  tone.start();
  tone.stop(end);
}
