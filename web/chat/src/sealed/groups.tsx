import { h } from "preact";

/** A recovery key or a fingerprint: eight groups in two lines, from left to right in every language. */
export function Groups({ kind, text }: { kind: "recovery-key" | "fingerprint"; text: string }) {
  const half = Math.ceil(text.length / 2);
  return (
    <code class={`groups ${kind}`} dir="ltr" translate={false}>
      <span>{text.slice(0, half)}</span><wbr /><span>{text.slice(half)}</span>
    </code>
  );
}
