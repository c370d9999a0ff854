import type { Profile } from "../client.js";
import { parseUrl } from "../message/links.js";

/**
 * Returns an avatar's URL if it may be loaded. Its host sees each reader, so one that a user has set needs the app's
 * consent: `origins` must have its origin, or `*`.
 */
export function linkedAvatar(profile: Profile | undefined, origins: readonly string[] = []): string | undefined {
  const { avatar = "", avatar_trusted } = profile ?? {};
  const { href, protocol, host } = /^https?:\/\//i.test(avatar) && parseUrl(avatar) || {};
  const isAllowed = origins.some(each => [`${protocol}//${host}`, "*"].includes(each.trim().replace(/\/$/, "")));
  return avatar_trusted || isAllowed ? href : undefined;
}
