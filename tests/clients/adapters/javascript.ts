// The JavaScript library in Node, with its store in a file.

import { connect } from "../../../web/client/src/node.js";
import { fileStore } from "../../../web/client/src/store_node.js";
import { serve } from "./serve.js";

await serve({ name: "JavaScript", connect, openStore: path => fileStore(path, { cache: true }) });
