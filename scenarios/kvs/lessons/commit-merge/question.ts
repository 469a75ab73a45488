/** Question: how many distinct queue positions do four clients get? */
import type { Choice } from '../../../../sim-core/lesson/question.ts';
import {
  getField,
  findViolation,
  type RunHistory,
} from '../../../../sim-core/lesson/run-history.ts';
import type { TraceEvent } from '../../../../sim-core/trace/event.ts';
import { prose, type RateQuestion, type Question } from '../../../shared/vocabulary.ts';
import { commits } from '../patterns.ts';
import sampled from './outcomes.json' with { type: 'json' };

/** Excludes X, whose commit is invalid. */
const CLIENTS = ['A', 'B', 'C', 'D'];

const POSITION_COUNTS = [
  'no position',
  'only one position',
  'only two positions',
  'three positions',
  'four positions',
];

const REJECTED_WITH_X: Choice = {
  text: 'One of A to D is rejected, and gets no position',
  because: 'Its commit is in the same batch as X’s.',
  whyNot: 'rank0 retries each commit of a failed batch alone, so only X’s is rejected.',
  violates: 'refused-for-another',
};

export const question: Question = {
  stop: (run) => {
    return run.all({ kind: 'begin' }).find(({ node }) => CLIENTS.includes(node)) ?? null;
  },

  ask: ({ variant }) => ({
    text: prose`All five clients commit at random times, and storing takes a while. A, B, C and D
      each use the version number in their ack as their position in a queue.`,
    choices: [
      {
        text: 'A to D get four different positions',
        because: 'Every commit creates a new version.',
      },
      {
        text: 'A to D get three different positions',
        because: 'Two of them commit at almost the same time.',
      },
      {
        text: 'A to D get at most two different positions',
        because: 'The store batches many commits.',
      },
      // Without the retry, a rejection is one cause of the outcomes above.
      ...(variant === 'all-or-none' ? [] : [REJECTED_WITH_X]),
    ],
  }),
  order: [3, 2, 1, 0],
  sampled,

  tell(run) {
    const positions = new Set(findAcks(run).map((end) => getField(end, 'value')));
    const rejected = findViolation(run, 'refused-for-another');
    const shared = findMergedWrites(run);
    const names = shared
      .map((event) => getField(event, 'key').replace('queue.', ''))
      .join(', ')
      .replace(/, (\w)$/, ' and $1');
    return {
      right: positions.size === 4 ? 0 : positions.size === 3 ? 1 : 2,
      happened: `The four clients got ${POSITION_COUNTS[positions.size] ?? ''}.`,
      because: rejected
        ? prose`${rejected.node} has no position. Its commit was merged with X’s invalid one, and
          both were rejected.`
        : shared.length > 1
          ? prose`${names} were waiting at the same time, and the store merged their changes into
            one version.`
          : run.variant === 'no-merge'
            ? 'The store created a version for each commit, although some were waiting at the ' +
              'same time.'
            : 'By chance, no two commits were waiting at the same time.',
      decides: rejected ?? shared.at(-1) ?? run.last(commits()),
      ...(shared.length > 1 && !rejected ? { label: `one version for ${names}` } : {}),
      shows: run.last({ kind: 'end', type: 'commit' }),
    };
  },

  often: (variant) => (variant === 'no-merge' ? null : RATE_QUESTION),
  next: {
    ask: 'Which guarantee is violated if two clients get the same position?',
    answer:
      'None of the store’s guarantees. The store counts versions, and never promised to count ' +
      'changes.',
  },
};

const RATE_QUESTION: RateQuestion = {
  ask: 'In how many of 100 runs are there fewer than four positions?',
  counts: [1, 2],
  yes: 'had fewer than four',
  no: 'had four',
};

/** Returns the successful commits, each of which has a version number. */
function findAcks(run: RunHistory): readonly TraceEvent[] {
  return run.all({ kind: 'end', type: 'commit', why: 'ok' });
}

/** Returns the writes of the first version that merged several commits. */
function findMergedWrites(run: RunHistory): readonly TraceEvent[] {
  const names = run.all(commits());
  const version = names
    .map((name) => getField(name, 'version'))
    .find((candidate, index, versions) => {
      return versions.indexOf(candidate) !== index;
    });
  return names.filter((name) => getField(name, 'version') === version);
}
