/** Entries of the command table: the commands that start a protocol, and search for its bugs. */
import { COMMON, CORES, flag, list, SHARD, value, VARIANT } from './entry.js';

/** @import { Entry } from './entry.js' */

const OUT = value('out', 'file', 'Writes the shard to a file');
const EFFORT = value('effort', 'x', "Scales your protocol's guided search; 0 skips it", 1);
const PARAM = list('param', 'name=value', 'Sets a parameter, for the seeds and for the model');
const STRICT = flag('strict', 'Fails your protocol for a warning or a claim not fully checked');

/** @type {Entry} */
export const INIT = {
  summary: 'Writes a small protocol to start from',
  examples: ['init mine.ts'],
  operands: '[file]',
  description: 'Writes a small protocol with a planted bug, by default to `mine.ts`.',
  options: [
    value('assignment', 'id', 'Writes the starter of a built-in assignment, or of yours (a file)'),
    flag('list', 'Lists the assignments'),
  ],
  exits: { 2: 'the file exists or cannot be written' },
  guide: 'docs/guide/writing-protocols.md',
};

/** @type {Entry} */
export const CHECK = {
  summary: 'Checks every claim over many seeds',
  examples: ['check store/counter --seeds 500', 'check ./mine.ts'],
  operands: '[lessons… | families… | ./mine.ts…]',
  description: `Runs each variant over many seeds, and compares each claim with its expectation: it
    holds, always breaks, or breaks at a stated rate. A lesson also shows its stored model-checking
    result. For your own protocols (files or links), the model checker runs too, and a guided search
    follows if that is incomplete.`,
  options: [
    value('variant', 'v', 'Checks only this variant'),
    PARAM,
    value('seeds', 'n', 'Uses the seeds 1 to n', 200),
    value(
      'states',
      'n',
      'Limits the model checker for your protocol; 0 skips all searches',
      100_000,
    ),
    EFFORT,
    STRICT,
    CORES,
    SHARD,
    OUT,
    ...COMMON,
  ],
  exits: {
    1: 'an expectation is not met, or a variant exercised no claim',
    2: 'one of several protocols does not load',
  },
  guide: 'docs/guide/writing-protocols.md',
  notes: [
    `A stated rate fails if it predicts 5 violations and none occurs, or predicts 20 and is wrong by
    more than a factor of 2. Otherwise a binomial test (significance 1 in 100,000) may reject it.
    That fails a built-in lesson, and only warns about yours.`,
    'JSON has one row per claim, with these fields where they apply:',
    `- \`failingSeed\`: the first seed that violates a claim that should hold.
    - \`rateWarning\`: \`low\` or \`high\`.
    - \`search\`: \`outcome\`, \`isComplete\`, \`states\`, \`depth\`, \`budgets\` (the largest that
      were searched in full), \`foundWithin\` (a violation's own budgets), \`isConstrained\` (a constraint limits the proof), \`guided\` (that
      search's extent) and \`isGuided\` (it found the violation).
    - \`unchecked\`: \`skipped\`, \`incomplete\`, \`not judged\` or \`not exercised\`.
    - \`example\`: a violation's sentence, link and \`timing\`.
    - \`disagreement\`: why only the seeds or only a search found it.
    - \`answers\`: each \`outcome\` of a lesson's question, with \`isPossible\`, and \`seed\` and
      \`link\` or \`coverage\`.
    - \`observation\`, \`warnings\`, \`failsStrict\` (the reasons) and \`file\` (among several).`,
  ],
};

/** @type {Entry} */
export const EXPLORE = {
  summary: 'Model-checks a lesson or your protocol',
  examples: ['explore store/last-seat', 'explore ./mine.ts --timeouts retry=2'],
  operands: '<lesson | ./mine.ts>',
  description: `Model-checks a variant's minimal model, and prints a minimal counterexample for each
    violated claim. \`explore models\` lists the standalone models.`,
  options: [
    VARIANT,
    PARAM,
    list('claim', 'c', 'Checks only this claim'),
    ...['crashes', 'losses', 'duplicates', 'partitions'].map((name) =>
      value(name, 'n', "Overrides the model's fault budget"),
    ),
    list('timeouts', '[timer=]n', 'Limits how often every timer, or this one, fires per node'),
    value('memory', 'mb', 'The memory for states; a swarm has 128 for each worker', 512),
    flag('no-symmetry', 'Turns off symmetry reduction'),
    value('size', 'n', 'The nodes of a standalone model'),
    value('depth', 'n', 'Searches all runs of up to n steps, even without a minimal model'),
    value('seeds', 'n', 'Samples n seeds instead, and counts their states'),
    flag('liveness', 'Searches for livelocks instead'),
    value('states', 'n', 'Limits the search for livelocks', 100_000),
    flag('swarm', 'Runs many small searches instead, which go deeper and prove nothing'),
    value('searches', 'n', "The swarm's searches", 64),
    value('steps', 'n', 'The steps of each search', 20_000),
    value('seed', 'n', "The swarm's seed", 1),
    CORES,
    SHARD,
    OUT,
    ...COMMON,
  ],
  exits: {
    1: "a claim is violated, or a complete search refutes your protocol's `breaks` or `possible`",
    2: 'memory ran out, or a named claim or every claim went unchecked',
  },
  guide: 'docs/guide/explore.md',
  notes: ['`--cores` needs `--swarm`, and `--shard` needs `--swarm` or `--depth`.'],
};

/** @type {Entry} */
export const SHRINK = {
  summary: 'Shrinks a failing run to a minimal counterexample',
  examples: ['shrink ./mine.ts'],
  operands: '<"link" | ./mine.ts>',
  description: `Prints the steps and the link of a minimal counterexample. Given a protocol's file,
    it first finds a failing run: by model checking, among 1,000 seeds, or by guided search.`,
  options: [
    value('claim', 'c', 'The claim', "the link's, or the first violated one"),
    value('seeds', 'n', 'Shrinks n failing seeds, and keeps the best', 10),
    value('states', 'n', 'Limits the search for a shorter run; 0 skips it', 200_000),
    flag('test', 'Prints a regression test, to save in the current folder'),
    value('variant', 'v', "Your protocol's variant", 'the first that fails'),
    PARAM,
    value('seed', 'n', 'Shrinks this seed of your protocol'),
    EFFORT,
    ...COMMON,
  ],
  exits: { 1: 'no claim is violated', 2: 'the run cannot be shrunk' },
  guide: 'docs/guide/explore.md',
};

/** @type {Entry} */
export const MERGE = {
  summary: 'Combines the shards that several machines produced',
  examples: [
    'check store/counter --shard 1/2 --out 1.json',
    'check store/counter --shard 2/2 --out 2.json',
    'merge 1.json 2.json',
  ],
  operands: '<files…>',
  description: `Prints the result that a single machine would, and skips files that are not shards.
    A shard itself exits with 0 for any result.`,
  options: [STRICT, ...COMMON],
  exits: { 1: 'the unsharded command would fail', 2: 'a shard is missing or does not belong' },
  guide: 'docs/guide/many-machines.md',
};
