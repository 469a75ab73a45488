/** Question: how many distinct queue positions do four clients get? */
import { saidIn, violationIn, type Played } from '../../../sim-core/run/played.ts';
import type { TraceEvent } from '../../../sim-core/trace/event.ts';
import { prose, type HowOften, type Question } from '../../vocabulary.ts';
import { commits } from '../moments.ts';

/** Excludes X, whose commit is invalid. */
const CLIENTS = ['A', 'B', 'C', 'D'];

const HOW_MANY = [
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
    text: prose`A, B, C and D line up. Each adds its name to the store and uses the resulting
      version number as its position. How many different positions will they get?`,
    choices: [
      { text: 'four', because: 'Every change creates a new version.' },
      { text: 'three', because: 'Two of them may commit at the same time.' },
      { text: 'two or one', because: 'The store may batch many changes.' },
    ],
  }),

  tell(run) {
    const places = new Set(placesIn(run).map((end) => saidIn(end, 'value')));
    const refused = violationIn(run, 'refused-for-another');
    const shared = sharedIn(run);
    const names = shared
      .map((event) => saidIn(event, 'key').replace('queue.', ''))
      .join(', ')
      .replace(/, (\w)$/, ' and $1');
    return {
      right: places.size === 4 ? 0 : places.size === 3 ? 1 : 2,
      happened: `They got ${HOW_MANY[places.size] ?? ''}.`,
      because: refused
        ? prose`${refused.node} has none. Its commit was merged with X’s invalid one, and both were
          rejected.`
        : shared.length > 1
          ? prose`${names} were waiting at the same time, and the store merged their changes into
            one version.`
          : run.variant === 'no-merge'
            ? 'The store created a version for each commit, although some were waiting at the ' +
              'same time.'
            : 'By chance, no two of them were waiting at the same time.',
      decides: refused ?? shared.at(-1) ?? run.last(commits()),
      ...(shared.length > 1 && !refused ? { label: `one version for ${names}` } : {}),
      shows: run.last({ kind: 'end', type: 'commit' }),
    };
  },

  often: (variant) => (variant === 'no-merge' ? null : OFTEN),
  next: {
    ask: 'Which guarantee is violated if two clients get the same position?',
    answer: 'None of the store’s. It counts versions, and never promised to count changes.',
  },
};

const OFTEN: HowOften = {
  ask: 'In how many of 100 runs are there fewer than four positions?',
  counts: [1, 2],
  yes: 'had fewer than four',
  no: 'had four',
};

/** Returns the successful commits, each of which has a version number. */
function placesIn(run: Played): readonly TraceEvent[] {
  return run.all({ kind: 'end', type: 'commit', why: 'ok' });
}

/** Returns the writes of the first version that merged several commits. */
function sharedIn(run: Played): readonly TraceEvent[] {
  const names = run.all(commits());
  const version = names
    .map((name) => saidIn(name, 'version'))
    .find((one, place, all) => {
      return all.indexOf(one) !== place;
    });
  return names.filter((name) => saidIn(name, 'version') === version);
}
