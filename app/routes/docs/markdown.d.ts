/** The modules that `scripts/manual/plugin.ts` generates. */
declare module '*/docs/README.md?contents' {
  export const INTRODUCTION: string;
  export const GROUPS: readonly import('./manual.ts').PageGroup[];
  export const LOADERS: ReadonlyMap<
    string,
    () => Promise<{ readonly default: import('./manual.ts').ManualPage }>
  >;
}

declare module '*/docs/README.md?passages' {
  export const PASSAGES: readonly import('./manual.ts').Passage[];
}
