// A tab's requests, from the call to the answer. They wait for a leader that is online, and go out once.

import { requestTimeout } from "../limits.js";
import { randomId } from "../util/basics.js";
import { interrupted, toError, toProblem, type Problem } from "../wire/errors.js";
import type { Fields } from "../wire/types.js";

export type Call = [id: string, member: string, fields: Fields];
export type Answer = [id: string, value: unknown, problem?: Problem];

interface Pending {
  call: Call;
  /** The leader that it was sent to. */
  leader?: string;
  settle(value: unknown, problem?: Problem): void;
}

const offline: Problem = { code: "offline", text: "no connection", retryable: true };
const unanswered: Problem = { code: "retry", text: "the request timed out", retryable: true };

export class Requests {
  #pending = new Map<string, Pending>();

  add<T>(member: string, fields: object): Promise<T> {
    return new Promise((resolve, reject) => {
      const id = randomId();
      // A copy, because the proxies of frameworks cannot be posted to another tab.
      const pending: Pending = {
        call: [id, member, JSON.parse(JSON.stringify(fields)) as Fields],
        settle: (value, problem) => {
          clearTimeout(timer);
          this.#pending.delete(id);
          return problem ? reject(toError(problem)) : resolve(value as T);
        },
      };
      const timer = setTimeout(() => pending.settle(undefined, pending.leader ? unanswered : offline), requestTimeout);
      this.#pending.set(id, pending);
    });
  }

  /** Sends those that wait, and fails those that an earlier leader has not answered. `only` names some members. */
  dispatch(leader: string, send: (call: Call) => void, only?: string[]): void {
    for (const pending of this.#pending.values())
      if (only && !only.includes(pending.call[1])) {
        continue;
      } else if (!pending.leader) {
        pending.leader = leader;
        send(pending.call);
      } else if (pending.leader !== leader) {
        pending.settle(undefined, toProblem(interrupted()));
      }
  }

  answer([id, value, problem]: Answer): void {
    this.#pending.get(id)?.settle(value, problem);
  }

  fail(problem: Problem): void {
    this.#pending.forEach(pending => pending.settle(undefined, problem));
  }
}
