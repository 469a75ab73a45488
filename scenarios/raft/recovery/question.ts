/**
 * Question: a write is on two servers. One restarts and the other crashes. Which servers have it at
 * the end?
 */
import type { RunHistory } from '../../../sim-core/lesson/run-history.ts';
import type { TraceEvent } from '../../../sim-core/trace/event.ts';
import { prose, type Question } from '../../vocabulary.ts';
import { replayLogs, serversWith, type Entry } from '../logs.ts';

const RESTART = { kind: 'restart', node: 'S2' } as const;
const CRASH = { kind: 'crash', node: 'S1' } as const;

export const question: Question = {
  variants: ['an-empty-disk', 'its-log', 'snapshot-and-log'],
  // The run stops right after the event that the question is about.
  stop: (run) => run.events[(run.first(CRASH)?.index ?? Infinity) + 1] ?? null,

  ask(run) {
    const { entry, servers } = findLastWrite(run);
    const disk = run.variant === 'an-empty-disk' ? 'an empty disk' : 'its disk';
    return {
      text: prose`A’s write of *${entry?.value ?? ''}* was acknowledged when it was on
        ${servers.join(' and ')}. S2 has since restarted with ${disk}, and S1 has now crashed: which
        of S2 and S3 will have it at the end?`,
      choices: [
        { text: 'both', because: 'One replicates it to the other.' },
        { text: 'only one of them', because: 'The other never received it.' },
        { text: 'neither', because: 'S2 may have forgotten it.' },
      ],
    };
  },

  tell(run) {
    const { entry } = findLastWrite(run);
    const holders = entry ? ['S2', 'S3'].filter((server) => hasEntryAtEnd(server, entry, run)) : [];
    const leads = run.first({ kind: 'fact', type: 'leads', after: CRASH });
    const leader = leads?.node ?? '';
    const value = entry?.value ?? '';
    const isLost = holders.length === 0;
    return {
      right: isLost ? 2 : holders.length === 1 ? 1 : 0,
      happened: isLost ? `Neither: *${value}* is lost.` : `${holders.join(' and ')}.`,
      because: isLost
        ? prose`S3 never had the write, and S2 had lost it. So S2 voted for S3, and S3’s log is now
          authoritative.`
        : `${leader} had the write when it was elected, and replicated the write.`,
      decides: leads,
      label: `${leader} is elected ${isLost ? 'without' : 'with'} ${value}`,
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

/** Returns A's last acknowledged write before S2 restarted, and the servers that had it then. */
function findLastWrite(run: RunHistory): { entry: Entry | null; servers: readonly string[] } {
  const restart = run.first(RESTART);
  const soFar = restart ? run.before(restart) : run;
  const ack = soFar.last({ kind: 'end', node: 'A', why: 'ok' });
  const value = getWrittenValue(soFar.all({ kind: 'begin', node: 'A' }), ack);
  const logs = replayLogs(soFar);
  const entries = [...logs.values()].flatMap((log) => [...log.values()]);
  const entry = entries.find((one) => one.value === value) ?? null;
  return { entry, servers: entry ? serversWith(entry, logs).toSorted() : [] };
}

function getWrittenValue(calls: readonly TraceEvent[], ack: TraceEvent | null): string {
  const call = calls.find(({ request }) => request === ack?.request);
  return (
    (call?.data as { readonly args?: { readonly value?: string } } | undefined)?.args?.value ?? ''
  );
}
