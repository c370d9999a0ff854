import { setLanguage } from "../texts/index.js";
import { redraw } from "./redraw.js";
import { storage } from "./storage.js";

/** The settings of this browser. An empty value is the default. */
export const preferences = {
  theme: storage.get("theme"),
  language: storage.get("language"),
  textSize: storage.get("textSize"),
  notifications: storage.get("notifications"),
  sound: storage.get("sound"),
};

export function setPreference(name: keyof typeof preferences, value: string): void {
  storage.set(name, preferences[name] = value);
  if (name === "language")
    void setLanguage(value);
  redraw();
}
