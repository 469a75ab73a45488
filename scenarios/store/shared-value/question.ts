/** The run of “Put versus update” again. Which client gets what it did not want? */
import { apart, saidIn, timeFrom, type Played } from '../../../sim-core/run/played.ts';
import { ms } from '../../../sim-core/base/time.ts';
import { drop, prose, type Question } from '../../vocabulary.ts';
import { arrival, laterOf, otherOf } from '../arrivals.ts';

const SET: Readonly<Record<string, string>> = { A: '503.5', B: '504.5' };

export const question: Question = {
  stop: { kind: 'deliver', node: 'server', nth: 2 },

  ask(run) {
    const { first, other } = writersIn(run);
    const wanted = run.variant === 'mine' ? 'the price that it set itself' : 'the newest price';
    return {
      text: prose`A and B each set a price, and look at it later. Each wants to find ${wanted}.
        Which of them will be disappointed?`,
      choices: [
        { text: 'neither', because: 'The store does what both of them say.' },
        { text: `${first}, the first to write`, because: 'Its price may be replaced.' },
        { text: `${other}, the last to write`, because: 'Its price may come too late.' },
        { text: 'both', because: 'There are two prices, and only one entry.' },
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
        ? `That is a conflict only because ${first} wanted its own.`
        : 'That is no conflict.';
    return {
      right,
      happened: [
        'Neither was disappointed.',
        `${first} was disappointed.`,
        `${other} was disappointed.`,
        'Both were disappointed.',
      ][right]!,
      because: isReplaced
        ? prose`${other}’s \`update\` had come ${by} before ${first}’s \`get\`. So ${first} found
          the newest price, *${saidIn(answer, 'value')}*. ${moral}`
        : `${first} looked ${by} before ${other}’s price replaced its own.`,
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
      title: 'When the first one’s `get` reached the server, from the other’s write',
      unit: 'ms',
    },
  },
  next: {
    ask: 'Which one message, moved, would leave neither disappointed?',
    answer: 'B’s `update`, 3 ms later. Then A finds its own price.',
    change: { ...drop('B', 'server', 'update'), do: 'delay', by: ms(3) },
  },
};

/** Whose price reached the server first. */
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
