import { Backend } from "parley-chat/backend";

export async function POST(request: Request): Promise<Response> {
  const customer = "1042"; // Take this from your app's session, and answer 401 without one.
  const device = new URL(request.url).searchParams.get("device") ?? undefined;
  const backend = new Backend(process.env.PARLEY_URL!, process.env.PARLEY_KEY);
  return Response.json(await backend.issueToken(`id:${customer}`, { device }));
}
