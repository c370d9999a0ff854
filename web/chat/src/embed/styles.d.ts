/** The build gives this name to the bundle of style.css. */
declare module "parley-styles" {
  const css: string;
  export default css;
}
