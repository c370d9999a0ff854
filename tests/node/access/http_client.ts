// HTTP requests with one credential, over one keep-alive connection.

import { Agent, request } from "node:http";

import { bodyOf, settled, type Outcome } from "./outcome.js";

export interface Credential {
  /** NAME~TOKEN, an API key or an operator's key. */
  bearer?: string;
  tenant?: string;
  actFor?: string;
  ticket?: string;
}

function outcomeOf(status: number, type: string, text: string): Outcome {
  const body: unknown = type.includes("json") && text ? JSON.parse(text) : text;
  if (status < 300)
    return { code: "ok", body };
  const { code = String(status), title, retryable } = body as Partial<Outcome> & { title?: string };
  return { code, status, text: title, retryable };
}

export class HttpClient {
  readonly #agent = new Agent({ keepAlive: true, maxSockets: 1 });

  constructor(readonly port: number, readonly credential: Credential = {}) {}

  /** `route` is a method and a path, such as "GET /v1/me". A string body is sent as it is. */
  ask(route: string, body?: object | string): Promise<Outcome> {
    return settled(() => this.#exchange(route, body));
  }

  async must<T>(route: string, body?: object | string): Promise<T> {
    return bodyOf<T>(await this.ask(route, body), route);
  }

  close(): void {
    this.#agent.destroy();
  }

  #exchange(route: string, body?: object | string): Promise<Outcome> {
    const { bearer, tenant, actFor, ticket } = this.credential;
    const [method, target] = route.split(" ") as [string, string];
    const path = ticket ? `${target}${target.includes("?") ? "&" : "?"}ticket=${ticket}` : target;
    const headers = {
      ...bearer && { "Authorization": `Bearer ${bearer}` },
      ...tenant && { "Parley-Tenant": tenant },
      ...actFor && { "Parley-As": actFor },
      ...body && { "Content-Type": typeof body === "string" ? "text/plain" : "application/json" },
    };
    return new Promise((resolve, reject) => {
      request({ host: "127.0.0.1", port: this.port, agent: this.#agent, method, path, headers }, response => {
        let text = "";
        response.setEncoding("utf8").on("data", (chunk: string) => text += chunk).on("error", reject)
          .on("end", () => resolve(outcomeOf(response.statusCode!, response.headers["content-type"] ?? "", text)));
      }).on("error", reject).end(typeof body === "object" ? JSON.stringify(body) : body);
    });
  }
}
