/**
 * Import table: which folders may import which. Any import that is not listed is forbidden, and
 * adding one is a design decision. Type imports count. Files of the same row may import each other.
 */
import { FRONT_END, PAGE_IMPORTS, RUNS } from './page-import-rules.ts';

/**
 * A file belongs to the row that is the longest prefix of its path. An entry is a row, a file or a
 * package. An entry that ends in `/*` matches every row below it, except a row that the list also
 * names after a `!`.
 */
export const IMPORT_TABLE: Readonly<Record<string, readonly string[]>> = {
  'sim-core/base': ['jsonc-parser'],
  'sim-core/network': ['sim-core/base'],
  'sim-core/kernel': ['sim-core/base', 'sim-core/network', 'xstate'],
  'sim-core/trace': ['sim-core/base', 'sim-core/network', 'sim-core/kernel', 'fflate'],
  'sim-core/checkers': ['sim-core/base', 'sim-core/trace'],
  'sim-core/conditions': ['sim-core/base'],
  'sim-core/protocols': [
    'sim-core/base',
    'sim-core/conditions',
    'sim-core/kernel',
    'sim-core/trace',
    'sim-core/checkers',
    'xstate',
  ],
  'sim-core/spec': [
    'sim-core/base',
    'sim-core/network',
    'sim-core/kernel',
    'sim-core/trace',
    'zod',
    'fflate',
  ],
  'sim-core/lesson': [
    'sim-core/base',
    'sim-core/network',
    'sim-core/kernel',
    'sim-core/trace',
    'sim-core/checkers',
    'sim-core/spec',
  ],
  'sim-core/run': [
    'sim-core/base',
    'sim-core/network',
    'sim-core/kernel',
    'sim-core/trace',
    'sim-core/checkers',
    'sim-core/spec',
    'sim-core/lesson',
  ],
  // The results of searches and samples: their schemas and their wording.
  'sim-core/reports': ['sim-core/base', 'sim-core/kernel', 'sim-core/checkers', ...RUNS, 'zod'],
  // Each operation, once for all front ends.
  'sim-core/jobs': [
    'sim-core/base',
    'sim-core/kernel',
    ...RUNS,
    'sim-core/reports',
    'sim-core/explore',
    'zod',
  ],
  // The algorithms. Front ends reach them only through jobs.
  'sim-core/explore': [
    'sim-core/reports',
    'sim-core/base',
    'sim-core/kernel',
    'sim-core/trace',
    'sim-core/checkers',
    ...RUNS,
  ],
  'sim-core/teaching': [
    'sim-core/base',
    'sim-core/kernel',
    'sim-core/trace',
    'sim-core/checkers',
    ...RUNS,
    'sim-core/explore',
    'zod',
    'fflate',
  ],
  // A user's protocol. `program` is the boundary between its runtime and the engine.
  'sim-core/authoring/program': ['sim-core/base', 'sim-core/kernel'],
  'sim-core/authoring/api': [
    'sim-core/base',
    'sim-core/kernel/drawing.ts',
    'sim-core/authoring/program',
    'xstate',
  ],
  'sim-core/authoring/runtime': [
    'sim-core/base',
    'sim-core/kernel',
    'sim-core/checkers',
    'sim-core/authoring/program',
    'sim-core/authoring/api',
    'sim-core/authoring/engines',
    'xstate',
  ],
  'sim-core/authoring/engines': ['sim-core/base', 'sim-core/authoring/program'],
  'sim-core/authoring/scenario': [
    'sim-core/base',
    'sim-core/network',
    'sim-core/kernel',
    'sim-core/trace',
    'sim-core/checkers',
    ...RUNS,
    'sim-core/authoring/program',
    'sim-core/authoring/scenario/teaching',
    'xstate',
  ],
  // A lesson's answer key comes from searches.
  'sim-core/authoring/scenario/teaching': [
    'sim-core/base',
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
    'sim-core/base',
    ...RUNS,
    'sim-core/authoring/*',
    'sucrase',
    'acorn',
    '@lezer/javascript',
  ],
  // Validation of a sandbox's replies, and the script that runs inside it.
  'sim-core/authoring/isolated': [
    'sim-core/base',
    'sim-core/kernel',
    'sim-core/checkers',
    'sim-core/spec',
    'sim-core/authoring/*',
    'zod',
  ],
  // Grading of a student's code.
  'sim-core/teaching/grading': [
    'sim-core/base',
    ...RUNS,
    'sim-core/reports',
    'sim-core/checkers',
    'sim-core/explore',
    'sim-core/teaching',
    'sim-core/authoring/*',
  ],
  'sim-core/formats/exchange': ['sim-core/base', 'sim-core/trace', 'sim-core/checkers', ...RUNS],
  // Readers of other tools' files.
  'sim-core/formats/imports': [
    'sim-core/base',
    'sim-core/network',
    'sim-core/trace',
    'sim-core/checkers',
    'sim-core/formats/exchange',
    'fflate',
    'jsonc-parser',
    're2js',
  ],
  // Writers of other tools' files. The EDN export checks itself with the reader.
  'sim-core/formats/exports': [
    'sim-core/base',
    'sim-core/network/partitions.ts',
    'sim-core/trace',
    'sim-core/checkers',
    'sim-core/formats/exchange',
    'sim-core/formats/imports',
  ],
  scenarios: [
    'sim-core/base',
    'sim-core/network',
    'sim-core/kernel',
    'sim-core/trace',
    'sim-core/checkers',
    ...RUNS,
    'sim-core/protocols',
    'scenarios/classics',
    'sim-core/conditions',
    'sim-core/explore',
    'sim-core/teaching',
  ],

  'scenarios/assignments': ['sim-core/base', 'sim-core/authoring/*', '#lightcone'],
  // `classics.slow.test.ts` checks that each `protocol.ts` imports only `#lightcone`.
  'scenarios/classics': [
    'sim-core/base',
    'sim-core/kernel',
    'sim-core/trace',
    'sim-core/lesson',
    'sim-core/authoring/*',
    'scenarios/vocabulary.ts',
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
  'grading/downloads': [...FRONT_END, 'csv-parse', 'entities', 'fflate'],
  // The test of real node programs. It runs only in Node, and loads on demand.
  programs: [...FRONT_END, 'node:', 'esbuild', 'xstate', 'zod'],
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
  'cli/bundler': ['sim-core/base', 'sim-core/spec', 'acorn', 'esbuild'],
  // The public API, which runs in Node and in browsers.
  package: [...FRONT_END, 'quickjs', 'scenarios', 'cli/bundler', 'programs'],
  'package/playwright': [...FRONT_END, 'package', 'cli/page-server.ts', '@playwright/test'],
  e2e: [
    'node:',
    '@playwright/test',
    '@axe-core/playwright',
    'acorn',
    'puppeteer-core',
    'scripts/browser.ts',
    'scripts/test/cpu-time.ts',
    'scripts/test/stack-cache.ts',
  ],
  scripts: [
    'sim-core/*',
    'sim-core/testing/engine-cases.ts',
    'sim-core/testing/large-histories.ts',
    'sim-core/testing/learned.ts',
    'sim-core/testing/paths.ts',
    'sim-core/testing/recording-file.ts',
    'sim-core/testing/walk.ts',
    'scenarios',
    'scenarios/classics',
    'app/*',
    'quickjs',
    'programs',
    'cli/command-result.ts',
    'cli/arguments.ts',
    'cli/shard-file.ts',
    'cli/threads/pool.ts',
    'cli/threads/serve-tasks.ts',
    'cli/soak-result.ts',
    'cli/available-cores.ts',
    'cli/nondeterminism.ts',
    'node:',
    'oxfmt',
    'vite',
    'vitest',
    'fast-check',
    '@playwright/test',
    'puppeteer-core',
    'lightcone',
  ],
};
