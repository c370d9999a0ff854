// The lines between Node and Hermes. Either side calls the other's functions, and gets a promise.

type Line = { id: number; name: string; values: unknown[] } | { id: number; result?: unknown; error?: string };

export type Functions = Record<string, (...values: never[]) => unknown>;

const encode = (_: string, value: unknown) => value instanceof Uint8Array ? { $bytes: Array.from(value) } : value;
const decode = (_: string, value: { $bytes?: number[] } | null) => value?.$bytes ? new Uint8Array(value.$bytes) : value;

export class Bridge<Remote extends Functions> {
  readonly #pending = new Map<number, (line: { result?: unknown; error?: string }) => void>();
  #lastId = 0;

  constructor(readonly write: (text: string) => void, readonly own: Functions) {}

  call<N extends keyof Remote & string>(name: N, ...values: Parameters<Remote[N]>) {
    const id = ++this.#lastId;
    this.#send({ id, name, values });
    return new Promise<Awaited<ReturnType<Remote[N]>>>((resolve, reject) => this.#pending.set(id,
      ({ result, error }) => error === undefined ? resolve(result as never) : reject(new Error(error))));
  }

  receive(text: string): void {
    const line = JSON.parse(text, decode) as Line;
    if ("name" in line) {
      const { id, name, values } = line;
      new Promise(resolve => resolve(this.own[name]!(...values as never[])))
        .then(result => this.#send({ id, result }), (error: Error) => this.#send({ id, error: error.stack }));
    } else {
      this.#pending.get(line.id)!(line);
      this.#pending.delete(line.id);
    }
  }

  #send(line: Line): void {
    this.write(JSON.stringify(line, encode));
  }
}
