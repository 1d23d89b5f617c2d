// Endpoints that respond as a test tells them to.
import { once } from "node:events";
import { readFileSync } from "node:fs";
import type { IncomingHttpHeaders } from "node:http";
import { createServer } from "node:https";
import type { AddressInfo } from "node:net";
import type { TestContext } from "node:test";

import { Client, type ClientOptions } from "paxledger";

const pem = (name: string) => readFileSync(`${process.env.PAXLEDGER_CERTIFICATES}/${name}`);
export const PAYMENT = { debit_account: "alice", credit_account: "bob", amount: 5n };

interface Seen {
  url: string;
  headers: IncomingHttpHeaders;
  body: string;
}
/** Status, body and headers; or the connection is cut. A string body is sent as it is. */
export type Said = [number, unknown, Record<string, string>?] | "hang up";

export async function door(t: TestContext, say: (request: Seen) => Said): Promise<{ url: string; seen: Seen[] }> {
  const seen: Seen[] = [];
  const server = createServer({ cert: pem("dc1.pem"), key: pem("dc1.key") }, (request, response) => {
    let body = "";
    request.on("data", (piece) => (body += piece));
    request.on("end", () => {
      const one = { url: request.url ?? "", headers: request.headers, body };
      if (one.url.startsWith("/v1/ledgers")) seen.push(one);
      const said = say(one);
      if (said === "hang up") response.destroy();
      else response.writeHead(said[0], { "Content-Type": "application/json", ...said[2] }).end(typeof said[1] === "string" ? said[1] : JSON.stringify(said[1]));
    });
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  t.after(() => {
    server.close();
    server.closeAllConnections();
  });
  return { url: `https://127.0.0.1:${(server.address() as AddressInfo).port}`, seen };
}

export function connect(t: TestContext, options: ClientOptions): Client {
  const client = new Client({ ca: pem("ca.pem"), ...options });
  t.after(() => client.close());
  return client;
}
