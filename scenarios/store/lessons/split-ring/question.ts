/** Question: clients on both sides of a partition want the lock. Which one is rejected? */
import type { RunHistory } from '../../../../sim-core/lesson/run-history.ts';
import { prose, type Question } from '../../../shared/vocabulary.ts';
import { otherClient } from '../arrivals.ts';
import releasedKeys from './released-keys.json' with { type: 'json' };
import sampled from './outcomes.json' with { type: 'json' };

const PUT_BEGINS = { kind: 'begin', type: 'put' } as const;

export const question: Question = {
  // Stops after the first put has begun and before any node has received it.
  stop: (run) => run.events[(run.first(PUT_BEGINS)?.index ?? Infinity) + 1] ?? null,

  ask: () => ({
    text: prose`For a while, a partition separates A, N1 and N2 from B and N3. Each client asks at
      a random time, before, during or after it, and a request can be held up on its way.`,
    choices: [
      { text: 'Only the client that asks last is rejected', because: 'First come, first served.' },
      {
        text: 'Neither client is rejected',
        because: 'Neither side hears from the other.',
      },
      {
        text: 'Only the client that asks first is rejected',
        because: 'Its request takes longer to reach the owner.',
      },
      {
        text: 'Both clients are rejected',
        because: 'Part of a cluster must not decide alone.',
        whyNot: prose`A \`put\` is rejected only if the key exists, so the other client’s \`put\`
          must have succeeded.`,
      },
    ],
  }),
  order: [3, 0, 2, 1],
  sampled,
  releasedKeys,

  tell(run) {
    const second = otherClient(run.first(PUT_BEGINS)?.node ?? '');
    const puts = run.all({ kind: 'end', type: 'put' });
    const rejected = puts.filter(({ why }) => why === 'fail').map(({ node }) => node);
    const [loser = ''] = rejected;
    // If neither is rejected, N1 has served A on behalf of N3.
    const client = loser || 'A';
    const put = run.last({ kind: 'deliver', peer: client, type: 'put' });
    return {
      right: rejected.length === 0 ? 1 : rejected.length === 2 ? 3 : loser === second ? 0 : 2,
      happened:
        loser === '' ? 'Neither client was rejected.' : `${rejected.join(' and ')} was rejected.`,
      because: explainOutcome(run, loser),
      decides: put,
      label: `${put?.node ?? ''} replies to ${client}`,
      shows: puts.at(-1) ?? null,
    };
  },

  often: {
    ask: 'In how many of 100 runs is neither client rejected?',
    counts: [1],
    yes: 'gave the lock to both',
    no: 'gave the lock to one',
  },
  next: {
    ask: 'Who turns out to be wrong?',
    answer: 'B. It was granted the lock, and then its entry was overwritten.',
  },
};

function explainOutcome(run: RunHistory, loser: string): string {
  if (run.first({ kind: 'end', type: 'put', why: 'info' })) {
    return 'One client got no reply, because its side could not reach enough nodes in time.';
  }
  if (run.variant !== 'rejoin') {
    return prose`Only a majority of the nodes can grant the lock. The lock therefore has one owner,
      and the other client is rejected.`;
  }
  return loser === ''
    ? 'N1 and N2 had given up on N3, and N1 took over its range. Each side granted the lock.'
    : `Both puts reached N3. The lock was already taken when ${loser}’s put arrived.`;
}
