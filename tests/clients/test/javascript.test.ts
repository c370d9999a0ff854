import { testLibrary } from "../suite.js";

testLibrary("javascript");
