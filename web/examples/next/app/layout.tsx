import type { ReactNode } from "react";

import "./style.css";

export const metadata = { title: "Hilfe", icons: "data:," };

export default function Layout({ children }: { children: ReactNode }) {
  return <html lang="de"><body>{children}</body></html>;
}
