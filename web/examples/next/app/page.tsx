import { ChatProvider } from "parley-chat/react";

import { Support } from "./support";

export const dynamic = "force-dynamic"; // The node's address is read at run time.

export default function Page() {
  return (
    <main>
      <h1>Hilfe</h1>
      <ChatProvider url={process.env.PARLEY_URL!} tokenUrl="/chat-token" fallback={<p>Der Chat wird geladen …</p>}>
        <Support />
      </ChatProvider>
    </main>
  );
}
