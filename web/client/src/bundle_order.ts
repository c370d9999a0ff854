// A bundler emits these modules first. Similar code then stands together, and compresses about 450 bytes better.

import "./files/sha256.js";
import "./api/timeline.js";
import "./wire/protection.js";
import "./wire/list_filter.js";
import "./util/emitter.js";
import "./capnp/base64.js";
import "./wire/older_nodes.js";
import "./wire/pins.js";
import "./files/source.js";
import "./api/view.js";
import "./api/conversation_writer.js";
import "./device/receiver.js";
import "./store/indexed_db.js";
import "./api/user_of.js";
import "./tabs/feed.js";
