import { testLibrary } from "../suite.js";

testLibrary("python");
