/** Question: at which addresses does A look for a service that moves? */
import {
  formatGap,
  getField,
  timeFrom,
  findViolation,
  type RunHistory,
} from '../../../../sim-core/lesson/run-history.ts';
import { prose, type RateQuestion, type Question } from '../../../shared/vocabulary.ts';
import { adopts, believes } from '../patterns.ts';
import sampled from './outcomes.json' with { type: 'json' };

export const question: Question = {
  stop: (run) => {
    const moves = run.first({ kind: 'end', node: 'db' });
    const joins = run.first({ kind: 'deliver', peer: 'A' });
    return moves && joins && joins.index < moves.index ? joins : moves;
  },

  ask: () => ({
    text: prose`db moves three times, to a new host and port each time. A starts watching at a
      random time, and connects a random moment after each notification. No message is lost.`,
    choices: [
      {
        text: 'A learns of every move, and uses only real addresses',
        because: 'A is notified of each change.',
      },
      {
        text: 'A misses an early move, but uses only real addresses',
        because: 'A joins too late for it.',
        whyNot: 'Every address is appended, so a watch that starts late still gets them all.',
        violates: 'transition-missed',
      },
      {
        text: 'A connects to an address that db never had',
        because: 'A combines a new host with an old port.',
        whyNot: 'Host and port are one value, so they always arrive together.',
        violates: 'stale-pair-of-triggers',
      },
      {
        text: 'A uses only real addresses, but never learns the last one',
        because: 'A joins after the last notification.',
        whyNot: prose`A watch starts with the current value, so even a late client gets the last
          address.`,
      },
    ],
  }),
  order: [0, 1, 3, 2],
  sampled,

  tell(run) {
    const violation = findViolation(run, 'stale-pair-of-triggers');
    const joins = findWatchStart(run);
    const second = run.first(adopts('rank1', 2));
    const shows = violation ?? run.last(believes('A', { about: 'db' }));
    const common = { shows, measure: timeFrom(second, joins) };
    if (violation) {
      return {
        ...common,
        right: 2,
        happened: `A connected to *${getField(violation, 'value')}*, a mixture of two addresses.`,
        because: prose`\`db\` was never there. A follows host and port with two separate watches,
          and had received only one update when it acted.`,
        decides: violation,
        label: 'half new, half old',
      };
    }
    if (findViolation(run, 'transition-missed')) {
      return {
        ...common,
        right: 1,
        happened: 'A missed at least one move.',
        because: prose`A joined ${formatGap(second, joins)} after rank1 learned of the second
          move, and replaced values are gone.`,
        decides: joins,
        label: 'A joins too late',
      };
    }
    return {
      ...common,
      right: 0,
      happened: 'A learned of every move.',
      because: run.variant.endsWith('append')
        ? prose`Each address was appended, so it did not matter when A joined.`
        : prose`A joined in time, ${formatGap(joins, second)} before rank1 learned of the second
          move.`,
      decides: joins,
      label: 'A joins',
    };
  },

  often: (variant) => RATE_QUESTIONS[variant] ?? null,
  next: {
    ask: 'Which guarantee is violated when A connects to an address that `db` never had?',
    answer: prose`None of the store’s guarantees. The store changes host and port atomically, but A
      used two separate watches.`,
  },
};

const TORN_READ_RATE: RateQuestion = {
  ask: 'In how many of 100 runs does A look where `db` never was?',
  counts: [2],
  yes: 'tried a wrong address',
  no: 'did not',
};

const RATE_QUESTIONS: Readonly<Record<string, RateQuestion>> = {
  'scattered-replace': TORN_READ_RATE,
  'scattered-append': TORN_READ_RATE,
  'grouped-replace': {
    ask: 'In how many of 100 runs does A miss an address?',
    counts: [1],
    yes: 'missed an address',
    no: 'missed none',
    by: { title: 'Start of A’s watch, relative to the arrival of the second move', unit: 'ms' },
  },
};

/** Returns the event at which A's last watch starts. */
function findWatchStart(run: RunHistory) {
  return run.last({ kind: 'deliver', node: 'rank1', peer: 'A', type: 'kvs-watch.lookup' });
}
