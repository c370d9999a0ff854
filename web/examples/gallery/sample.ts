// The people and conversations of the gallery, made as an app's backend would make them.

import type { Parley } from "../shop/parley.js";

const people = {
  ada: "Ada Okafor", ben: "Ben Weber", mei: "Mei Tanaka", noor: "Noor", sam: "Sam from Fern & Pot", lena: "Lena",
  jon: "Jon", tom: "Tom", assistant: "Trip planner",
};

type Line = [sender: keyof typeof people, content: string | object];

/** Returns the ids of the rooms that the scenes open. */
export async function addSample(app: Parley): Promise<Record<string, string>> {
  for (const [name, display_name] of Object.entries(people))
    await app.call("PUT", `users/@${name}`, { display_name });
  await app.call("PATCH", "me", { display_name: "Acme" });

  const say = (to: string, [sender, content]: Line) => app.call("POST", `conversations/${to}/messages`,
    typeof content === "string" ? { text: content } : content, { "Parley-As": sender });
  const room = async (key: string, fields: object, members: string[], ...lines: Line[]) => {
    const { room } = await app.call<{ room: string }>("PUT", `rooms/key:${key}`, { ...fields, members });
    for (const line of lines)
      await say(room, line);
    return room;
  };

  const team = ["ada", "ben", "mei"];
  await room("lunch", { title: "Lunch" }, team, ["ben", "Noodles at half past twelve?"], ["ada", "Count me in"]);
  await room("design", { title: "Design" }, team, ["mei", "The new icons are in"], ["mei", "Dark ones follow today"]);
  await say("@ada", ["ben", "Do you have a minute after lunch?"]);
  const LAUNCH_ROOM = await room("launch", { title: "Launch" }, team,
    ["mei", "The release notes are ready. Are we still on for **Thursday**?"],
    ["ben", "All checks pass. One command is left:\n```\ndeploy --region eu\n```"],
    ["mei", "🎉"], ["ada", "Thursday it is. I will tell our customers."]);

  await say("@sam", ["noor", "Hello! Does the pilea need much sun?"]);
  await say("@noor", ["sam", "Hi Noor! It likes a bright spot without direct sun."]);
  await say("@noor", ["sam", "Water it once a week 🌱"]);

  const listing = (key: string, title: string, photo: string, price: string, ...lines: Line[]) =>
    room(key, { title, data: { photo, price, place: "Pick-up in Leipzig" } }, ["lena", "jon"], ...lines);
  await listing("chair", "Oak chair", "🪑", "35 €", ["lena", "It is yours. See you at six!"]);
  await listing("camera", "Film camera", "📷", "90 €", ["jon", "Does the light meter work?"]);
  await listing("guitar", "Electric guitar", "🎸", "310 €", ["lena", "The case is included."]);
  const BIKE_ROOM = await listing("bike", "City bike", "🚲", "240 €",
    ["jon", "Is the bike still available?"], ["lena", "Yes, and it has new brakes."],
    ["jon", { kind: "offer", data: { euros: 220 }, summary: "An offer of 220 €" }],
    ["lena", "Deal! Does Saturday suit you?"]);

  await say("@assistant", ["tom", "Where can I go for a sunny weekend in March?"]);
  await say("@tom", ["assistant", "Try **Lisbon**. It is mild by then, and small enough for two days."]);
  await say("@assistant", ["tom", "Plan a day in Lisbon, all on foot."]);
  await say("@tom", ["assistant", "Here is a day that goes mostly downhill:\n\n"
    + "1. **Morning:** the castle, before the queues\n2. **Noon:** grilled sardines in Alfama\n"
    + "3. **Afternoon:** the bookshops of Chiado\n4. **Evening:** sunset by the river\n\nShall I plan for rain?"]);
  return { LAUNCH_ROOM, BIKE_ROOM };
}
