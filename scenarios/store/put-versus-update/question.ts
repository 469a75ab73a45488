/** Will the first to write find its own value? */
import { apart, saidIn, timeFrom, type Played } from '../../../sim-core/run/played.ts';
import { prose, type Question } from '../../vocabulary.ts';
import { laterOf } from '../arrivals.ts';

const WROTE: Readonly<Record<string, string>> = { A: 'roadster', B: 'sedan' };

export const question: Question = {
  // In the other variant the first to arrive only looks.
  variants: ['both-update', 'a-put-b-update', 'a-update-b-put', 'both-put', 'compare-and-swap'],
  stop: { kind: 'deliver', node: 'server', nth: 2 },

  ask(run) {
    const { first, own, others } = writersIn(run);
    return {
      text: `${first} has stored its *${own}*. What will it find when it looks at \`car\` later?`,
      choices: [
        { text: `*${own}*`, because: 'What is stored stays stored.' },
        { text: `*${others}*`, because: 'The last one to write wins.' },
        { text: 'nothing', because: 'Two claims cancel each other out.' },
        { text: 'an error', because: 'Two want the same entry.' },
      ],
    };
  },

  tell(run) {
    const { first, other, own, others } = writersIn(run);
    const answer = run.last({ kind: 'end', node: first, type: 'get' });
    const found = saidIn(answer, 'value');
    const write = run.first({ kind: 'deliver', node: 'server', peer: other });
    const look = run.first({ kind: 'deliver', node: 'server', peer: first, type: 'get' });
    const refused = run.first({ kind: 'end', node: other, why: 'fail' });
    const by = apart(write, look);
    const isOwn = found === own;
    return {
      right: isOwn ? 0 : found === others ? 1 : found === '' ? 2 : 3,
      happened: isOwn ? `${first} found its own *${own}*.` : `${first} found *${found}*.`,
      because: refused
        ? prose`${other} wanted to store *${others}*, and was refused: it knows that it came too
          late.`
        : isOwn
          ? prose`${first} looked ${by} before ${other}’s \`${write?.type ?? ''}\` reached the
            server. Later it would have found *${others}*.`
          : prose`${other}’s \`${write?.type ?? ''}\` had reached the server ${by} before ${first}’s
            \`get\`. Both had been told ok, and no answer told ${first}.`,
      decides: write,
      label: refused ? `${other} is refused` : `${isOwn ? first : other} was first, by ${by}`,
      shows: laterOf(answer, write),
      measure: timeFrom(write, look),
    };
  },

  often: {
    ask: 'In how many of 100 runs does the first to write find the other’s value?',
    counts: [1],
    yes: 'found the other’s value',
    no: 'found its own value',
    by: { title: 'When the `get` reached the server, from the other’s write', unit: 'ms' },
  },
  next: {
    ask: 'Whose claim is broken?',
    answer: prose`That of the first to write: it was told ok, and read something else. The store
      kept its word.`,
  },
};

/** Whose write reached the server first, and what the two wrote. */
function writersIn(run: Played) {
  const first = run.first({ kind: 'deliver', node: 'server' })?.peer ?? '';
  const other = first === 'A' ? 'B' : 'A';
  return { first, other, own: WROTE[first] ?? '', others: WROTE[other] ?? '' };
}
