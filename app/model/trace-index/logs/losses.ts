/**
 * Lost log entries. A server loses an entry if another leader overwrites the entry, if the server
 * crashes before the entry is on disk, or if the server installs a conflicting snapshot. Computed
 * once per run.
 */
import { readFact } from '../../../../sim-core/checkers/stated.ts';
import type { Json } from '../../../../sim-core/base/json.ts';
import { listMachineChanges } from '../../../../sim-core/trace/states.ts';
import type { Trace } from '../../../../sim-core/trace/trace.ts';
import { memoize } from '../../../ui/page/memoize.ts';
import { formatMembershipChange, formatEntryName, getFields } from '../../text/format-data.ts';
import { formatEntryLabel } from './entry-label.ts';
import { hasLogs } from './log-parts.ts';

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

/**
 * Field in which a recording may give the snapshot's last index, as in Figure 13 of the Raft paper.
 */
const INCLUDED = 'lastIncludedIndex';

const FIELDS: ReadonlySet<string> = new Set([
  'log',
  'commitIndex',
  'firstIndex',
  'snapshot',
  INCLUDED,
]);

/** The log state of one server. */
interface LogState {
  readonly log: readonly Json[];
  readonly commitIndex: number;
  /** Index of `log[0]`. */
  readonly firstIndex: number;
  /** Snapshot that replaces all entries up to some index. */
  readonly snapshot: Json;
}

const EMPTY_LOG: LogState = { log: [], commitIndex: 0, firstIndex: 1, snapshot: null };

function computeLosses(trace: Trace): LogLoss[] {
  const servers = new Map<number, LogState>();
  const losses: LogLoss[] = [];
  // A crashed server has no state. Its losses appear when it restarts.
  const changes = listMachineChanges(trace.data, FIELDS).filter(({ field, value }) => {
    return FIELDS.has(field) && value !== null;
  });
  for (let from = 0, next = 0; from < changes.length; from = next) {
    const { lane, step } = changes[from]!;
    while (changes[next]?.lane === lane && changes[next]?.step === step) next++;
    const before = servers.get(lane) ?? EMPTY_LOG;
    const changed = changes.slice(from, next).map(({ field, value }) => {
      return field === INCLUDED ? ['firstIndex', Number(value) + 1] : [field, value];
    });
    // The field names match `LogState`.
    const after = { ...before, ...Object.fromEntries(changed) } as LogState;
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
function findLostEntries(trace: Trace, before: LogState, after: LogState): LostEntry[] {
  const lost: LostEntry[] = [];
  for (let offset = before.log.length - 1; offset >= 0; offset--) {
    const index = before.firstIndex + offset;
    const entry = getFields(before.log[offset] ?? null);
    const term = Number(entry['term']);
    const now = after.log[index - after.firstIndex];
    const isKept =
      index < after.firstIndex
        ? index <= before.commitIndex || isInSnapshot(trace, after, { index, term })
        : getFields(now ?? null)['term'] === term;
    if (isKept) break;
    const committed = index <= before.commitIndex;
    const name = formatMembershipChange(entry) ?? formatEntryName(entry['command']);
    lost.unshift({ index, term, name, label: formatEntryLabel(entry), committed });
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
  { snapshot }: LogState,
  { index, term }: { readonly index: number; readonly term: number },
): boolean {
  return (
    getFields(snapshot)['lastTerm'] === term || getAppliedEntries(trace).has(`${index} ${term}`)
  );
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
