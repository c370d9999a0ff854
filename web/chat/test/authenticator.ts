// Chromium's virtual authenticators, which stand for a fingerprint reader or a security key.

import type { CDPSession, Page } from "playwright-core";

const sessions = new WeakMap<Page, CDPSession>();

/** It answers every prompt at once, and keeps its passkeys when the page's storage is cleared. */
export async function plugAuthenticator(page: Page,
  { hasPrf = true, transport = "usb" }: { hasPrf?: boolean; transport?: "usb" | "internal" } = {}) {
  const devtools = sessions.get(page) ?? await page.context().newCDPSession(page);
  sessions.set(page, devtools);
  await devtools.send("WebAuthn.enable");
  const { authenticatorId } = await devtools.send("WebAuthn.addVirtualAuthenticator", { options: {
    protocol: "ctap2", ctap2Version: "ctap2_1", transport, hasPrf, hasResidentKey: true, hasUserVerification: true,
    isUserVerified: true,
  } });
  return {
    verifiesUser: (isUserVerified: boolean) =>
      devtools.send("WebAuthn.setUserVerified", { authenticatorId, isUserVerified }),
    isTouched: (enabled: boolean) =>
      devtools.send("WebAuthn.setAutomaticPresenceSimulation", { authenticatorId, enabled }),
    unplug: () => devtools.send("WebAuthn.removeVirtualAuthenticator", { authenticatorId }),
  };
}
