/** Where will A look for a service that moves? */
import { apart, saidIn, timeFrom, violationIn, type Played } from '../../../sim-core/run/played.ts';
import { prose, type HowOften, type Question } from '../../vocabulary.ts';
import { adopts, believes } from '../moments.ts';

export const question: Question = {
  stop: (run) => {
    const moves = run.first({ kind: 'begin', node: 'db' });
    const comes = run.first({ kind: 'send', node: 'A' });
    return moves && comes && comes.index < moves.index ? comes : moves;
  },

  ask: () => ({
    text: prose`\`db\` will move three times, and each time write down its new host and port
      together. A wants to follow it. Where will A look for \`db\`?`,
    choices: [
      { text: 'at each of its places, in turn', because: 'A is told of each change.' },
      {
        text: 'at some of its places, and nowhere else',
        because: 'A may come too late for the others.',
      },
      {
        text: 'even at a place where it never was',
        because: 'A may take a new host with an old port.',
      },
    ],
  }),

  tell(run) {
    const wrong = violationIn(run, 'stale-pair-of-triggers');
    const comes = comesIn(run);
    const second = run.first(adopts('rank1', 2));
    const shows = wrong ?? run.last(believes('A', { about: 'db' }));
    const common = { shows, measure: timeFrom(second, comes) };
    if (wrong) {
      return {
        ...common,
        right: 2,
        happened: `A looked at *${saidIn(wrong, 'value')}*.`,
        because: prose`\`db\` was never there. A follows host and port in two separate watches, and
          had been told of only one change when it acted.`,
        decides: wrong,
        label: 'half new, half old',
      };
    }
    if (violationIn(run, 'transition-missed')) {
      return {
        ...common,
        right: 1,
        happened: 'A looked only at some of its places.',
        because: prose`It came ${apart(second, comes)} after its machine had heard of the second
          move, and what was replaced is gone.`,
        decides: comes,
        label: 'A comes too late',
      };
    }
    return {
      ...common,
      right: 0,
      happened: 'A looked at each place, in turn.',
      because: run.variant.endsWith('append')
        ? prose`Each place was appended to the others, so it did not matter when A came.`
        : prose`It came in time, ${apart(comes, second)} before its machine heard of the second
            move.`,
      decides: comes,
      label: 'A comes',
    };
  },

  often: (variant) => OFTEN[variant] ?? null,
  next: {
    ask: 'Whose promise is broken when A looks at a place where `db` never was?',
    answer: prose`None of the store’s. Host and port change together there, but A asked for them in
      two separate watches.`,
  },
};

const MIXED_UP: HowOften = {
  ask: 'In how many of 100 runs does A look where `db` never was?',
  counts: [2],
  yes: 'looked at a wrong place',
  no: 'did not',
};

const OFTEN: Readonly<Record<string, HowOften>> = {
  'scattered-replace': MIXED_UP,
  'scattered-append': MIXED_UP,
  'grouped-replace': {
    ask: 'In how many of 100 runs does A miss one of the places?',
    counts: [1],
    yes: 'missed a place',
    no: 'missed none',
    by: { title: 'When A came, from the moment when the second new place was known', unit: 'ms' },
  },
};

/** When its last watch begins. */
function comesIn(run: Played) {
  return run.last({ kind: 'deliver', node: 'rank1', peer: 'A', type: 'kvs-watch.lookup' });
}
