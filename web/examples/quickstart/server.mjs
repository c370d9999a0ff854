import { readFileSync } from "node:fs";
import { createServer } from "node:http";
import { Backend } from "parley-chat/backend";
import { openChat } from "./orders.mjs";

const parley = new Backend("http://127.0.0.1:7710", process.env.SHOP_KEY);
const user = "ada"; // Your app takes the user's id from its session.
const page = readFileSync("index.html", "utf8").replace("{room}", await openChat(parley, 17, user));

createServer((request, response) => {
  const { pathname, searchParams } = new URL(request.url ?? "", "http://localhost");
  if (pathname === "/chat-token")
    parley.issueToken(`id:${user}`, { device: searchParams.get("device") ?? undefined })
      .then(token => response.end(JSON.stringify(token)), error => response.writeHead(502).end(String(error)));
  else
    response.writeHead(200, { "Content-Type": "text/html" }).end(page);
}).listen(3000, "127.0.0.1", () => console.log("Open http://localhost:3000"));
