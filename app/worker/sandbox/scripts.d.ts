/** A module and its imports as the text of one script (`scripts/build/bundle-scripts.ts`). */
declare module '*?script' {
  const text: string;
  export default text;
}
