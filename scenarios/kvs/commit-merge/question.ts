/** How many different places in the queue will four clients get? */
import { saidIn, violationIn, type Played } from '../../../sim-core/run/played.ts';
import type { TraceEvent } from '../../../sim-core/trace/event.ts';
import { prose, type HowOften, type Question } from '../../vocabulary.ts';
import { commits } from '../moments.ts';

/** X is there too, but what it asks for is impossible. */
const CLIENTS = ['A', 'B', 'C', 'D'];

const HOW_MANY = ['no place', 'only one place', 'only two places', 'three places', 'four places'];

export const question: Question = {
  stop: (run) => {
    return run.all({ kind: 'begin' }).find(({ node }) => CLIENTS.includes(node)) ?? null;
  },

  ask: () => ({
    text: prose`A, B, C and D line up. Each adds its name to the store, is told which version that
      made, and takes this number for its place. How many different places will they get?`,
    choices: [
      { text: 'four', because: 'Every change makes a new version.' },
      { text: 'three', because: 'Two of them may come at the same time.' },
      { text: 'two or one', because: 'The store may take many changes together.' },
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
        ? prose`${refused.node} has none: it was waiting together with X, whose mistake was held
            against both.`
        : shared.length > 1
          ? prose`${names} were waiting together, and the store made one version of their changes.`
          : run.variant === 'no-merge'
            ? 'The store made a version for each of them, though some were waiting together.'
            : 'None of them was waiting together with another one. That was luck.',
      decides: refused ?? shared.at(-1) ?? run.last(commits()),
      ...(shared.length > 1 && !refused ? { label: `one version for ${names}` } : {}),
      shows: run.last({ kind: 'end', type: 'commit' }),
    };
  },

  often: (variant) => (variant === 'no-merge' ? null : OFTEN),
  next: {
    ask: 'Whose promise is broken if two have the same place?',
    answer: 'None of the store’s. It counts versions, and never said that it counts changes.',
  },
};

const OFTEN: HowOften = {
  ask: 'In how many of 100 runs are there fewer than four places?',
  counts: [1, 2],
  yes: 'had fewer than four',
  no: 'had four',
};

/** The answers with a number. */
function placesIn(run: Played): readonly TraceEvent[] {
  return run.all({ kind: 'end', type: 'commit', why: 'ok' });
}

/** The names that came with others into one version: of the first such version. */
function sharedIn(run: Played): readonly TraceEvent[] {
  const names = run.all(commits());
  const version = names
    .map((name) => saidIn(name, 'version'))
    .find((one, place, all) => {
      return all.indexOf(one) !== place;
    });
  return names.filter((name) => saidIn(name, 'version') === version);
}
