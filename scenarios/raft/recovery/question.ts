/** A write is on two servers. One of them restarts, the other dies. Who has it in the end? */
import type { Played } from '../../../sim-core/run/played.ts';
import type { TraceEvent } from '../../../sim-core/trace/event.ts';
import { prose, type Question } from '../../vocabulary.ts';
import { logsIn, serversWith, type Entry } from '../logs.ts';

const RESTART = { kind: 'restart', node: 'S2' } as const;
const DEATH = { kind: 'crash', node: 'S1' } as const;

export const question: Question = {
  variants: ['an-empty-disk', 'its-log', 'snapshot-and-log'],
  // The run stops right after the event that the question is about.
  stop: (run) => run.events[(run.first(DEATH)?.index ?? Infinity) + 1] ?? null,

  ask(run) {
    const { entry, servers } = lastWrite(run);
    const disk = run.variant === 'an-empty-disk' ? 'an empty disk' : 'its disk';
    return {
      text: prose`A was told that *${entry?.value ?? ''}* is written, when it was on
        ${servers.join(' and ')}. S2 has restarted since, with ${disk}, and S1 is dead now: which
        of S2 and S3 will have it in the end?`,
      choices: [
        { text: 'both', because: 'One passes it on to the other.' },
        { text: 'only one of them', because: 'The other never got it.' },
        { text: 'neither', because: 'S2 may have forgotten it.' },
      ],
    };
  },

  tell(run) {
    const { entry } = lastWrite(run);
    const having = entry ? ['S2', 'S3'].filter((server) => hasInTheEnd(server, entry, run)) : [];
    const leads = run.first({ kind: 'fact', type: 'leads', after: DEATH });
    const leader = leads?.node ?? '';
    const value = entry?.value ?? '';
    const isLost = having.length === 0;
    return {
      right: isLost ? 2 : having.length === 1 ? 1 : 0,
      happened: isLost ? `Neither: *${value}* is lost.` : `${having.join(' and ')}.`,
      because: isLost
        ? prose`S3 never had it, and S2 no longer knew of it. So S2 voted for S3, and S3’s log is
          the one that counts.`
        : `${leader} had it when it was elected, and passed it on.`,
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
    answer: prose`S2’s. It had told S1 that the write is on its disk, and S1 told A.`,
  },
};

/** A snapshot that it was sent stands for what came before. */
function hasInTheEnd(server: string, entry: Entry, run: Played): boolean {
  const installed = run.last({ kind: 'fact', type: 'installed', node: server });
  const { index = 0 } = (installed?.data ?? {}) as { readonly index?: number };
  return entry.index <= index || serversWith(entry, logsIn(run)).includes(server);
}

/** The last that A was told ok for before S1 died, and the servers that had it at that time. */
function lastWrite(run: Played): { entry: Entry | null; servers: readonly string[] } {
  const restart = run.first(RESTART);
  const soFar = restart ? run.before(restart) : run;
  const told = soFar.last({ kind: 'end', node: 'A', why: 'ok' });
  const value = valueOf(soFar.all({ kind: 'begin', node: 'A' }), told);
  const logs = logsIn(soFar);
  const entries = [...logs.values()].flatMap((log) => [...log.values()]);
  const entry = entries.find((one) => one.value === value) ?? null;
  return { entry, servers: entry ? serversWith(entry, logs).toSorted() : [] };
}

function valueOf(begun: readonly TraceEvent[], told: TraceEvent | null): string {
  const call = begun.find(({ request }) => request === told?.request);
  return (
    (call?.data as { readonly args?: { readonly value?: string } } | undefined)?.args?.value ?? ''
  );
}
