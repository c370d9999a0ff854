// Each view has an address: #/SCREEN[/ITEM][?FIELDS].

export interface Route {
  screen: string;
  item: string;
  query: Record<string, string | undefined>;
}

export function currentRoute(): Route {
  const [, screen = "", item = "", query] = /^#\/([^/?]*)\/?([^?]*)\??(.*)$/.exec(location.hash) ?? [];
  return {
    screen: screen || "overview",
    item: new URLSearchParams(`item=${item}`).get("item")!, // Unlike decodeURIComponent, this never throws.
    query: Object.fromEntries(new URLSearchParams(query)),
  };
}

/** Leaves empty fields out. */
export function queryOf(fields: Route["query"]): string {
  const text = new URLSearchParams(Object.entries(fields).filter(([, value]) => value) as string[][]).toString();
  return text && `?${text.replaceAll("+", "%20")}`;
}

export function hrefOf(screen: string, item: string | number = "", query: Route["query"] = {}): string {
  return `#/${screen}${item === "" ? "" : `/${encodeURIComponent(item)}`}${queryOf(query)}`;
}

/** Returns the address of the current view with some fields changed. */
export function hrefWith(fields: Route["query"]): string {
  const { screen, item, query } = currentRoute();
  return hrefOf(screen, item, { ...query, ...fields });
}
