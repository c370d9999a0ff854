declare module "http_ece" {
  import type { ECDH } from "node:crypto";

  interface Parameters {
    version: "aes128gcm";
    privateKey: ECDH;
    authSecret: Buffer;
    dh?: Buffer;
  }

  const ece: Record<"encrypt" | "decrypt", (bytes: Buffer, parameters: Parameters) => Buffer>;
  export default ece;
}
