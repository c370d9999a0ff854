// Decides which addresses become links, and whether a label may stand for its address.

export type Target = Pick<URL, "href" | "protocol" | "host">;

/** React Native's URL adds slashes, and its getters throw or take a part of the path for the host. */
const hasStandardUrl = new URL("HTTP://a").href === "http://a/";

/** Undefined for other schemes, and for an address with a user, such as https://bank.example@other.example. */
export function targetOf(href: string): Target | undefined {
  return /^(https?:\/\/(?![/\\\s]*[^/\\?#]*@)|mailto:)/i.test(href) ? parseUrl(href) : undefined;
}

/** `label` is the text as the reader sees it. The parent domains of the target count as its own site. */
export function namesAnotherSite(label: string, target: Target): boolean {
  const host = target.host.replace(/.*@|:\d*$/g, "");
  const words = label.normalize("NFKC").replace(/\p{Default_Ignorable_Code_Point}/gu, "")
    .replace(/(?<=\w)[。·](?=\w)/g, ".").replace(/(?<=\.\p{L}{2,63})\/\S*/gu, "").match(/[\p{L}\p{N}\p{M}.-]+/gu) ?? [];
  return words.filter(word => /[^.]\.\p{L}\p{M}*\p{L}|\d(\.\d+){3}/u.test(word)).some(word => {
    const site = parseUrl(`http://${word.replace(/^www\.|\.$/gi, "")}`)?.host;
    return !site || !`.${host}`.endsWith(`.${site}`);
  });
}

/** The `host` of a `mailto` URL is its list of addresses. */
export function parseUrl(text: string): Target | undefined {
  try {
    const href = hasStandardUrl ? new URL(text).href : text;
    const [, protocol, host] = (/^(mailto:)([^?#]*)/i.exec(href) ?? /^(\w+:)[/\\]*([^/?#]+)/.exec(href))!;
    return { href, protocol: protocol!.toLowerCase(), host: host!.toLowerCase() };
  } catch {
    return undefined;
  }
}
