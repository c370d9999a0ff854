/** @type {(parley: import("parley-chat/backend").Backend, order: number, buyer: string) => Promise<string>} */
export async function openChat(parley, order, buyer) {
  const { room } = await parley.putRoom(`key:order-${order}`, { title: `Order ${order}`, members: [`id:${buyer}`] });
  const { seq } = await parley.sendMessage(room, { text: "Thank you! Any questions?" },
    { idempotencyKey: `greeting-${order}` });
  await parley.setReminder(room, seq, { seconds: 900 });
  return room;
}
