/**
 * Import table: which folders may import which. Any import that is not listed is forbidden, and
 * adding one is a design decision. Type imports count. Files of the same row may import each other.
 */
import { BASE, FRONT_END, PAGE_IMPORTS, RUNS } from './page-import-rules.ts';

/** The row of every built-in protocol. */
export const PROTOCOLS = 'scenarios/*/protocol';

/** Returns the folder of the built-in protocol that has this file, or null. */
export function findProtocol(path: string): string | null {
  const folder = /^scenarios\/(?:[^/]+\/protocol|shared\/(?:program|redis|zeromq))(?=\/)/;
  return folder.exec(path)?.[0] ?? null;
}

/**
 * A file belongs to the row that is the longest prefix of its path. An entry is a row, a file or a
 * package. An entry that ends in `/*` matches every row below it, except a row that the list also
 * names after a `!`.
 */
export const IMPORT_TABLE: Readonly<Record<string, readonly string[]>> = {
  // The engine serves every system, so none of its rows lists a folder of `scenarios/`.
  'sim-core/base': ['@exodus/bytes', 'jsonc-parser'],
  'sim-core/conventions': ['sim-core/base'],
  'sim-core/network': [...BASE],
  'sim-core/kernel': [...BASE, 'sim-core/network', 'xstate'],
  'sim-core/trace': [...BASE, 'sim-core/network', 'sim-core/kernel', 'fflate'],
  'sim-core/checkers': [...BASE, 'sim-core/trace'],
  'sim-core/spec': [
    ...BASE,
    'sim-core/network',
    'sim-core/kernel',
    'sim-core/trace',
    'zod',
    'fflate',
  ],
  'sim-core/lesson': [
    ...BASE,
    'sim-core/network',
    'sim-core/kernel',
    'sim-core/trace',
    'sim-core/checkers',
    'sim-core/spec',
  ],
  'sim-core/run': [
    ...BASE,
    'sim-core/network',
    'sim-core/kernel',
    'sim-core/trace',
    'sim-core/checkers',
    'sim-core/spec',
    'sim-core/lesson',
  ],
  // The results of searches and samples: their schemas and their wording.
  'sim-core/reports': [...BASE, 'sim-core/kernel', 'sim-core/checkers', ...RUNS, 'zod'],
  // Each operation, once for all front ends.
  'sim-core/jobs': [...BASE, ...RUNS, 'sim-core/reports', 'sim-core/explore', 'zod'],
  // The algorithms. Front ends reach them only through jobs.
  'sim-core/explore': [
    'sim-core/reports',
    ...BASE,
    'sim-core/kernel',
    'sim-core/trace',
    'sim-core/checkers',
    ...RUNS,
  ],
  // Exam questions as typed rows. The page reads and solves them itself.
  'sim-core/sketches': [
    'sim-core/spec/link.ts',
    'sim-core/spec/typed-text.ts',
    ...BASE,
    'sim-core/trace',
    'sim-core/checkers',
    'sim-core/formats/exchange',
    'get-east-asian-width',
  ],
  'sim-core/sketches/files': [
    ...BASE,
    'sim-core/checkers',
    'sim-core/formats/exchange',
    'sim-core/formats/imports',
    'sim-core/formats',
    'sim-core/sketches',
  ],
  'sim-core/teaching': [
    'sim-core/sketches',
    ...BASE,
    'sim-core/kernel',
    'sim-core/trace',
    'sim-core/checkers',
    ...RUNS,
    'sim-core/explore',
    'zod',
  ],
  // A user's protocol. `program` is the boundary between its runtime and the engine.
  'sim-core/authoring/program': [...BASE, 'sim-core/kernel', 'js-tokens', 'xstate'],
  'sim-core/authoring/api': [
    ...BASE,
    'sim-core/kernel/parts/drawing.ts',
    'sim-core/authoring/program',
  ],
  'sim-core/authoring/runtime': [
    ...BASE,
    'sim-core/kernel',
    'sim-core/checkers',
    'sim-core/authoring/program',
    'sim-core/authoring/api',
    'sim-core/authoring/engines',
    'xstate',
  ],
  'sim-core/authoring/syntax': [
    ...BASE,
    'sim-core/spec',
    'sim-core/authoring/program',
    'sucrase',
    'acorn',
    '@lezer/javascript',
  ],
  // Validation of a sandbox's replies.
  'sim-core/authoring/replies': [
    ...BASE,
    'sim-core/kernel',
    'sim-core/checkers',
    'sim-core/spec',
    'sim-core/authoring/program',
    'sim-core/authoring/runtime/operations.ts',
    'zod',
  ],
  // A user's XState machines.
  'sim-core/authoring/xstate': [
    ...BASE,
    'sim-core/kernel',
    'sim-core/trace',
    'sim-core/checkers',
    'sim-core/authoring/api',
    'sim-core/authoring/program',
    'sim-core/authoring/replies',
    'sim-core/authoring/runtime',
    'sim-core/authoring/syntax',
    'acorn',
    'xstate',
    'zod',
  ],
  'sim-core/authoring/loader': [
    ...BASE,
    'sim-core/kernel',
    'sim-core/checkers',
    'sim-core/authoring/api',
    'sim-core/authoring/engines',
    'sim-core/authoring/program',
    'sim-core/authoring/runtime',
    'sim-core/authoring/xstate',
    'xstate',
  ],
  'sim-core/authoring/engines': [...BASE, 'sim-core/authoring/program'],
  'sim-core/authoring/scenario': [
    ...BASE,
    'sim-core/network',
    'sim-core/kernel',
    'sim-core/trace',
    'sim-core/checkers',
    ...RUNS,
    'sim-core/authoring/program',
    'sim-core/authoring/scenario/teaching',
    'sim-core/authoring/xstate',
  ],
  // A lesson's answer key comes from searches.
  'sim-core/authoring/scenario/teaching': [
    ...BASE,
    'sim-core/kernel',
    'sim-core/trace',
    'sim-core/checkers',
    ...RUNS,
    'sim-core/reports',
    'sim-core/explore',
    'sim-core/authoring/program',
    'sim-core/authoring/scenario',
  ],
  'sim-core/authoring/source': [
    ...BASE,
    ...RUNS,
    'sim-core/authoring/*',
    'sucrase',
    'acorn',
    '@lezer/javascript',
    'zod',
  ],
  // A program in a sandbox, and the script that runs inside it.
  'sim-core/authoring/isolated': [
    ...BASE,
    'sim-core/kernel',
    'sim-core/checkers',
    'sim-core/spec',
    'sim-core/authoring/*',
    'zod',
  ],
  // Grading of a student's code.
  'sim-core/teaching/grading': [
    ...BASE,
    ...RUNS,
    'sim-core/reports',
    'sim-core/checkers',
    'sim-core/explore',
    'sim-core/teaching',
    'sim-core/authoring/*',
  ],
  'sim-core/formats/exchange': [...BASE, 'sim-core/trace', 'sim-core/checkers', ...RUNS],
  // Readers of other tools' files.
  'sim-core/formats/imports': [
    ...BASE,
    'sim-core/network',
    'sim-core/trace',
    'sim-core/checkers',
    'sim-core/formats/exchange',
    'csv-parse',
    'fflate',
    'jsonc-parser',
    're2js',
  ],
  // The entry points, which choose a reader or a writer.
  'sim-core/formats': [
    ...BASE,
    'sim-core/trace',
    'sim-core/checkers',
    'sim-core/formats/*',
    'fflate',
  ],
  // Writers of other tools' files. The EDN export checks itself with the reader.
  'sim-core/formats/exports': [
    ...BASE,
    'sim-core/network/partitions.ts',
    'sim-core/trace',
    'sim-core/checkers',
    'sim-core/formats/exchange',
    'sim-core/formats/imports',
  ],
  'scenarios/proxy/conditions': ['sim-core/base'],
  [PROTOCOLS]: [
    ...BASE,
    'sim-core/kernel',
    'sim-core/trace',
    'sim-core/checkers',
    'scenarios/proxy/conditions',
    'scenarios/shared/circle.ts',
    'scenarios/shared/send-order.ts',
    'xstate',
  ],
  scenarios: [
    ...BASE,
    'sim-core/network',
    'sim-core/kernel',
    'sim-core/trace',
    'sim-core/checkers',
    ...RUNS,
    PROTOCOLS,
    'scenarios/classics',
    'scenarios/proxy/conditions',
    'sim-core/explore',
    'sim-core/teaching',
    'sim-core/sketches',
  ],

  'scenarios/assignments': [...BASE, 'sim-core/authoring/*', '#lightcone'],
  // `classics.slow.test.ts` checks that each `protocol.ts` imports only `#lightcone`.
  'scenarios/classics': [
    ...BASE,
    'sim-core/kernel',
    'sim-core/trace',
    'sim-core/lesson',
    'sim-core/authoring/*',
    'scenarios/shared/tcp-assumption.ts',
    'scenarios/shared/vocabulary.ts',
    '#lightcone',
  ],

  ...PAGE_IMPORTS,

  // Protocols that use only the public API.
  examples: ['lightcone', 'xstate'],
  // The QuickJS sandbox. It starts asynchronously, and runs in Node and in browsers.
  quickjs: ['sim-core/*', 'quickjs-emscripten-core', '@jitl/quickjs-wasmfile-release-sync'],
  // Grading of a class. It is asynchronous, and runs in Node and in browsers.
  grading: [
    ...FRONT_END,
    'grading/downloads',
    'quickjs',
    'scenarios',
    'scenarios/assignments',
    '@lezer/javascript',
  ],
  'grading/downloads': [
    ...FRONT_END,
    '@zip.js/zip.js',
    'entities',
    'fflate',
    'htmlparser2',
    'js-yaml',
    'postal-mime',
  ],
  // The test of real node programs. It runs only in Node, and loads on demand.
  programs: [...FRONT_END, 'node:', 'esbuild', 'readable-stream', 'xstate', 'zod'],
  cli: [
    'programs',
    ...FRONT_END,
    'grading',
    'grading/downloads',
    'quickjs',
    'scenarios',
    'scenarios/assignments',
    'node:',
    'package.json',
    'cli/bundler',
  ],
  // The library loads it too, so it imports none of Node's modules.
  'cli/bundler': [
    ...BASE,
    'sim-core/spec',
    'sim-core/authoring/source',
    'sim-core/authoring/syntax',
    'sim-core/teaching/students-copy.ts',
    'acorn',
    'esbuild',
  ],
  // The public API, which runs in Node and in browsers.
  package: [...FRONT_END, 'quickjs', 'scenarios', 'cli/bundler', 'programs'],
  'package/playwright': [
    ...FRONT_END,
    'package',
    'cli/server/page-server.ts',
    '@playwright/test',
    'node:',
  ],
  e2e: [
    'node:',
    '@playwright/test',
    '@axe-core/playwright',
    'puppeteer-core',
    'scripts/tools/browser.ts',
    'scripts/test/cpu-time.ts',
    'scripts/test/stack-cache.ts',
  ],
  scripts: [
    'sim-core/*',
    'sim-core/testing/depth.ts',
    'sim-core/testing/authoring/engine-cases.ts',
    'sim-core/testing/histories/large-histories.ts',
    'sim-core/testing/learned.ts',
    'sim-core/testing/histories/recording-file.ts',
    'sim-core/testing/repository.ts',
    'sim-core/testing/walk.ts',
    'scenarios',
    'scenarios/assignments',
    'scenarios/classics',
    PROTOCOLS,
    'app/*',
    'quickjs',
    'programs',
    'scripts/manual/markdown.ts',
    'scripts/manual/pictured-lessons.ts',
    'cli/build-stamp.js',
    'cli/terminal/command-result.ts',
    'cli/input/arguments.ts',
    'cli/server/page-server.ts',
    'cli/shards/shard-file.ts',
    'cli/site/seal-build.ts',
    'cli/threads/pool.ts',
    'cli/threads/serve-tasks.ts',
    'cli/shards/soak-result.ts',
    'cli/threads/available-cores.ts',
    'cli/input/nondeterminism.ts',
    'node:',
    'oxfmt',
    'rolldown',
    '@ts-morph/common',
    'vite',
    'vitest',
    'fast-check',
    '@playwright/test',
    'puppeteer-core',
    'sharp',
    'lightcone',
  ],
  // Renders the manual at build time.
  'scripts/manual': [
    'sim-core/*',
    'app/ui/page/manual-address.ts',
    'app/routes/docs/manual.ts',
    'node:',
    'vite',
    'hast',
    'unified',
    'remark-parse',
    'remark-gfm',
    'remark-rehype',
    'rehype-slug',
    'rehype-highlight',
  ],
};
