/** The page's rows of the import table (`import-rules.ts`). */

/** Run specs, lessons, and the code that runs them. */
export const RUNS = ['sim-core/spec', 'sim-core/lesson', 'sim-core/run'];

/** The engine folders that the page may import: base types, runs, traces, verdicts and teaching. */
const ENGINE = [
  'sim-core/base',
  ...RUNS,
  'sim-core/trace',
  'sim-core/checkers',
  'sim-core/teaching',
];

/** Generic page infrastructure, unrelated to runs. */
const PAGE_BASE = ['app/ui/page', 'app/ui/style', 'app/ui/failures', 'react', 'zustand'];

/** A run's data and its wording. */
const RUN = [
  'app/model/text',
  'app/model/axis',
  'app/model/trace-index',
  'app/model/figure',
  'app/model/run',
];

/** Imports allowed for a panel, which shows information about the open run beside the diagram. */
const PANEL = [...ENGINE, ...PAGE_BASE, ...RUN, 'app/ui/controls', 'app/session', 'radix-ui'];

/** The lowest layer comes first. Layers below `session` do not know which run is open. */
export const PAGE_IMPORTS: Readonly<Record<string, readonly string[]>> = {
  // JSX runtime. It wraps each text node that has siblings in its own element.
  'app/ui/jsx': ['react'],
  // Browser services: the animation frame loop, lazy loading, sizes, focus, keys and storage.
  'app/ui/page': ['react', 'zustand'],
  // Colours and button styles.
  'app/ui/style': [],
  // Error boundaries, which confine a failure to its section.
  'app/ui/failures': ['app/ui/page', 'app/ui/style', 'react', 'react-error-boundary', 'zustand'],
  // Generic controls: dialogs, menus, collapsible sections, icons and the theme.
  'app/ui/controls': [...PAGE_BASE, 'sim-core/base', 'radix-ui'],
  // Tables with keyboard navigation, selection and copying, for thousands of rows.
  'app/ui/controls/grid': [...PAGE_BASE, 'sim-core/base', 'app/ui/controls'],
  // The worker, which executes and checks runs and describes state machines. See `messages.ts`.
  'app/worker': ['sim-core/*', 'quickjs', 'scenarios', 'scenarios/assignments'],
  // The sandbox in which a user's protocol runs, and the validation of its responses.
  'app/worker/sandbox': [
    ...ENGINE,
    'sim-core/explore',
    'sim-core/formats/exchange',
    'app/ui/page',
    'app/worker',
  ],
  // Wording of events, messages, claims and verdicts.
  'app/model/text': ENGINE,
  // Mapping between time and x: axes, idle intervals, the visible window and stepping.
  'app/model/axis': ['sim-core/trace', 'app/ui/page', 'd3-array'],
  // Trace index, computed once: intervals, states, requests and the owner of each event.
  'app/model/trace-index': [...ENGINE, 'app/ui/page', 'app/model/text', 'app/model/axis'],
  // A run's figure: its steps, key messages and window, and the room that they need.
  'app/model/figure': [
    ...ENGINE,
    'app/ui/page',
    'app/model/text',
    'app/model/axis',
    'app/model/trace-index',
    'app/model/canvas/label-placer.ts',
    'app/worker/messages.ts',
  ],
  // The page's representation of a run, and comparison of two runs.
  'app/model/run': [
    ...ENGINE,
    'scenarios/cards.ts',
    'scenarios/models/model-cards.ts?data',
    'sim-core/formats/exchange',
    'app/ui/page',
    'app/model/text',
    'app/model/axis',
    'app/model/figure',
    'app/worker/messages.ts',
  ],
  // Canvas drawing: brush, palette, geometry, label placement and layers.
  'app/model/canvas': [...PAGE_BASE, 'sim-core/base', 'app/model/text'],
  // Plot area: positions of lanes and times, and the input to each mark's layout.
  'app/timeline/plot': [...ENGINE, ...RUN, 'app/ui/page', 'app/model/canvas'],
  // Marks, one per file, each with its layout, painting and legend entry.
  'app/timeline/marks': [
    ...ENGINE,
    ...RUN,
    'app/ui/page',
    'app/model/canvas',
    'app/timeline/plot',
    'd3-array',
  ],
  // The space-time diagram: `scene.ts` lists the marks, `layout.ts` is pure, `paint.ts` paints.
  'app/timeline': [
    ...ENGINE,
    ...RUN,
    ...PAGE_BASE,
    'app/model/canvas',
    'app/timeline/plot',
    'app/timeline/marks',
    'app/ui/controls',
    'radix-ui',
    'd3-selection',
    'd3-zoom',
  ],
  // The open run: worker, URL, undo, the compared run and the user's view.
  'app/session': [
    ...ENGINE,
    ...RUN,
    ...PAGE_BASE,
    'app/ui/controls',
    'app/worker/messages.ts',
    'app/worker/start-worker.ts',
    'app/worker/imports/messages.ts',
    'sim-core/formats/imports',
    'app/worker/sandbox',
    'scenarios/cards.ts',
    'sim-core/formats/exchange',
    'sim-core/explore',
  ],
  // Edit offers: the edits that are available at a position in a run, as interventions.
  'app/panels/editing/offers': [...ENGINE, ...RUN, 'app/session', 'app/timeline'],
  // Editing tools, menus, the list of edits and the previous run.
  'app/panels/editing': [
    ...PANEL,
    'app/timeline',
    'app/timeline/plot',
    'app/panels/editing/offers',
  ],
  // The diagram of the open run.
  'app/panels/diagram': [
    ...PANEL,
    'app/timeline',
    'app/panels/editing',
    'app/panels/editing/offers',
  ],
  // Verdict summary.
  'app/panels/verdicts': PANEL,
  // Notices above the run, and screen reader announcements.
  'app/panels/notices': [...PANEL, 'app/panels/editing'],
  // A classic lesson's source, and the way from it to the playground.
  'app/panels/code': [...PANEL, '@lezer/highlight', '@lezer/javascript'],
  // The lesson, and its story in this run.
  'app/panels/story': [
    ...PANEL,
    'app/panels/code',
    'app/panels/verdicts',
    'app/worker/messages.ts',
  ],
  // Event inspector: message, state machine, rule and causes.
  'app/panels/inspector': [
    ...PANEL,
    'app/panels/code',
    'app/panels/verdicts',
    'app/panels/editing',
    'elkjs',
  ],
  // Stored data at the playhead.
  'app/panels/stores': [...PANEL, 'sim-core/conditions'],
  // Wait-for graph at the playhead.
  'app/panels/waits': [...PANEL, 'app/model/canvas'],
  // Nodes and links at the playhead, and replicated logs.
  'app/panels/topology': [...PANEL, 'app/model/canvas', 'app/timeline', 'app/panels/editing'],
  // Quorum membership at the playhead.
  'app/panels/majorities': [...PANEL, 'app/model/canvas', 'app/panels/topology'],
  // Searchable tables of events, states, operations and verdicts.
  'app/panels/tables': [
    ...PANEL,
    'app/ui/controls/grid',
    'app/panels/editing',
    'app/panels/majorities',
    'app/panels/stores',
    'app/panels/verdicts',
    'app/panels/waits',
  ],
  // Two runs on one axis, and where they diverge.
  'app/panels/compare': [
    ...PANEL,
    'scenarios/cards.ts',
    'app/timeline/plot',
    'app/panels/editing/offers',
    'app/panels/diagram',
    'app/panels/verdicts',
  ],
  // Sharing as links, files, images and embedded frames.
  'app/panels/share': [
    ...PANEL,
    'sim-core/formats/exports',
    'app/model/canvas',
    'sim-core/formats/exchange',
    'sim-core/formats/imports',
    'app/timeline',
    'app/timeline/plot',
    'app/timeline/marks',
  ],
  // The summary of an imported file, and the choice of its model, trace or stretch of time.
  'app/panels/importing': [...PANEL, 'sim-core/formats/imports/source.ts'],
  // The gallery of lessons.
  'app/routes/gallery': [
    ...PANEL,
    'app/timeline',
    'app/panels/notices',
    'app/panels/share',
    'scenarios/cards.ts',
    'scenarios/models/model-cards.ts?data',
  ],
  // A lesson's question, its answer and the outcome rate.
  'app/routes/ask': [
    ...PANEL,
    'app/panels/code',
    'app/panels/notices',
    'app/panels/story',
    'app/panels/diagram',
    'app/panels/verdicts',
    'scenarios/cards.ts',
    'd3-array',
    'd3-scale',
    'sim-core/explore',
  ],
  // Courses, packs and student submissions.
  'app/routes/teach': [
    'scenarios/courses/all.ts',
    'scenarios/courses/semester.ts',
    'scenarios/readings.ts',
    ...PANEL,
    'app/routes/gallery/search.ts',
    'app/panels/notices',
    'app/panels/story',
    'app/panels/share',
    'app/worker/messages.ts',
    'scenarios/cards.ts',
    'scenarios/challenges/all.ts',
  ],
  // Challenges (cause, fix, order or predict) and their results.
  'app/routes/challenges': [
    ...PANEL,
    'app/panels/notices',
    'app/panels/story',
    'app/timeline',
    'app/panels/diagram',
    'app/panels/editing',
    'app/panels/editing/offers',
    'app/worker/messages.ts',
    'scenarios/cards.ts',
    'scenarios/challenges/all.ts',
    'app/routes/teach',
  ],
  // The tour, which teaches how to read the diagram and drop a message.
  'app/routes/tour': [
    ...PANEL,
    'app/model/canvas',
    'app/timeline',
    'app/panels/editing',
    'app/panels/editing/offers',
    'app/panels/notices',
  ],
  // Exploration: minimal counterexamples, races, other seeds and model checking.
  'app/routes/explore': [
    ...PANEL,
    'app/model/canvas',
    'app/timeline',
    'app/timeline/plot',
    'app/timeline/marks',
    'app/panels/notices',
    'app/panels/verdicts',
    'app/worker/messages.ts',
    'sim-core/explore',
    'app/worker/start-worker.ts',
    'app/worker/search-messages.ts',
    'app/panels/share',
    'd3-array',
    'd3-scale',
  ],
  // Keyboard shortcuts, the command palette and panel visibility.
  'app/routes/lab/keys': [
    ...PANEL,
    'app/timeline',
    'app/panels/editing',
    'app/panels/editing/offers',
    'sim-core/formats/exchange',
    'cmdk',
    'react-dom',
  ],
  // TypeScript's language service, in a worker of its own.
  'app/routes/playground/language': ['@ts-morph/common', 'zustand'],
  // The code editor, which knows nothing about runs.
  'app/routes/playground/editor': [
    'app/routes/playground/language',
    '@codemirror/autocomplete',
    '@codemirror/commands',
    '@codemirror/lang-javascript',
    '@codemirror/language',
    '@codemirror/lint',
    '@codemirror/search',
    '@codemirror/state',
    '@codemirror/view',
    '@lezer/highlight',
  ],
  // The playground: the user's text, drafts, examples and errors.
  'app/routes/playground': [
    ...PANEL,
    'scenarios/cards.ts',
    'app/panels/code',
    'app/routes/playground/*',
    'app/panels/notices',
    'app/routes/lab/keys',
  ],
  // Coding assignments: the task, the editor and the advisory result.
  'app/routes/assignments': [
    ...PANEL,
    'app/routes/playground/*',
    'app/panels/notices',
    'app/routes/explore',
    'app/worker/assignment-messages.ts',
    'scenarios/assignments/all.ts',
  ],
  // Variant, seed and parameters.
  'app/routes/lab/header': [
    ...PANEL,
    'app/panels/verdicts',
    'app/panels/share',
    'app/routes/lab/keys',
  ],
  // The lab, which arranges everything around the diagram.
  'app/routes/lab': [
    ...PANEL,
    'app/timeline',
    'app/panels/editing',
    'app/panels/diagram',
    'app/panels/*',
    'app/panels/compare',
    'app/panels/share',
    'app/routes/lab/keys',
    'app/routes/lab/header',
    'app/panels/importing',
    'app/routes/ask',
    'app/routes/challenges',
    'app/routes/playground',
  ],
  // `window.lightcone` and the data attributes of `<body>`.
  'app/routes/automation': [
    ...ENGINE,
    ...PAGE_BASE,
    'app/ui/controls',
    'app/model/run',
    'app/session',
    'scenarios/cards.ts',
  ],
  // The page's entry point.
  app: [
    ...PAGE_BASE,
    'app/session',
    'app/panels/share',
    'app/routes/gallery',
    'app/routes/lab',
    'app/routes/automation',
    'app/routes/ask',
    'app/routes/challenges',
    'app/routes/teach',
    'app/routes/assignments',
    'app/routes/tour',
    'app/routes/playground',
    'app/routes/explore',
    'app/model/run',
    'app/ui/controls',
    'app/worker/start-worker.ts',
    'react-dom',
    'react-error-boundary',
    '@fontsource-variable/inter',
    '@fontsource-variable/jetbrains-mono',
  ],
};
