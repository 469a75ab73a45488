/**
 * The page's rows of the import table (`import-rules.ts`): seven layers, the lowest first. Within a
 * layer, folders may import each other as long as they form no cycle (`folders.ts`).
 */

/** An entry for the types that each protocol shows to the page. */
export const SHOWN_DATA = 'scenarios/*/protocol/shown-data.ts';

/** General code, and the names and formats of a user's protocol. */
export const BASE = ['sim-core/base', 'sim-core/conventions'];

/** Run specs, lessons, and the code that runs them. */
export const RUNS = ['sim-core/spec', 'sim-core/lesson', 'sim-core/run'];

/** The engine folders that the page may import: base types, runs, traces, verdicts and teaching. */
const ENGINE = [
  ...BASE,
  ...RUNS,
  'sim-core/trace',
  'sim-core/checkers',
  'sim-core/teaching',
  'sim-core/sketches',
];

/** A front end runs jobs, and never assembles a check or a search from the algorithms. */
export const FRONT_END = ['sim-core/*', '!sim-core/explore'];

const JOB_DATA = ['sim-core/reports', 'sim-core/jobs/schemas.ts'];

const UI = ['sim-core/base', 'react', 'react-error-boundary', 'zustand', 'radix-ui'];

const MODEL = [
  ...UI,
  ...ENGINE,
  'app/ui',
  'sim-core/formats/exchange',
  SHOWN_DATA,
  'scenarios/cards.ts',
  'scenarios/models/model-cards.ts?data',
  'scenarios/live-cards.ts?data',
  'd3-array',
  'd3-scale',
];

const SESSION = [
  ...MODEL,
  'app/model',
  'app/worker/messages.ts',
  'app/worker/start-worker.ts',
  'app/worker/imports/messages.ts',
  'app/worker/class/messages.ts',
  'sim-core/formats',
  'sim-core/formats/imports',
  ...JOB_DATA,
  'app/worker/job-messages.ts',
  'app/worker/run-in-workers.ts',
];

const PANELS = [...SESSION, 'app/timeline', 'app/session', '@lezer/highlight'];

export const PAGE_IMPORTS: Readonly<Record<string, readonly string[]>> = {
  // Browser services, styles, error boundaries and controls. They know nothing about runs.
  'app/ui': UI,
  // The workers, which simulate and check. Higher layers import only their messages and starter.
  'app/worker': [
    ...FRONT_END,
    'quickjs',
    'grading',
    'grading/downloads',
    'scenarios',
    'scenarios/assignments',
  ],
  // The service worker, which serves the offline copy.
  'app/worker/offline': ['workbox-precaching', 'app/ui/page/loopback.ts'],
  // The page's side of the sandbox for a user's protocol, which validates every response.
  'app/worker/sandbox': [
    ...ENGINE,
    ...JOB_DATA,
    'zod',
    'sim-core/formats/exchange',
    'app/ui',
    'app/worker',
    'app/worker/offline/messages.ts',
  ],
  // What the page derives from any run: wording, axes, indexes, the figure, and drawing tools.
  'app/model': MODEL,
  // The space-time diagram of any run.
  'app/timeline': [...MODEL, 'app/model', 'd3-selection', 'd3-zoom'],
  // The open run: worker, URL, undo and the user's view. Lower layers do not know which is open.
  'app/session': [
    ...SESSION,
    'app/worker/sandbox',
    'app/worker/offline/messages.ts',
    'sim-core/jobs/job.ts',
    'grading/downloads/readers/code.ts',
    'grading/downloads/readers/input.ts',
    'scenarios/assignments/all.ts?data',
    'scenarios/challenges/all.ts',
    'scenarios/courses/all.ts',
  ],
  // Views and editors of the open run.
  'app/panels': [
    ...PANELS,
    'grading/downloads/readers/input.ts',
    'scenarios/hidden-bugs.ts',
    'scenarios/shared/circle.ts',
    'scenarios/proxy/conditions',
    'sim-core/formats/exports',
    'sim-core/sketches/files',
    '@lezer/javascript',
    'elkjs',
    'fflate',
    'react-dom',
  ],
  // Whole screens, and `window.lightcone`.
  'app/routes': [
    ...PANELS,
    'app/panels',
    'app/worker/assignment-messages.ts',
    'app/worker/grade-in-workers.ts',
    'grading/task.ts',
    'grading/check-starter.ts',
    'grading/class/free-text.ts',
    'grading/class/graded-class.ts',
    'grading/class/gradebook.ts',
    'grading/class/request.ts',
    'grading/class/sketch-summary.ts',
    'grading/class/summary.ts',
    'grading/mutants/report.ts',
    'grading/mutants/test-grader.ts',
    'scenarios/assignments/all.ts',
    'scenarios/assignments/all.ts?data',
    'scenarios/challenges/all.ts',
    'scenarios/courses/all.ts',
    'scenarios/courses/semester.ts',
    'scenarios/readings.ts',
    'docs/README.md?contents',
    'docs/README.md?passages',
    '@codemirror/autocomplete',
    '@codemirror/commands',
    '@codemirror/lang-javascript',
    '@codemirror/language',
    '@codemirror/lint',
    '@codemirror/search',
    '@codemirror/state',
    '@codemirror/view',
    '@ts-morph/common',
    'cmdk',
    'hast',
    'hast-util-to-jsx-runtime',
    'minisearch',
    'react-dom',
  ],
  // The page's entry point.
  app: [
    ...PANELS,
    'app/panels',
    'app/routes',
    'react-dom',
    '@fontsource-variable/inter',
    '@fontsource-variable/jetbrains-mono',
  ],
};
