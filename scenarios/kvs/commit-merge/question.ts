/** Question: how many distinct queue positions do four clients get? */
import { getField, findViolation, type RunHistory } from '../../../sim-core/lesson/run-history.ts';
import type { TraceEvent } from '../../../sim-core/trace/event.ts';
import { prose, type RateQuestion, type Question } from '../../vocabulary.ts';
import { commits } from '../patterns.ts';

/** Excludes X, whose commit is invalid. */
const CLIENTS = ['A', 'B', 'C', 'D'];

const POSITION_COUNTS = [
  'no position',
  'only one position',
  'only two positions',
  'three positions',
  'four positions',
];

export const question: Question = {
  stop: (run) => {
    return run.all({ kind: 'begin' }).find(({ node }) => CLIENTS.includes(node)) ?? null;
  },

  ask: () => ({
    text: prose`Clients A, B, C and D line up. Each adds its name to the store and uses the
      resulting version number as its position. How many different positions will they get?`,
    choices: [
      { text: 'four', because: 'Every change creates a new version.' },
      { text: 'three', because: 'Two of them may commit at the same time.' },
      { text: 'two or one', because: 'The store may batch many changes.' },
    ],
  }),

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
      happened: `They got ${POSITION_COUNTS[positions.size] ?? ''}.`,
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
