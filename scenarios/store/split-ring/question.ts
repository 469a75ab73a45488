/** A wall in the network, and a client that wants the lock on either side of it. */
import type { Played } from '../../../sim-core/run/played.ts';
import { prose, type Question } from '../../vocabulary.ts';
import { otherOf } from '../arrivals.ts';

const ALONE: Readonly<Record<string, string>> = {
  A: 'The lock belongs to N3, on the other side.',
  B: 'There is only one node on its side.',
};

const ASKS = { kind: 'begin', type: 'put' } as const;

export const question: Question = {
  // One has asked, and no node has heard of it yet.
  stop: (run) => run.events[(run.first(ASKS)?.index ?? Infinity) + 1] ?? null,

  ask(run) {
    const { first, second } = askersIn(run);
    return {
      text: prose`For a while a wall cuts the ring in two: A is with N1 and N2, B with N3. Both want
        the one \`lock\`. Which of them will be refused?`,
      choices: [
        { text: `${second}, the last to ask`, because: 'First come, first served.' },
        { text: 'neither', because: 'Neither side hears of the other.' },
        { text: `${first}, though it asks first`, because: ALONE[first] ?? '' },
        { text: 'both', because: 'Half a ring must not decide.' },
      ],
    };
  },

  tell(run) {
    const { second } = askersIn(run);
    const puts = run.all({ kind: 'end', type: 'put' });
    const refused = puts.filter(({ why }) => why === 'fail').map(({ node }) => node);
    const [loser = ''] = refused;
    // Where neither is refused, N1 has answered A in the place of N3.
    const asks = loser || 'A';
    const put = run.last({ kind: 'deliver', peer: asks, type: 'put' });
    return {
      right: refused.length === 0 ? 1 : refused.length === 2 ? 3 : loser === second ? 0 : 2,
      happened: loser === '' ? 'Neither was refused.' : `${refused.join(' and ')} was refused.`,
      because: whyIn(run, loser),
      decides: put,
      label: `${put?.node ?? ''} answers ${asks}`,
      shows: puts.at(-1) ?? null,
    };
  },

  often: {
    ask: 'In how many of 100 runs is neither of them refused?',
    counts: [1],
    yes: 'gave the lock to both',
    no: 'gave the lock to one',
  },
  next: {
    ask: 'Whose claim is broken?',
    answer: 'B’s: it was told that the lock is its own, and then its entry was overwritten.',
  },
};

function askersIn(run: Played) {
  const first = run.first(ASKS)?.node ?? '';
  return { first, second: otherOf(first) };
}

function whyIn(run: Played, loser: string): string {
  if (run.first({ kind: 'end', type: 'put', why: 'info' })) {
    return 'But one of them was never answered: its side could not reach enough nodes in time.';
  }
  if (run.variant === 'quorum') {
    return prose`Only more than half of the nodes can give the lock away. So it has one owner, and
      the other client is told.`;
  }
  return loser === ''
    ? 'N1 and N2 had given up on N3, and N1 answered in its place. Each side gave the lock away.'
    : `Both calls came to N3. For ${loser} the lock was taken.`;
}
