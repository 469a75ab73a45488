/** Entries of the command table: the commands that list lessons, or make single runs. */
import { COMMON, FAMILY, flag, JSON_OUTPUT, list, value, VARIANT } from './entry.js';

/** @import { Entry } from './entry.js' */

const FORMATS = [
  flag('transcript', 'Prints one event per line'),
  flag('history', 'Prints the operations, for `judge`'),
  flag('recording', 'Prints a recording, which the page opens'),
  flag('mermaid', 'Prints a diagram of the first violation, or of the start'),
  flag('edn', 'Prints a Jepsen history'),
];

/** @type {Entry} */
export const LIST = {
  summary: 'Lists the lessons, with their variants and parameters',
  examples: ['list raft'],
  operands: '[lesson | family]…',
  description: `Lists lessons, and then the standalone models, which every command takes like a
    lesson. \`list models\` lists only the models, and \`list live\` lists the live clusters.`,
  options: [JSON_OUTPUT, FAMILY],
  exits: {},
  guide: 'docs/guide/lessons.md',
  notes: [
    `In JSON, a lesson has \`id\`, \`title\`, \`concept\` (such as "Lost update"), \`setting\` (the
    system and its default rule), \`source\`, \`variants\`, \`seed\`, \`parameters\` and
    [\`tolerates\`](fault-models.md). An outside family's \`concept\` and \`setting\` may be null.`,
  ],
};

/** @type {Entry} */
export const RUN = {
  summary: 'Runs a lesson or your protocol once',
  examples: ['run store/counter --seed 7 --think 10 --transcript'],
  operands: '<lesson | ./mine.ts | "link">',
  description: `Runs once, and prints the verdicts, the fingerprint and the link. Options override
    a link's settings.`,
  options: [
    VARIANT,
    value('seed', 'n', 'The seed, from 0 to 4294967295'),
    list('param', 'name=value', 'Sets a parameter; `--think 60` is short for `--param think=60`'),
    ...FORMATS,
    ...COMMON,
  ],
  exits: {
    1: 'your own protocol violates a claim other than an observation',
    2: 'the run was cut off',
  },
  guide: 'docs/guide/lessons.md',
};

/** @type {Entry} */
export const REPLAY = {
  summary: 'Replays a link, and checks that the run is the same',
  examples: ['replay "#/store/counter?seed=7"'],
  operands: '<"link">',
  description: `Replays a link or a run file, and compares its fingerprint, which covers the events
    but no states or verdicts. If the lesson has been corrected since, it says how.`,
  options: [...FORMATS, ...COMMON],
  exits: { 1: 'the fingerprint differs', 2: 'the run was cut off, or an edit did not apply' },
  guide: 'docs/reference/run-format.md',
  notes: [
    `A released link's obsolete edit is skipped instead. A live run's \`pending\` claim does not
    change the exit code.`,
  ],
};

/** @type {Entry} */
export const DIFF = {
  summary: 'Finds the first difference between two runs',
  examples: ['diff "#/store/counter?seed=7" "#/store/counter?seed=8"'],
  operands: '<"link"> <"link">',
  description: 'Describes the first event in which two links or run files differ.',
  options: COMMON,
  exits: { 1: 'the runs differ' },
  guide: 'docs/reference/run-format.md',
};
