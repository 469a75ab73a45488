/**
 * Question: a write is on two servers. One restarts and the other crashes. Which servers have it at
 * the end?
 */
import type { RunHistory } from '../../../../sim-core/lesson/run-history.ts';
import type { TraceEvent } from '../../../../sim-core/trace/event.ts';
import { prose, type Question } from '../../../shared/vocabulary.ts';
import { replayLogs, serversWith, type Entry } from '../logs.ts';
import sampled from './outcomes.json' with { type: 'json' };

const RESTART = { kind: 'restart', node: 'S2' } as const;
const CRASH = { kind: 'crash', node: 'S1' } as const;
const LOGS_WRITE = { kind: 'fact', node: 'S1', type: 'appended', data: { index: 11 } } as const;

export const question: Question = {
  variants: ['an-empty-disk', 'its-log', 'snapshot-and-log'],
  // Stops before the picture shows whether the write reaches S3.
  stop: (run) => run.first(CRASH) && run.first(LOGS_WRITE),

  ask: ({ variant }) => ({
    text: prose`S1 will acknowledge A’s latest write once a majority has it. S2 then restarts with
      ${variant === 'an-empty-disk' ? 'an empty disk' : 'its disk'}, and soon afterwards S1
      crashes and stays down for longer than an election timeout.`,
    choices: [
      { text: 'S2 and S3 both end up with the write', because: 'One replicates it to the other.' },
      {
        text: 'Just one of S2 and S3 ends up with the write',
        because: 'The other has missed it or lost it.',
        whyNot: prose`The next leader makes the followers’ logs match its own, so they all have the
          write or none does.`,
      },
      {
        text: 'Neither S2 nor S3 ends up with the write',
        because: 'S2 may have forgotten it.',
        violates: 'committed-entry-lost',
      },
    ],
  }),
  sampled,

  tell(run) {
    const entry = findLastWrite(run);
    const holders = entry ? ['S2', 'S3'].filter((server) => hasEntryAtEnd(server, entry, run)) : [];
    const leads = run.first({ kind: 'fact', type: 'leads', after: CRASH });
    const leader = leads?.node ?? '';
    const value = entry?.value ?? '';
    const isLost = holders.length === 0;
    return {
      right: isLost ? 2 : holders.length === 1 ? 1 : 0,
      happened: isLost
        ? `The acknowledged write of *${value}* is lost.`
        : `The write of *${value}* survives on ${holders.join(' and ')}.`,
      because: isLost
        ? prose`S3 never had the write, and S2 had lost it. So S2 voted for S3, and S3’s log is now
          authoritative.`
        : `${leader} had the write when it was elected, and replicated the write.`,
      decides: leads,
      label: `${leader} is elected ${isLost ? 'without' : 'with'} “${value}”`,
      shows: leads,
    };
  },

  often: (variant) =>
    variant === 'an-empty-disk'
      ? {
          ask: 'In how many of 100 runs is the write lost?',
          counts: [2],
          yes: 'lost it',
          no: 'kept it',
        }
      : null,
  next: {
    ask: 'Which guarantee is violated?',
    answer: prose`S2’s guarantee. S2 had confirmed to S1 that the write was on its disk, and S1 then
      acknowledged the write to A.`,
  },
};

/**
 * True if the server has the entry at the end of the run, in its log or in an installed snapshot.
 */
function hasEntryAtEnd(server: string, entry: Entry, run: RunHistory): boolean {
  const installed = run.last({ kind: 'fact', type: 'installed', node: server });
  const { index = 0 } = (installed?.data ?? {}) as { readonly index?: number };
  return entry.index <= index || serversWith(entry, replayLogs(run)).includes(server);
}

/** Returns A's last acknowledged write before S2 restarted. */
function findLastWrite(run: RunHistory): Entry | null {
  const restart = run.first(RESTART);
  const soFar = restart ? run.before(restart) : run;
  const ack = soFar.last({ kind: 'end', node: 'A', why: 'ok' });
  const value = getWrittenValue(soFar.all({ kind: 'begin', node: 'A' }), ack);
  const logs = replayLogs(soFar);
  const entries = [...logs.values()].flatMap((log) => [...log.values()]);
  return entries.find((one) => one.value === value) ?? null;
}

function getWrittenValue(calls: readonly TraceEvent[], ack: TraceEvent | null): string {
  const call = calls.find(({ request }) => request === ack?.request);
  return (
    (call?.data as { readonly args?: { readonly value?: string } } | undefined)?.args?.value ?? ''
  );
}
