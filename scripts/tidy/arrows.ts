/**
 * Which folders may import which. An arrow that is not here does not exist; adding one is a design
 * decision. Types count. Within its own row a file may import what it likes.
 */
import type { Finding } from './finding.ts';
import { isSource, isTest } from './finding.ts';
import { importsOf, type Import } from './imports.ts';

/** What the page may know of the engine: times and names, the words of runs, traces, verdicts. */
const ENGINE = [
  'sim-core/base',
  'sim-core/run',
  'sim-core/trace',
  'sim-core/checkers',
  'sim-core/teaching',
];

/** How any page is made: nothing of it is about runs. */
const GROUND = ['app/page', 'app/style', 'app/failures', 'react', 'zustand'];

/** A run as data: what there is to look at, and how it is said. */
const RUN = ['app/words', 'app/axis', 'app/survey', 'app/run'];

/** What stands beside the diagram, and tells something of the run that is open. */
const PANEL = [...ENGINE, ...GROUND, ...RUN, 'app/controls', 'app/session', 'radix-ui'];

/**
 * A row's name is the longest prefix of a path. An entry is a row, a file or a package; one that
 * ends in `/*` is every row below it.
 */
export const ARROWS: Readonly<Record<string, readonly string[]>> = {
  'sim-core/base': ['jsonc-parser'],
  'sim-core/network': ['sim-core/base'],
  'sim-core/kernel': ['sim-core/base', 'sim-core/network', 'xstate'],
  'sim-core/trace': ['sim-core/base', 'sim-core/kernel'],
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
  'sim-core/run': [
    'sim-core/base',
    'sim-core/network',
    'sim-core/kernel',
    'sim-core/trace',
    'sim-core/checkers',
    'zod',
    'fflate',
  ],
  'sim-core/explore': [
    'sim-core/base',
    'sim-core/kernel',
    'sim-core/trace',
    'sim-core/checkers',
    'sim-core/run',
  ],
  'sim-core/teaching': [
    'sim-core/base',
    'sim-core/kernel',
    'sim-core/trace',
    'sim-core/checkers',
    'sim-core/run',
    'sim-core/explore',
    'zod',
    'fflate',
  ],
  'sim-core/exchange': ['sim-core/base', 'sim-core/trace', 'sim-core/checkers', 'sim-core/run'],
  scenarios: [
    'sim-core/base',
    'sim-core/network',
    'sim-core/kernel',
    'sim-core/trace',
    'sim-core/checkers',
    'sim-core/run',
    'sim-core/protocols',
    'sim-core/conditions',
    'sim-core/explore',
    'sim-core/teaching',
  ],

  // The page, from its ground up. Nothing below `session` knows that somebody looks at a run.

  // React's elements; every text among others has an element of its own.
  'app/jsx': ['react'],
  // The window: the one animation-frame loop, what is fetched later, sizes, focus, keys, storage.
  'app/page': ['react', 'zustand'],
  // Colours and what buttons look like.
  'app/style': [],
  // What fails stays in its section.
  'app/failures': ['app/page', 'app/style', 'react', 'react-error-boundary', 'zustand'],
  // Windows, menus, folds, icons, the theme: nothing about runs.
  'app/controls': [...GROUND, 'sim-core/base', 'radix-ui'],
  // Tables with keys, selection and copying, for thousands of rows.
  'app/controls/grid': [...GROUND, 'sim-core/base', 'app/controls'],
  // Off the page: makes runs, judges them, tells of charts; `messages.ts` is what both sides say.
  'app/worker': ['sim-core/*', 'scenarios'],
  // Events, messages, claims and verdicts in words.
  'app/words': ENGINE,
  // Time to x and back: axes, quiet stretches, the window on them, steps along them.
  'app/axis': ['sim-core/trace', 'app/page', 'd3-array', 'd3-scale'],
  // What is read out of a trace once: stretches, states, requests, what an event belongs to.
  'app/survey': [...ENGINE, 'app/page', 'app/words', 'app/axis'],
  // A run as the page holds it, and how two runs compare.
  'app/run': [
    ...ENGINE,
    'sim-core/exchange',
    'app/page',
    'app/words',
    'app/axis',
    'app/worker/messages.ts',
  ],
  // Drawing by rules: brush, palette, geometry, room for words, layers.
  'app/canvas': [...GROUND, 'sim-core/base', 'app/words'],
  // Where lanes and times are on the diagram, and what a mark is given to lay itself out.
  'app/timeline/sheet': [...ENGINE, ...RUN, 'app/page', 'app/canvas'],
  // The marks, a file each: what it is, where, how it is painted, its entry in the legend.
  'app/timeline/marks': [
    ...ENGINE,
    ...RUN,
    'app/page',
    'app/canvas',
    'app/timeline/sheet',
    'd3-array',
  ],
  // The space-time diagram: `scene.ts` lists the marks, `layout.ts` is pure, `paint.ts` paints.
  'app/timeline': [
    ...ENGINE,
    ...RUN,
    ...GROUND,
    'app/canvas',
    'app/timeline/sheet',
    'app/timeline/marks',
    'radix-ui',
    'd3-selection',
    'd3-zoom',
  ],
  // The open run: worker, address, undo, what it is compared with, where the viewer is.
  'app/session': [
    ...ENGINE,
    ...RUN,
    ...GROUND,
    'app/controls',
    'app/worker/messages.ts',
    'app/worker/begin.ts',
    'scenarios/cards.ts',
    'sim-core/exchange',
    'sim-core/explore',
  ],
  // What can be done to a run at a place: data, as interventions.
  'app/editing/offers': [...ENGINE, ...RUN, 'app/session', 'app/timeline'],
  // Tools, menus, the list of changes, the run as it was before.
  'app/editing': [...PANEL, 'app/timeline', 'app/timeline/sheet', 'app/editing/offers'],
  // The diagram of the open run.
  'app/picture': [...PANEL, 'app/timeline', 'app/editing', 'app/editing/offers'],
  // How the run ended, in a few words.
  'app/panels/verdicts': PANEL,
  // What is said above the run, and aloud.
  'app/panels/notices': [...PANEL, 'app/editing'],
  // The lesson, and its story in this run.
  'app/panels/story': [...PANEL, 'app/panels/verdicts', 'app/worker/messages.ts'],
  // One event: its message, its chart, its rule, its causes.
  'app/panels/inspector': [...PANEL, 'app/panels/verdicts', 'app/editing', 'elkjs'],
  // What a run keeps at one moment.
  'app/panels/stores': [...PANEL, 'sim-core/conditions'],
  // Who waits for whom at one moment.
  'app/panels/waits': PANEL,
  // The nodes and their links at one moment, and replicated logs.
  'app/panels/topology': [...PANEL, 'app/canvas', 'app/timeline', 'app/editing'],
  // Who counts in which majority at one moment.
  'app/panels/majorities': [...PANEL, 'app/canvas', 'app/panels/topology'],
  // Events, states, operations, verdicts; what is looked for in them.
  'app/panels/tables': [
    ...PANEL,
    'app/controls/grid',
    'app/editing',
    'app/panels/majorities',
    'app/panels/stores',
    'app/panels/verdicts',
    'app/panels/waits',
  ],
  // Two runs on one axis, and where they part.
  'app/compare': [
    ...PANEL,
    'app/timeline/sheet',
    'app/editing/offers',
    'app/picture',
    'app/panels/verdicts',
  ],
  // Links, files, pictures, frames.
  'app/share': [
    ...PANEL,
    'app/canvas',
    'sim-core/exchange',
    'app/timeline',
    'app/timeline/sheet',
    'app/timeline/marks',
  ],
  // All lessons.
  'app/gallery': [
    ...PANEL,
    'app/timeline',
    'app/panels/notices',
    'app/share',
    'scenarios/cards.ts',
  ],
  // A lesson's question, its answer, and how often it ends so.
  'app/ask': [
    ...PANEL,
    'app/panels/notices',
    'app/panels/story',
    'app/picture',
    'app/panels/verdicts',
    'scenarios/cards.ts',
    'd3-array',
    'd3-scale',
    'sim-core/explore',
  ],
  // Courses, packs, what students hand in.
  'app/teach': [
    'scenarios/courses/all.ts',
    ...PANEL,
    'app/panels/notices',
    'app/panels/story',
    'app/share',
    'app/worker/messages.ts',
    'scenarios/cards.ts',
    'scenarios/challenges/all.ts',
  ],
  // What can be brought about, mended, put in order or predicted, and what came of it.
  'app/challenges': [
    ...PANEL,
    'app/panels/notices',
    'app/panels/story',
    'app/timeline',
    'app/picture',
    'app/worker/messages.ts',
    'scenarios/cards.ts',
    'scenarios/challenges/all.ts',
    'app/teach',
  ],
  // What else could have become of a run: its shortest form, other orders, other luck, all states.
  'app/explore': [
    ...PANEL,
    'app/canvas',
    'app/timeline',
    'app/timeline/sheet',
    'app/timeline/marks',
    'app/panels/notices',
    'app/panels/verdicts',
    'app/worker/messages.ts',
    'sim-core/explore',
    'app/worker/begin.ts',
    'app/worker/search-messages.ts',
    'app/share',
    'd3-array',
    'd3-scale',
  ],
  // Keys, the list of commands, which panels are open.
  'app/lab/keys': [
    ...PANEL,
    'app/timeline',
    'app/editing',
    'app/editing/offers',
    'cmdk',
    'react-dom',
  ],
  // Variant, seed and parameters.
  'app/lab/header': [...PANEL, 'app/panels/verdicts', 'app/share', 'app/lab/keys'],
  // All of it around the picture.
  'app/lab': [
    ...PANEL,
    'app/timeline',
    'app/editing',
    'app/picture',
    'app/panels/*',
    'app/compare',
    'app/share',
    'app/lab/keys',
    'app/lab/header',
    'app/ask',
    'app/challenges',
  ],
  // `window.lightcone`, and what `<body>` says.
  'app/automation': [
    ...ENGINE,
    ...GROUND,
    'app/controls',
    'app/run',
    'app/session',
    'scenarios/cards.ts',
  ],
  // Where the page begins.
  app: [
    ...GROUND,
    'app/session',
    'app/share',
    'app/gallery',
    'app/lab',
    'app/automation',
    'app/ask',
    'app/challenges',
    'app/teach',
    'app/explore',
    'app/run',
    'app/controls',
    'app/worker/begin.ts',
    'react-dom',
    'react-error-boundary',
    '@fontsource-variable/inter',
    '@fontsource-variable/jetbrains-mono',
  ],

  cli: ['sim-core/*', 'scenarios', 'node:', 'package.json', 'csv-parse', 'entities'],
  // What others may import. It runs in Node and in a browser.
  package: ['sim-core/*', 'scenarios'],
  'package/playwright': ['cli/page-server.ts', '@playwright/test'],
  e2e: ['node:', '@playwright/test', '@axe-core/playwright'],
  scripts: [
    'sim-core/*',
    'sim-core/testing/large-histories.ts',
    'sim-core/testing/learned.ts',
    'sim-core/testing/recording-file.ts',
    'sim-core/testing/walk.ts',
    'scenarios',
    'app/*',
    'cli/answer.ts',
    'cli/arguments.ts',
    'cli/shard-file.ts',
    'cli/soak-answer.ts',
    'cli/cores-granted.ts',
    'cli/nondeterminism.ts',
    'node:',
    'oxfmt',
    'vite',
    'vitest',
    'fast-check',
    '@playwright/test',
    'puppeteer-core',
  ],
};

export function arrows(path: string, source: string): readonly Finding[] {
  if (!isSource(path) || isTest(path) || !path.includes('/')) return [];
  const row = rowOf(path);
  if (row === null)
    return [{ path, line: 0, sentence: 'it is in a folder without a row of arrows' }];
  return importsOf(path, source)
    .filter((each) => !mayImport(path, row, each))
    .map((each) => ({ path, line: each.line, sentence: sentenceOf(row, each) }));
}

function rowOf(path: string): string | null {
  const rows = Object.keys(ARROWS).filter((row) => isUnder(path, row));
  return rows.toSorted((a, b) => b.length - a.length)[0] ?? null;
}

/** Of the page each folder has a row, so that a new one is a decision; `app` is what starts it. */
function isUnder(path: string, row: string): boolean {
  return row === 'app' ? /^app\/[^/]+$/.test(path) : path.startsWith(`${row}/`);
}

function mayImport(path: string, row: string, each: Import): boolean {
  const allowed = ARROWS[row] ?? [];
  if (each.isPackage) return allowed.includes(each.target);
  if (row === 'sim-core/protocols' && !sameProtocolOrDoor(path, each.target)) return false;
  if (allowed.includes(each.target)) return true;
  const target = rowOf(each.target);
  if (target === null) return false;
  if (target === row || allowed.includes(target)) return true;
  return allowed.some((entry) => entry.endsWith('/*') && target.startsWith(entry.slice(0, -1)));
}

/** A protocol sees of another one only its door. */
function sameProtocolOrDoor(path: string, target: string): boolean {
  const protocol = /^sim-core\/protocols\/[^/]+\//;
  const own = protocol.exec(path)?.[0];
  const other = protocol.exec(target)?.[0];
  return other === undefined || other === own || target === `${other}index.ts`;
}

function sentenceOf(row: string, { specifier, typesOnly }: Import): string {
  return `no arrow from ${row} to ${specifier}${typesOnly ? ' (types count)' : ''}`;
}
