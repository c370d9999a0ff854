// run.sh runs this, for the libraries that it was given.

import { chosenLibraries } from "./libraries.js";
import { testLibrary } from "./suite.js";

chosenLibraries.forEach(testLibrary);
