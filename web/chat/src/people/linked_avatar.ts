import type { Profile } from "../client.js";

/**
 * Returns an avatar's URL if it may be loaded. Its host sees each reader, so one that a user has set needs the app's
 * consent: `origins` must have its origin, or `*`.
 */
export function linkedAvatar(profile: Profile | undefined, origins: readonly string[] = []): string | undefined {
  const { avatar = "", avatar_trusted } = profile ?? {};
  if (!/^https?:\/\//i.test(avatar))
    return;
  try {
    const { origin, href } = new URL(avatar);
    const isAllowed = origins.some(each => [origin, "*"].includes(each.trim().replace(/\/$/, "")));
    return avatar_trusted || isAllowed ? href : undefined;
  } catch { // It is no URL.
    return;
  }
}
