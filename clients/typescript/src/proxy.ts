// Connects through a forward proxy, with HTTP CONNECT. The proxy sees only encrypted traffic.
import { request } from "node:http";
import { Agent, type AgentOptions } from "node:https";
import type { Duplex } from "node:stream";
import { connect, type ConnectionOptions } from "node:tls";

function parseProxy(proxy: string): URL {
  try {
    const url = new URL(proxy);
    if (url.protocol === "http:") return url;
  } catch {
    // Node's error repeats the URL, which may have a password.
  }
  throw new TypeError("the proxy must be http://HOST:PORT or http://USER:PASSWORD@HOST:PORT");
}

export function proxyAgent(proxy: string, options: AgentOptions, connectMs: number): Agent {
  const { origin, username, password } = parseProxy(proxy);
  const credentials = Buffer.from(`${decodeURIComponent(username)}:${decodeURIComponent(password)}`).toString("base64");
  const createConnection = (target: ConnectionOptions, done: (error: Error | null, socket?: Duplex) => void) => {
    const path = `${target.host?.includes(":") === true ? `[${target.host}]` : target.host}:${target.port}`;
    const headers = { Host: path, ...(username === "" ? {} : { "Proxy-Authorization": `Basic ${credentials}` }) };
    const tunnel = request(origin, { method: "CONNECT", path, headers, agent: false });
    const timer = setTimeout(() => tunnel.destroy(new Error("no connection in time")), connectMs).unref();
    tunnel.on("error", (error) => done(new Error(`the proxy ${origin}: ${error.message}`)));
    tunnel.on("connect", ({ statusCode = 0 }, socket) => {
      clearTimeout(timer);
      if (statusCode < 300) return done(null, connect({ ...target, socket }));
      socket.destroy();
      done(new Error(`the proxy ${origin} responded with ${statusCode}`));
    });
    tunnel.end();
  };
  return Object.assign(new Agent(options), { createConnection });
}
