// `tests/clients/run.sh features` runs this, after an adapter has gained a feature.

import { Adapter } from "./adapter.js";
import { writeTable } from "./feature_table.js";
import { libraries } from "./libraries.js";

const adapters = await Promise.all(Object.keys(libraries).map(library => Adapter.start(library)));
writeTable(adapters);
await Promise.all(adapters.map(adapter => adapter.kill()));
