/** Question: will the first writer read back its own value? */
import {
  formatGap,
  getField,
  timeFrom,
  pickEarlier,
  type RunHistory,
} from '../../../../sim-core/lesson/run-history.ts';
import { prose, type Question } from '../../../shared/vocabulary.ts';
import { laterEvent } from '../arrivals.ts';
import sampled from './outcomes.json' with { type: 'json' };

const WROTE: Readonly<Record<string, string>> = { A: 'roadster', B: 'sedan' };

export const question: Question = {
  // Omits the variant in which the first request to arrive is a read.
  variants: ['both-update', 'a-put-b-update', 'a-update-b-put', 'both-put', 'compare-and-swap'],
  // Before the first writer reads, so that its read can still come before or after the other write.
  stop: (run) => {
    const second = run.first({ kind: 'deliver', node: 'server', nth: 2 });
    return second && pickEarlier(run.first({ kind: 'end' }), second);
  },

  ask: () => ({
    text: prose`A writes *roadster* and B writes *sedan*, and every message takes a random time.
      The first writer is the client whose write reaches the server first. It then reads \`car\`
      back.`,
    choices: [
      { text: 'The first writer reads its own value', because: 'What is stored stays stored.' },
      {
        text: 'The first writer reads the other client’s value',
        because: 'A later write replaces an earlier one.',
        whyNot: 'The second write is rejected, so the first value stays.',
        violates: 'silent-conflict',
      },
      {
        text: 'The first writer finds the key empty',
        because: 'Two concurrent writes cancel each other out.',
        whyNot:
          'The server executes one write after the other, and no request ever removes the key.',
      },
      {
        text: 'The first writer gets a conflict error',
        because: 'The server notices that two clients want the same key.',
        whyNot: 'A read just returns the stored value. The server does not track who wrote it.',
      },
    ],
  }),
  order: [0, 2, 1, 3],
  sampled,

  tell(run) {
    const { first, other, own, others } = findWriters(run);
    const reply = run.last({ kind: 'end', node: first, type: 'get' });
    const found = getField(reply, 'value');
    const write = listWrites(run).find(({ peer }) => peer === other) ?? null;
    const read = run.first({ kind: 'deliver', node: 'server', peer: first, type: 'get' });
    const rejected = run.first({ kind: 'end', node: other, why: 'fail' });
    const by = formatGap(write, read);
    const isOwn = found === own;
    return {
      right: isOwn ? 0 : found === others ? 1 : found === '' ? 2 : 3,
      happened: isOwn
        ? `${first} wrote first and read its own *${own}*.`
        : `${first} wrote first, but read ${other}’s *${found}*.`,
      because: rejected
        ? prose`${other} tried to store *${others}* and was rejected, so it knows that it was too
          late.`
        : isOwn
          ? prose`${first} read the entry ${by} before ${other}’s \`${write?.type ?? ''}\` reached
            the server. A later read would have returned *${others}*.`
          : prose`${other}’s \`${write?.type ?? ''}\` reached the server ${by} before ${first}’s
            \`get\`. Both writes succeeded, and ${first} was never told that its value was
            overwritten.`,
      decides: write,
      label: rejected ? `${other} is rejected` : `${isOwn ? first : other} was first, by ${by}`,
      shows: laterEvent(reply, write),
      measure: timeFrom(write, read),
    };
  },

  often: {
    ask: 'In how many of 100 runs does the first writer read the other client’s value?',
    counts: [1],
    yes: 'read the other client’s value',
    no: 'read its own value',
    by: { title: 'Arrival of the read, relative to the other client’s write', unit: 'ms' },
  },
  next: {
    ask: 'Who turns out to be wrong?',
    answer: prose`The first writer. Its write succeeded, but it read another value. The store kept
      its guarantees.`,
  },
};

/** Returns the clients in the order their writes reached the server, and the values they wrote. */
function findWriters(run: RunHistory) {
  const first = listWrites(run)[0]?.peer ?? '';
  const other = first === 'A' ? 'B' : 'A';
  return { first, other, own: WROTE[first] ?? '', others: WROTE[other] ?? '' };
}

function listWrites(run: RunHistory) {
  return run.all({ kind: 'deliver', node: 'server' }).filter(({ type }) => type !== 'get');
}
