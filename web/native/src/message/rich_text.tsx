import { Fragment, useMemo, useState, type ReactElement, type ReactNode } from "react";
import { Platform, ScrollView, StyleSheet, Text, View } from "react-native";

import type { Content } from "../../../client/src/index.js";
import { useLook } from "../look/look.js";
import { isLong, parseText, runsOf, t, type List, type Token, type Tokens } from "../shared.js";
import { useChatState } from "../state.js";
import { Action, layout } from "../ui/controls.js";
import { Directed } from "../ui/screen.js";
import { Words } from "../ui/words.js";
import { useOpenLink } from "./context.js";

interface Props {
  text: string;
  spans?: Content["mention_spans"];
  /** Further names to highlight behind an @. */
  names?: string[];
  /** A long text is not folded. */
  whole?: boolean;
}

const blockTypes = ["paragraph", "heading", "blockquote", "hr", "code", "list", "table", "space"];
const keyed = (nodes: ReactNode[]) => nodes.map((node, at) => <Fragment key={at}>{node}</Fragment>);

/** Text with Markdown, links and mentions. HTML stays text, and no picture is loaded from another host. */
export function RichText({ text, spans, names = [], whole }: Props): ReactElement {
  const [{ people }, { colors }, openLink] = [useChatState(), useLook(), useOpenLink()];
  const [unfolded, setUnfolded] = useState(whole);
  const folded = !unfolded && isLong(text);
  const parsed = useMemo(() => parseText({ text, mention_spans: spans }, folded), [text, spans, folded]);

  const link = (href: string, label: string) =>
    <Text role="link" onPress={() => openLink(href)} style={[styles.link, { color: colors.accent }]}>{label}</Text>;
  const inline = (tokens: object[]): ReactNode => keyed((tokens as Token[]).map(token => {
    switch (token.type) {
      case "strong": case "em": case "del": return <Text style={styles[token.type]}>{inline(token.tokens)}</Text>;
      case "codespan": return <Text style={[styles.mono, { backgroundColor: colors.background }]}>{token.text}</Text>;
      case "checkbox": return token.checked ? "☑ " : "☐ ";
      case "link": return link(token.href, token.text);
      default: return keyed(runsOf(token.raw, parsed, names, people.nameOf).map(run =>
        run.href ? link(run.href, run.text)
          : run.isMention ? <Text style={[styles.strong, { color: colors.accent }]}>{run.text}</Text> : run.text));
    }
  }));
  const block = (token: Token): ReactNode => {
    switch (token.type) {
      case "paragraph": return <Words natural>{inline(token.tokens)}</Words>;
      case "heading": return <Words natural bold size="large">{inline(token.tokens)}</Words>;
      case "blockquote": return <View
        style={[styles.quote, { borderColor: colors.faint }]}>{blocks(token.tokens)}</View>;
      case "hr": return <View style={[styles.rule, { borderColor: colors.faint }]} />;
      case "code": return <Directed direction="ltr" style={[styles.code, { backgroundColor: colors.background }]}>
        <Words natural size="small" style={styles.mono}>{token.text}</Words>
      </Directed>;
      case "list": return keyed(token.items.map(item => <View style={styles.item}>
        {(token as List).bullets && <Words aria-hidden>•</Words>}
        <View style={layout.shrink}>{blocks(item.tokens)}</View>
      </View>));
      case "table": return <Table table={token} inline={inline} />;
      default: return null;
    }
  };
  const blocks = (tokens: object[]): ReactNode => keyed(inParagraphs(tokens as Token[]).map(block));
  return (
    <View style={styles.text}>
      <View style={[styles.text, folded && styles.folded]}>{blocks(parsed.tokens)}</View>
      {folded && <Action label={t("showMore")} onPress={() => setUnfolded(true)} />}
    </View>
  );
}

/** A view takes no bare text, so the inline tokens of a list's item become paragraphs. */
function inParagraphs(tokens: Token[]): Token[] {
  const result: Token[] = [];
  let open: Token[] | undefined;
  for (const [at, token] of tokens.entries())
    if (blockTypes.includes(token.type)) {
      result.push(token);
      open = undefined;
    } else {
      if (!open)
        result.push({ type: "paragraph", raw: "", text: "", tokens: open = [] });
      const isLast = blockTypes.includes(tokens[at + 1]?.type ?? "space");
      open.push(isLast ? { ...token, raw: token.raw.trimEnd() } : token);
    }
  return result;
}

/** Each column is a view of its own, so that it is as wide as its cells. */
function Table({ table: { header, rows }, inline }: { table: Tokens.Table; inline: (tokens: object[]) => ReactNode }) {
  const { colors } = useLook();
  return (
    <ScrollView horizontal tabIndex={0} style={[styles.table, { backgroundColor: colors.background }]}>
      {header.map((_, column) => <View key={column} style={styles.column}>
        {[header, ...rows].map((row, at) => (
          <View key={at} style={[styles.cell, at > 0 && styles.rule, { borderColor: colors.line }]}>
            <Words size="medium" bold={at === 0} numberOfLines={1}>{inline(row[column]!.tokens)}{"\u200b"}</Words>
          </View>
        ))}
      </View>)}
    </ScrollView>
  );
}

const styles = StyleSheet.create({
  text: { flexShrink: 1, gap: 4 },
  folded: { maxHeight: 330, overflow: "hidden" },
  strong: { fontWeight: "700" },
  em: { fontStyle: "italic" },
  del: { textDecorationLine: "line-through" },
  link: { textDecorationLine: "underline" },
  mono: { fontFamily: Platform.OS === "ios" ? "Menlo" : "monospace", fontSize: 13.5 },
  code: { marginVertical: 2, paddingHorizontal: 10, paddingVertical: 8, borderRadius: 10 },
  quote: { gap: 4, paddingStart: 10, borderStartWidth: 3 },
  rule: { borderTopWidth: StyleSheet.hairlineWidth },
  item: { flexDirection: "row", gap: 8 },
  table: { flexGrow: 0, marginVertical: 2, borderRadius: 10 },
  column: { flexGrow: 1 },
  cell: { paddingHorizontal: 10, paddingVertical: 6 },
});
