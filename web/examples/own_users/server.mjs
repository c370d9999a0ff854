// An app with its own users. It signs a JSON Web Token for each, and the first login creates the account.
//
//   openssl rand -hex 32 | tr -d '\n' > jwt.key
//   parleyd --jwt-key jwt.key --jwt-algorithm HS256
//   node server.mjs jwt.key

import { createHmac } from "node:crypto";
import { readFileSync } from "node:fs";
import { createServer } from "node:http";

const [keyFile = "jwt.key", node = "http://127.0.0.1:7710", port = "3000"] = process.argv.slice(2);
const key = readFileSync(keyFile);
const page = readFileSync(new URL("index.html", import.meta.url));

// Your app has its own sessions. Here, browsers ask for one of these names with its password.
const sessions = new Map([[`Basic ${btoa("ada:lovelace")}`, "ada"], [`Basic ${btoa("bob:babbage")}`, "bob"]]);

/** @param {string} user */
function sign(user) {
  const claims = [{ alg: "HS256", typ: "JWT" }, { sub: user, exp: Math.floor(Date.now() / 1000) + 300 }]
    .map(part => Buffer.from(JSON.stringify(part)).toString("base64url")).join(".");
  return `${claims}.${createHmac("sha256", key).update(claims).digest("base64url")}`;
}

const server = createServer((request, response) => {
  const user = sessions.get(request.headers.authorization ?? "");
  response.setHeader("Cache-Control", "no-store");
  if (!user)
    response.writeHead(401, { "WWW-Authenticate": "Basic realm=app" }).end();
  else if (request.url === "/chat-token")
    response.end(sign(user));
  else if (request.url === "/me")
    response.end(JSON.stringify({ node, user, peer: user === "ada" ? "bob" : "ada" }));
  else
    response.writeHead(200, { "Content-Type": "text/html" }).end(page);
}).listen(Number(port), "127.0.0.1", () => {
  console.log(`http://localhost:${/** @type {{ port: number }} */ (server.address()).port}`);
});
