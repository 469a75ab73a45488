/** An entry is on three of five servers. Is it safe? */
import type { Played } from '../../../sim-core/run/played.ts';
import type { TraceEvent } from '../../../sim-core/trace/event.ts';
import { prose, type Question } from '../../vocabulary.ts';
import { deletionsOf, logsIn, serversWith, spreadsIn, type Entry, type Spread } from '../logs.ts';

/** Of five. */
const MAJORITY = 3;

export const question: Question = {
  stop: (run) => run.events[(spreadIn(run)?.event.index ?? Infinity) + 1] ?? null,

  ask(run) {
    // What is asked about has happened just now.
    const spread = spreadsIn(run, MAJORITY).at(-1);
    const value = spread?.entry.value ?? '';
    const having = spread ? serversWith(spread.entry, logsIn(run)).toSorted() : [];
    return {
      text: prose`Command *${value}* is on three of the five servers now: ${having.join(', ')}. Will
        it still be there in the end?`,
      choices: [
        { text: 'yes', because: 'Three of five are a majority.' },
        {
          text: 'no, and no server ever carries it out',
          because: 'A later leader may not have it.',
        },
        {
          text: 'no, though servers have carried it out',
          because: 'Even then a later leader may not have it.',
        },
      ],
    };
  },

  tell(run) {
    const spread = spreadIn(run);
    const { entry = NONE, isOld = false } = spread ?? {};
    const { index, term, value } = entry;
    const logs = logsIn(run);
    const isThere = serversWith(entry, logs).length >= MAJORITY;
    const applied = run.all({ kind: 'fact', type: 'applied', data: { index, term } });
    const carriers = new Set(applied.map(({ node }) => node)).size;
    const deletions = isThere ? [] : deletionsOf(entry, run);
    const last = deletions.at(-1);
    // The log of the server that leads by then is the one that counts.
    const winner = last
      ? run.before(last).last({ kind: 'fact', type: 'leads' })
      : spread && nextLeaderWith(spread, run);
    const name = winner?.node ?? '';
    const instead = logs.get(name)?.get(index)?.value ?? '';
    const won = prose`${name} did not have it, and was elected all the same: its last entry was of a
      later term.`;
    return {
      right: isThere ? 0 : carriers === 0 ? 1 : 2,
      happened: isThere
        ? `Yes: *${value}* is still there.`
        : carriers === 0
          ? `No: *${instead}* is there instead. No server had carried out *${value}*.`
          : `No: *${instead}* is there, though ${carriers} servers had carried out *${value}*.`,
      because: isThere ? whyThere(run.variant, isOld) : `${won} Then it put its own in that place.`,
      decides: winner,
      label: winner ? `${name} is elected${last ? ' without' : ', and has'} ${value}` : '',
      shows: deletions.find(({ index: at }) => at > (winner?.index ?? 0)) ?? null,
    };
  },

  next: {
    ask: 'Whose promise is broken?',
    answer: 'Raft’s: what one server has carried out, no other ever replaces.',
  },
};

const NONE: Entry = { index: 0, term: 0, value: '' };

function whyThere(variant: string, isOld: boolean): string {
  if (variant === 'counts-old-terms-behind-a-no-op') {
    return 'A newer entry had come with it. A server that has neither of them cannot win.';
  }
  return isOld
    ? 'Each later leader had it. That was luck: of an older term, it could still be replaced.'
    : 'It was of the leader’s own term. A server without it cannot win against these three.';
}

/** The first to be elected after an entry came to be on a majority, of those that have it. */
function nextLeaderWith({ entry, event }: Spread, run: Played): TraceEvent | null {
  const elections = run.all({ kind: 'fact', type: 'leads' });
  const hasIt = (election: TraceEvent) => {
    return serversWith(entry, logsIn(run.before(election))).includes(election.node);
  };
  return elections.find((election) => election.index > event.index && hasIt(election)) ?? null;
}

/**
 * When an entry comes to be on a majority: the first of an older term, else the first of any. Some
 * are deleted and come back: then the last time before a server carries it out.
 */
function spreadIn(run: Played): Spread | null {
  const spreads = spreadsIn(run, MAJORITY);
  const first = spreads.find(({ isOld }) => isOld) ?? spreads[0];
  if (!first) return null;
  const { index, term } = first.entry;
  const applied = run.first({ kind: 'fact', type: 'applied', data: { index, term } });
  const again = spreads.filter(({ entry, event }) => {
    const isSame = entry.index === index && entry.term === term;
    return isSame && event.index < (applied?.index ?? Infinity);
  });
  return again.at(-1) ?? first;
}
