/** The example protocols, as source text. Four files repeat a classic, which the menu has too. */

const SOURCES = import.meta.glob<string>(
  [
    '/examples/*.ts',
    '!**/*.test.ts',
    '!/examples/{abd-register,paxos,snapshot,two-phase-commit}.ts',
  ],
  { query: '?raw', import: 'default', eager: true },
);

/** The file that `lightcone init` writes. */
export const STARTER: string = SOURCES['/examples/starter.ts'] ?? '';

/** The starter comes first. */
export const EXAMPLES: readonly string[] = [...new Set([STARTER, ...Object.values(SOURCES)])];
