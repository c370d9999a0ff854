import { Fragment, h, type ComponentChildren } from "preact";
import { useMemo, useState } from "preact/hooks";

import type { Content } from "../client.js";
import { routeOf } from "../state/route.js";
import { useSession } from "../state/session.js";
import { direction, t } from "../texts/index.js";
import { copy } from "../ui/clipboard.js";
import { IconButton } from "../ui/icon.js";
import { useSurface } from "../ui/surface.js";
import { isLong, parseText, runsOf } from "./inline.js";
import type { List, Token, Tokens } from "./markdown.js";

const rightToLeft = /[\u0590-\u08ff\ufb1d-\ufdff\ufe70-\ufefc]/;
const leftToRight = new RegExp(String.raw`(?!${rightToLeft.source})\p{L}`, "u");

interface Props {
  text: string;
  spans?: Content["mention_spans"];
  /** Further names to highlight behind an @, for a writer that gave no spans. */
  mentions?: string[];
  tabIndex?: number;
  /** A long text is not folded. */
  whole?: boolean;
}

/** Text with Markdown, links and mentions. */
export function RichText({ text, spans, mentions = [], tabIndex, whole }: Props) {
  const { people } = useSession();
  const [unfolded, setUnfolded] = useState(whole);
  const folded = !unfolded && isLong(text);
  const parsed = useMemo(() => parseText({ text, mention_spans: spans }, folded), [text, spans, folded]);

  const words = (raw: string) => runsOf(raw, parsed, mentions, people.nameOf).map(({ text, href, isMention }) =>
    href ? <Link link={{ href, text }} tabIndex={tabIndex} /> : isMention ? <b><bdi>{text}</bdi></b> : text);
  const draw = (all: object[]): ComponentChildren => (all as Token[]).map(token => {
    switch (token.type) {
      case "space": return null;
      case "paragraph": return <p>{draw(token.tokens)}</p>;
      case "heading": return <p class="heading">{draw(token.tokens)}</p>;
      case "blockquote": return <blockquote>{draw(token.tokens)}</blockquote>;
      case "hr": return <hr />;
      case "code": return <pre dir="ltr">
        {!folded // A folded text may end within its code.
          && <IconButton icon="copy" label={t("copyCode")} tabIndex={tabIndex} onClick={() => copy(token.text)} />}
        <code>{token.text}</code>
      </pre>;
      case "list": return <Items list={token as List} inner={draw} />;
      case "checkbox": return token.checked ? "☑ " : "☐ ";
      case "table": return <Table table={token} inner={draw} />;
      case "strong": return <strong>{draw(token.tokens)}</strong>;
      case "em": return <em>{draw(token.tokens)}</em>;
      case "del": return <s>{draw(token.tokens)}</s>;
      case "codespan": return <code>{token.text}</code>;
      case "link": return <Link link={token} tabIndex={tabIndex} />;
      default: return words(token.raw);
    }
  });
  const opposesLayout = (direction() === "rtl" ? leftToRight : rightToLeft).test(text);
  return <>
    <div class={`text${opposesLayout ? " bidi" : ""}${folded ? " folded" : ""}`} dir="auto">
      {draw(parsed.tokens)}
    </div>
    {folded && <button class="link" tabIndex={tabIndex} onClick={() => setUnfolded(true)}>{t("showMore")}</button>}
  </>;
}

type Inner = (tokens: object[]) => ComponentChildren;

function Items({ list: { ordered, bullets, items }, inner }: { list: List; inner: Inner }) {
  const rows = items.map(({ tokens }) => <li>{inner(tokens)}</li>);
  const style = bullets ? undefined : "no-bullets";
  return ordered ? <ol class={style}>{rows}</ol> : <ul class={style}>{rows}</ul>;
}

function Table({ table: { header, rows }, inner }: { table: Tokens.Table; inner: Inner }) {
  return (
    <table>
      <thead><tr>{header.map(cell => cell.text ? <th>{inner(cell.tokens)}</th> : <td />)}</tr></thead>
      <tbody>{rows.map(row => <tr>{row.map(cell => <td>{inner(cell.tokens)}</td>)}</tr>)}</tbody>
    </table>
  );
}

/** A picture is a link too: none is loaded from another host. */
function Link({ link: { href, text: label }, tabIndex }:
  { link: Pick<Tokens.Link, "href" | "text">; tabIndex?: number }) {
  const { chat } = useSession();
  const { layout } = useSurface();
  const { origin, pathname, hash } = new URL(href);
  const isOwn = origin === new URL(chat.url).origin && pathname === "/" && routeOf(hash).screen && layout === "both";
  return isOwn ? <a href={hash} tabIndex={tabIndex}>{label}</a>
    : <a href={href} title={label === href ? undefined : href} target="_blank" rel="noopener noreferrer"
      tabIndex={tabIndex}>{label}</a>;
}
