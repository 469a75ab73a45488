/** Question: clients on both sides of a partition want the lock. Which one is rejected? */
import type { RunHistory } from '../../../sim-core/lesson/run-history.ts';
import { prose, type Question } from '../../vocabulary.ts';
import { otherClient } from '../arrivals.ts';

const WHY_FIRST_LOSES: Readonly<Record<string, string>> = {
  A: 'N3 owns the lock, and N3 is on the other side.',
  B: 'There is only one node on B’s side.',
};

const PUT_BEGINS = { kind: 'begin', type: 'put' } as const;

export const question: Question = {
  // Stops after the first put has begun and before any node has received it.
  stop: (run) => run.events[(run.first(PUT_BEGINS)?.index ?? Infinity) + 1] ?? null,

  ask(run) {
    const { first, second } = findClients(run);
    return {
      text: prose`A temporary partition splits the ring: A is with N1 and N2, and B is with N3. Both
        want the same \`lock\`. Which of them will be rejected?`,
      choices: [
        { text: `${second}, the last to ask`, because: 'First come, first served.' },
        { text: 'neither', because: 'Neither side hears from the other.' },
        { text: `${first}, although it asks first`, because: WHY_FIRST_LOSES[first] ?? '' },
        { text: 'both', because: 'Half a ring must not decide.' },
      ],
    };
  },

  tell(run) {
    const { second } = findClients(run);
    const puts = run.all({ kind: 'end', type: 'put' });
    const rejected = puts.filter(({ why }) => why === 'fail').map(({ node }) => node);
    const [loser = ''] = rejected;
    // If neither is rejected, N1 has served A on behalf of N3.
    const client = loser || 'A';
    const put = run.last({ kind: 'deliver', peer: client, type: 'put' });
    return {
      right: rejected.length === 0 ? 1 : rejected.length === 2 ? 3 : loser === second ? 0 : 2,
      happened: loser === '' ? 'Neither was rejected.' : `${rejected.join(' and ')} was rejected.`,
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

function findClients(run: RunHistory) {
  const first = run.first(PUT_BEGINS)?.node ?? '';
  return { first, second: otherClient(first) };
}

function explainOutcome(run: RunHistory, loser: string): string {
  if (run.first({ kind: 'end', type: 'put', why: 'info' })) {
    return 'But one client got no reply, because its side could not reach enough nodes in time.';
  }
  if (run.variant === 'quorum') {
    return prose`Only a majority of the nodes can grant the lock. The lock therefore has one owner,
      and the other client is rejected.`;
  }
  return loser === ''
    ? 'N1 and N2 had given up on N3, and N1 took over its range. Each side granted the lock.'
    : `Both puts reached N3. The lock was already taken when ${loser}’s put arrived.`;
}
