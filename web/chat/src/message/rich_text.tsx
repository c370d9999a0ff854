import { Fragment, h, type ComponentChildren } from "preact";
import { useMemo, useState } from "preact/hooks";

import { isDerived } from "../people/names.js";
import { routeOf } from "../state/route.js";
import { useSession } from "../state/session.js";
import { t } from "../texts/index.js";
import { useSurface } from "../ui/surface.js";
import { isLiteral, parse, withoutMarkup, type Token, type Tokens } from "./markdown.js";

const maxDepth = 12;
/** A longer text is folded. */
const [maxLines, maxCharacters] = [60, 5000];
/** More than a folded text shows. Some texts take the lexer a time that grows with the square of their length. */
const foldedCharacters = 2000;
const rightToLeft = /[\u0590-\u08ff\ufb1d-\ufdff\ufe70-\ufefc]/;
const overrides = /[\u202d\u202e]/g;

interface Props {
  text: string;
  /** The names to highlight behind an @. */
  mentions?: string[];
  tabIndex?: number;
  /** A long text is not folded. */
  whole?: boolean;
}

/** Text with Markdown, links and mentions. */
export function RichText({ text, mentions = [], tabIndex, whole }: Props) {
  const { people } = useSession();
  const [unfolded, setUnfolded] = useState(whole);
  const folded = !unfolded && (text.length > maxCharacters || text.split("\n", maxLines + 1).length > maxLines);
  const shown = folded ? text.slice(0, foldedCharacters) : text;
  const tokens = useMemo(() => parse(shown.replace(overrides, "")), [shown]);

  const words = (raw: string) => raw.split(/(?<![\w/])@([\w.-]*\w)/).map((part, at) => at % 2 === 0 ? part
    : mentions.includes(part.toLowerCase()) ? <b>@{isDerived(part) ? people.nameOf(part) : part}</b> : `@${part}`);
  const draw = (all: object[], depth: number): ComponentChildren => (all as Token[]).map((token, at) => {
    const inner = (parts: object[]) => draw(parts, depth + 1);
    if (depth > maxDepth || isLiteral(token, all[at - 1] as Token | undefined))
      return words(token.raw);
    switch (token.type) {
      case "space": return null;
      case "paragraph": return <p>{inner(token.tokens)}</p>;
      case "heading": return token.text ? <p class="heading">{inner(token.tokens)}</p> : <p>{token.raw}</p>;
      case "blockquote": return token.text ? <blockquote>{inner(token.tokens)}</blockquote> : <p>{token.raw}</p>;
      case "hr": return tokens.length > 1 ? <hr /> : token.raw;
      case "code": return <pre dir="ltr"><code>{token.text}</code></pre>;
      case "list":
        return token.items.some(item => item.text) ? <List list={token} inner={inner} /> : <p>{token.raw}</p>;
      case "checkbox": return token.checked ? "☑ " : "☐ ";
      case "table": return <Table table={token} inner={inner} />;
      case "strong": return <strong>{inner(token.tokens)}</strong>;
      case "em": return <em>{inner(token.tokens)}</em>;
      case "del": return <s>{inner(token.tokens)}</s>;
      case "codespan": return <code>{token.text}</code>;
      case "escape": return token.text;
      case "br": return token.raw;
      case "link": case "image": return <Link link={token} tabIndex={tabIndex} />;
      default: return "tokens" in token && token.tokens ? inner(token.tokens) : words(token.raw);
    }
  });
  return <>
    <div class={`text${rightToLeft.test(text) ? " bidi" : ""}${folded ? " folded" : ""}`} dir="auto">
      {draw(tokens, 0)}
    </div>
    {folded && <button class="link" tabIndex={tabIndex} onClick={() => setUnfolded(true)}>{t("showMore")}</button>}
  </>;
}

type Inner = (tokens: object[]) => ComponentChildren;

/** The items keep the numbers that their author wrote. */
function List({ list: { ordered, items }, inner }: { list: Tokens.List; inner: Inner }) {
  const rows = items.map(({ raw, tokens }) => <li value={ordered ? parseInt(raw) : undefined}>{inner(tokens)}</li>);
  return ordered ? <ol>{rows}</ol> : <ul>{rows}</ul>;
}

function Table({ table: { header, rows }, inner }: { table: Tokens.Table; inner: Inner }) {
  return (
    <table>
      <thead><tr>{header.map(cell => cell.text ? <th>{inner(cell.tokens)}</th> : <td />)}</tr></thead>
      <tbody>{rows.map(row => <tr>{row.map(cell => <td>{inner(cell.tokens)}</td>)}</tr>)}</tbody>
    </table>
  );
}

/** No picture is loaded from another host. A label that names another site gives way to the real address. */
function Link({ link: { raw, href, text }, tabIndex }: { link: Tokens.Link | Tokens.Image; tabIndex?: number }) {
  const { chat } = useSession();
  const { layout } = useSurface();
  if (!/^(https?:\/\/|mailto:)/i.test(href) || !isUrl(href))
    return <>{raw}</>;
  const { origin, hostname, pathname, hash } = new URL(href);
  const site = /^\W*(?:https?:\/\/)?((?:[\p{L}\p{N}-]+\.)+\p{L}{2,})(?:[/:?#]|\W*$)/iu.exec(text)?.[1]?.toLowerCase();
  const label = raw === text ? raw : !text || (site && !`.${hostname}`.endsWith(`.${site}`)) ? href
    : withoutMarkup(text, text.length);
  const isOwn = origin === new URL(chat.url).origin && pathname === "/" && routeOf(hash).screen && layout === "both";
  return isOwn ? <a href={hash} tabIndex={tabIndex}>{label}</a>
    : <a href={href} title={label === href ? undefined : href} target="_blank" rel="noopener noreferrer"
      tabIndex={tabIndex}>{label}</a>;
}

function isUrl(text: string): boolean {
  try {
    return Boolean(new URL(text));
  } catch {
    return false;
  }
}
