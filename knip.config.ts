/**
 * Knip configuration. Knip finds unused files, exports, types and dependencies. `knip --production`
 * uses only the patterns that end in "!". It leaves out the tests, and so finds code that only
 * tests reach.
 *
 * Two JSDoc tags exempt an export: `@internal` if it exists for a test, and `@public` if a bundle's
 * host calls it by name.
 */
import type { KnipConfig } from 'knip';

export default ({ production }: { readonly production?: boolean }): KnipConfig => ({
  entry: [
    'app/{start.ts,main.tsx}!',
    'app/worker/offline/service-worker.ts!',
    'app/ui/jsx/jsx-{,dev-}runtime.ts!',
    'cli/{main,threads/job-worker,threads/grade-worker,threads/test-worker}.ts!',
    'programs/test-nodes.ts!',
    'package/{index,playwright/fixture}.ts!',
    'scripts/*.{js,ts}!',
    'scripts/{build,tools}/*.ts!',
    'scripts/manual/plugin.ts!',
    // Scripts refer to these files by path, to bundle them or open them in a browser.
    'scripts/**/{page,*program}.{ts,css}!',
    'scripts/engines/page/probe.ts!',
    'scripts/test/cpu-reporter.ts',
    'scripts/update/search-worker.ts!',
    'sim-core/authoring/isolated/guest.ts!',
    'programs/javascript/guest/main.ts!',
    'scripts/bench/programs/paxos-protocol.ts!',
    // The playground and `init` read these files as text.
    'examples/{,real-bugs/,hidden-bugs/,unseen-bugs/}*.ts!',
  ],
  project: [
    '**/*.{js,ts,tsx,css}!',
    '!**/testing/**!',
    '!e2e/**!',
    '!**/testdata/**',
    '!scripts/{test,tidy}/**!',
  ],
  // In production mode, allow exports that only a test imports: types, and functions that are also
  // used in their own file.
  ...(production ? { exclude: ['types'], ignoreExportsUsedInFile: true } : {}),
  compilers: { css: extractCssImports },
  // `scripts/tools/command.ts` starts oxlint by name.
  ignoreDependencies: ['oxlint'],
  // The compiler appends `/jsx-runtime` to this `jsxImportSource`, which knip cannot see.
  ignoreUnresolved: ['#jsx'],
  ignoreIssues: { 'package.json': ['subpaths'] },
});

/** Knip reads only JavaScript: this turns `@import`, `composes` and font URLs into imports. */
function extractCssImports(css: string): string {
  const references = css.matchAll(/(?:@import |\bfrom |\burl\()('[.@][^']+')/g);
  return [...references].map(([, specifier]) => `import ${specifier};`).join('\n');
}
