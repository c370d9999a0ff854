export default { typescript: { tsconfigPath: "tsconfig.next.json" } };
