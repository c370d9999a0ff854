// `run.sh LIBRARY oracle` runs this. ../README.md explains the variables.

import { chosenLibraries } from "../libraries.js";
import { testHistories } from "./histories.js";

const { PARLEY_CHOSEN_SEEDS, PARLEY_FIRST_SEED = 1, PARLEY_SEEDS = 20, PARLEY_STEPS = 300, PARLEY_PARALLEL = 3 } =
  process.env;

const seeds = PARLEY_CHOSEN_SEEDS?.match(/\d+/g)?.map(Number)
  ?? Array.from({ length: Number(PARLEY_SEEDS) }, (_, i) => Number(PARLEY_FIRST_SEED) + i);

for (const library of chosenLibraries)
  testHistories(library, seeds, Number(PARLEY_STEPS), Number(PARLEY_PARALLEL));
