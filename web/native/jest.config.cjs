module.exports = {
  preset: "@react-native/jest-preset",
  testMatch: ["<rootDir>/test/*.test.jsx"],
  testTimeout: 300_000,
  transform: { "\\.[jt]sx?$": ["babel-jest", { presets: [require.resolve("@react-native/babel-preset")] }] },
  transformIgnorePatterns: ["node_modules/(?!(react-native|@react-native|parley-chat|\\.readme)/)"],
  // This file deletes the functions that React Native may lack, and takes the WebSocket of the package ws.
  setupFilesAfterEnv: ["<rootDir>/../client/test/support/like_native.ts"],
  modulePaths: ["<rootDir>/node_modules"],
  cacheDirectory: "<rootDir>/node_modules/.cache/jest",
};
