// The JavaScript library in Node, with its store in a file.

import { connect } from "../../client/src/node.js";
import { fileStore } from "../../client/src/store_node.js";
import { serve } from "./serve.js";

await serve({ name: "JavaScript", connect, openStore: fileStore });
