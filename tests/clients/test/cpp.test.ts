import { testLibrary } from "../suite.js";

testLibrary("cpp");
