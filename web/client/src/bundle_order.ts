// A bundler emits these modules first. Similar code then stands together, and compresses about 450 bytes better.

import "./util/utf8.js";
import "./files/source.js";
import "./files/sha256.js";
import "./wire/json.js";
import "./capnp/base64.js";
import "./api/timeline.js";
import "./util/abort.js";
import "./util/emitter.js";
import "./wire/protection.js";
import "./wire/list_filter.js";
import "./wire/older_nodes.js";
import "./device/find_sent.js";
import "./api/view.js";
import "./api/conversation_writer.js";
import "./device/receiver.js";
import "./store/indexed_db.js";
import "./wire/connection.js";
import "./api/file_requests.js";
import "./api/user_of.js";
import "./api/profiles.js";
import "./wire/pins.js";
