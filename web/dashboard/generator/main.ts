// `npm run generate` in web/ runs this, after a change of the alerts.

import { writeFileSync } from "node:fs";

import { alertsFile, alertsPath, referencePage, referencePath } from "./alerts_file.js";

writeFileSync(alertsPath, alertsFile());
writeFileSync(referencePath, referencePage());
