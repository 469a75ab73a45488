/** Question: in the run of “Put versus update”, which client gets a value that it did not want? */
import { apart, saidIn, timeFrom, type Played } from '../../../sim-core/run/played.ts';
import { ms } from '../../../sim-core/base/time.ts';
import { drop, prose, type Question } from '../../vocabulary.ts';
import { arrival, laterOf, otherOf } from '../arrivals.ts';

const SET: Readonly<Record<string, string>> = { A: '503.5', B: '504.5' };

export const question: Question = {
  stop: { kind: 'deliver', node: 'server', nth: 2 },

  ask(run) {
    const { first, other } = writersIn(run);
    const wanted = run.variant === 'mine' ? 'its own price' : 'the newest price';
    return {
      text: prose`A and B each set a price and read it later. Each wants to get ${wanted}. Which of
        them will be disappointed?`,
      choices: [
        { text: 'neither', because: 'The store executes both writes.' },
        { text: `${first}, the first writer`, because: 'Its price may be overwritten.' },
        { text: `${other}, the last writer`, because: 'Its price may arrive too late.' },
        { text: 'both', because: 'There are two prices and only one entry.' },
      ],
    };
  },

  tell(run) {
    const { first, other } = writersIn(run);
    const write = arrival(run, other, 'update');
    const look = arrival(run, first, 'get');
    const answer = run.last({ kind: 'end', node: first, type: 'get' });
    const by = apart(write, look);
    const isReplaced = saidIn(answer, 'value') !== SET[first];
    const lost = [first, other].map((client) => isDisappointed(run, client));
    const right = lost[0] ? (lost[1] ? 3 : 1) : lost[1] ? 2 : 0;
    const moral =
      right > 0
        ? `This is a conflict only because ${first} wanted its own price.`
        : 'This is not a conflict.';
    return {
      right,
      happened: [
        'Neither was disappointed.',
        `${first} was disappointed.`,
        `${other} was disappointed.`,
        'Both were disappointed.',
      ][right]!,
      because: isReplaced
        ? prose`${other}’s \`update\` arrived ${by} before ${first}’s \`get\`, so ${first} read the
          newest price, *${saidIn(answer, 'value')}*. ${moral}`
        : `${first} read the entry ${by} before ${other}’s price overwrote its own.`,
      decides: write,
      label: `${isReplaced ? other : first} was first, by ${by}`,
      shows: laterOf(answer, write),
      measure: timeFrom(write, look),
    };
  },

  often: {
    ask: 'In how many of 100 runs is a client disappointed?',
    counts: [1, 2, 3],
    yes: 'disappointed a client',
    no: 'disappointed neither',
    by: {
      title: 'Arrival of the first writer’s `get`, relative to the other write',
      unit: 'ms',
    },
  },
  next: {
    ask: 'Which single message could you delay so that neither is disappointed?',
    answer: 'B’s `update`, by 3 ms. A then reads its own price.',
    change: { ...drop('B', 'server', 'update'), do: 'delay', by: ms(3) },
  },
};

/** Returns the clients in the order their writes reached the server. */
function writersIn(run: Played) {
  const first = run.first({ kind: 'deliver', node: 'server' })?.peer ?? '';
  return { first, other: otherOf(first) };
}

function isDisappointed(run: Played, client: string): boolean {
  const look = arrival(run, client, 'get');
  const found = saidIn(run.last({ kind: 'end', node: client, type: 'get' }), 'value');
  if (run.variant === 'mine' || !look) return found !== SET[client];
  return found !== saidIn(run.before(look).last({ kind: 'fact', type: 'committed' }), 'value');
}
