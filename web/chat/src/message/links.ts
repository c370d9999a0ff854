// Decides which addresses become links, and whether a label may stand for its address.

/** Undefined for other schemes, and for an address with a user, such as https://bank.example@other.example. */
export function targetOf(href: string): URL | undefined {
  const url = /^(https?:\/\/|mailto:)/i.test(href) ? parseUrl(href) : undefined;
  // React Native's URL overlooks a user behind a scheme in capitals or further slashes.
  return url?.username || url?.password || /^https?:[/\\\s]*[^/\\?#]*@/i.test(href) ? undefined : url;
}

/** `label` is the text as the reader sees it. The parent domains of the target count as its own site. */
export function namesAnotherSite(label: string, target: URL): boolean {
  const host = target.hostname || target.pathname.split("@").at(-1)!.toLowerCase();
  const words = label.normalize("NFKC").replace(/\p{Default_Ignorable_Code_Point}/gu, "")
    .replace(/(?<=\w)[。·](?=\w)/g, ".").replace(/(?<=\.\p{L}{2,63})\/\S*/gu, "").match(/[\p{L}\p{N}\p{M}.-]+/gu) ?? [];
  return words.filter(word => /[^.]\.\p{L}\p{M}*\p{L}|\d(\.\d+){3}/u.test(word)).some(word => {
    const site = parseUrl(`http://${word.replace(/^www\.|\.$/gi, "")}`)?.hostname;
    return !site || !`.${host}`.endsWith(`.${site}`);
  });
}

function parseUrl(text: string): URL | undefined {
  try {
    return new URL(text);
  } catch {
    return undefined;
  }
}
