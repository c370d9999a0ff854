// Recognises a sealed body that the node gives again under another seq. It remembers the latest ones of a conversation.

import type { Port } from "../device/sealing_contract.js";
import { keptChecks } from "../limits.js";
import { ignore } from "../util/basics.js";

/** DO NOT CHANGE: the rows "check CONVERSATION CHECK" of the store. */
type Row = [check: string, seq: number];

export class Repeats {
  #prefix: string;
  #port: Port;
  #seqs: Map<string, number>;

  private constructor(prefix: string, port: Port, rows: Row[]) {
    this.#prefix = prefix;
    this.#port = port;
    this.#seqs = new Map(rows.sort((a, b) => a[1] - b[1]));
  }

  static async load(conversation: string, port: Port): Promise<Repeats> {
    const prefix = `check ${conversation} `;
    return new Repeats(prefix, port, await port.read(prefix) as Row[]);
  }

  /** Whether this body was opened under another seq. It does not wait for the store: a page of history is one write. */
  isRepeat(check: string, seq: number): boolean {
    if (this.#seqs.has(check))
      return this.#seqs.get(check) !== seq;
    const rows: Record<string, Row | undefined> = { [this.#prefix + check]: [check, seq] };
    if (this.#seqs.set(check, seq).size > keptChecks) {
      const [oldest] = this.#seqs.keys();
      this.#seqs.delete(oldest!);
      rows[this.#prefix + oldest!] = undefined;
    }
    this.#port.save(rows).catch(ignore);
    return false;
  }
}
