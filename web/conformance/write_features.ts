// `conformance/run.sh features` runs this, after an adapter has gained a feature.

import { Adapter, libraries } from "./adapter.js";
import { writeTable } from "./feature_table.js";

const adapters = await Promise.all(Object.keys(libraries).map(library => Adapter.start(library)));
writeTable(adapters);
await Promise.all(adapters.map(adapter => adapter.kill()));
