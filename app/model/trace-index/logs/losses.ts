/**
 * Lost log entries. A server loses an entry if another leader overwrites the entry, if the server
 * crashes before the entry is on disk, or if the server installs a conflicting snapshot. Computed
 * once per run.
 */
import { readFact } from '../../../../sim-core/checkers/claims/stated.ts';
import { listMachineChanges } from '../../../../sim-core/trace/states.ts';
import type { Trace } from '../../../../sim-core/trace/trace.ts';
import { memoize } from '../../../ui/page/memoize.ts';
import { read } from '../../shapes/shape.ts';
import { SERVER, ENTRY, type ServerState } from '../../shapes/raft.ts';
import { hasLogs, LOG_FIELDS, getFirstIndex } from './log-parts.ts';
import { getTermAt } from './snapshots.ts';
import { describeEntry } from './entry-label.ts';

export interface LogLoss {
  readonly lane: number;
  /** The step that removed the entry. */
  readonly step: number;
  readonly index: number;
  readonly term: number;
  /** Short name of the command: `a`. */
  readonly name: string;
  /** The name as it is drawn: `"a"`. */
  readonly label: string;
  /** True if the server considered the entry committed. */
  readonly committed: boolean;
}

const cache = new WeakMap<Trace, readonly LogLoss[]>();

/** Returns the losses in step order. */
export function getLogLosses(trace: Trace): readonly LogLoss[] {
  return memoize(cache, trace, () => (hasLogs(trace) ? computeLosses(trace) : []));
}

function computeLosses(trace: Trace): LogLoss[] {
  const servers = new Map<number, ServerState>();
  const losses: LogLoss[] = [];
  // A crashed server has no state. Its losses appear when it restarts.
  const changes = listMachineChanges(trace.data, LOG_FIELDS).filter(({ field, value }) => {
    return LOG_FIELDS.has(field) && value !== null;
  });
  for (let from = 0, next = 0; from < changes.length; from = next) {
    const { lane, step } = changes[from]!;
    while (changes[next]?.lane === lane && changes[next]?.step === step) next++;
    const before = servers.get(lane) ?? read(SERVER);
    const changed = changes.slice(from, next).map(({ field, value }) => [field, value]);
    const after = read(SERVER, { ...before, ...Object.fromEntries(changed) });
    servers.set(lane, after);
    for (const loss of findLostEntries(trace, before, after)) losses.push({ lane, step, ...loss });
  }
  return losses;
}

type LostEntry = Omit<LogLoss, 'lane' | 'step'>;

/**
 * Returns the entries of `before` that `after` has lost. Scans backwards and stops at the first
 * match, because by the Log Matching Property all earlier entries match too.
 */
function findLostEntries(trace: Trace, before: ServerState, after: ServerState): LostEntry[] {
  const lost: LostEntry[] = [];
  for (let offset = before.log.length - 1; offset >= 0; offset--) {
    const index = getFirstIndex(before) + offset;
    const { term } = read(ENTRY, before.log[offset]);
    const committed = index <= (before.commitIndex ?? 0);
    const isKept =
      index < getFirstIndex(after)
        ? committed || isInSnapshot(trace, after, { index, term })
        : getTermAt(after, index) === term;
    if (isKept) break;
    const { name, label } = describeEntry(before.log[offset]);
    lost.unshift({ index, term, name, label, committed });
  }
  return lost;
}

/**
 * True if the snapshot includes the entry. A snapshot that ends in the entry's term does, because
 * one leader wrote both that entry and the snapshot's last one. An entry of an older term is
 * included if any server applied it.
 */
function isInSnapshot(
  trace: Trace,
  { snapshot }: ServerState,
  { index, term }: { readonly index: number; readonly term: number },
): boolean {
  return snapshot.lastTerm === term || getAppliedEntries(trace).has(`${index} ${term}`);
}

const applied = new WeakMap<Trace, ReadonlyMap<string, number>>();

/** Maps `index term` to the first event at which a server reported that entry as applied. */
export function getAppliedEntries(trace: Trace): ReadonlyMap<string, number> {
  return memoize(applied, trace, () => {
    const entries = new Map<string, number>();
    for (let event = trace.length - 1; event >= 0; event--) {
      if (trace.kind(event) !== 'fact' || trace.type(event) !== 'applied') continue;
      const entry = readFact(trace.event(event), 'applied');
      if (entry) entries.set(`${entry.index} ${entry.term}`, event);
    }
    return entries;
  });
}
