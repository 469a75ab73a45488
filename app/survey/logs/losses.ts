/**
 * Entries that servers had in their logs and have no more: another leader put its own in their
 * place, a crash took what was not on the disk yet, or another server's snapshot came and did not
 * fit. Found once for a run.
 */
import { stated } from '../../../sim-core/checkers/stated.ts';
import type { Json } from '../../../sim-core/base/json.ts';
import { chartChanges } from '../../../sim-core/trace/states.ts';
import type { Trace } from '../../../sim-core/trace/trace.ts';
import { once } from '../../page/once.ts';
import { changeName, entryName, fieldsOf } from '../../words/words.ts';
import { hasLogs } from './keepers.ts';

export interface LogLoss {
  readonly lane: number;
  /** The step after which it was gone. */
  readonly step: number;
  readonly index: number;
  readonly term: number;
  /** What it asked for: `a`. */
  readonly name: string;
  /** The server had taken it for committed. */
  readonly committed: boolean;
}

const known = new WeakMap<Trace, readonly LogLoss[]>();

/** In the order of the steps. */
export function lossesIn(trace: Trace): readonly LogLoss[] {
  return once(known, trace, () => (hasLogs(trace) ? found(trace) : []));
}

/** Where a recording says how far a snapshot goes, as Figure 13 does. */
const INCLUDED = 'lastIncludedIndex';

const FIELDS: ReadonlySet<string> = new Set([
  'log',
  'commitIndex',
  'firstIndex',
  'snapshot',
  INCLUDED,
]);

/** What a server knows of its log. */
interface Kept {
  readonly log: readonly Json[];
  readonly commitIndex: number;
  /** Of `log[0]`. */
  readonly firstIndex: number;
  /** What stands for all up to an index. */
  readonly snapshot: Json;
}

const NOTHING: Kept = { log: [], commitIndex: 0, firstIndex: 1, snapshot: null };

function found(trace: Trace): LogLoss[] {
  const servers = new Map<number, Kept>();
  const losses: LogLoss[] = [];
  // What is down has no state; when it is up again, it shows what it lost.
  const changes = chartChanges(trace.data, FIELDS).filter(({ field, value }) => {
    return FIELDS.has(field) && value !== null;
  });
  for (let from = 0, next = 0; from < changes.length; from = next) {
    const { lane, step } = changes[from]!;
    while (changes[next]?.lane === lane && changes[next]?.step === step) next++;
    const before = servers.get(lane) ?? NOTHING;
    const changed = changes.slice(from, next).map(({ field, value }) => {
      return field === INCLUDED ? ['firstIndex', Number(value) + 1] : [field, value];
    });
    const after = { ...before, ...Object.fromEntries(changed) } as Kept; // By the fields' names.
    servers.set(lane, after);
    for (const loss of lostBetween(trace, before, after)) losses.push({ lane, step, ...loss });
  }
  return losses;
}

type Lost = Omit<LogLoss, 'lane' | 'step'>;

/** From behind: two logs with the same entry at an index are the same up to there. */
function lostBetween(trace: Trace, before: Kept, after: Kept): Lost[] {
  const lost: Lost[] = [];
  for (let place = before.log.length - 1; place >= 0; place--) {
    const index = before.firstIndex + place;
    const entry = fieldsOf(before.log[place] ?? null);
    const term = Number(entry['term']);
    const now = after.log[index - after.firstIndex];
    const isKept =
      index < after.firstIndex
        ? index <= before.commitIndex || isPacked(trace, after, { index, term })
        : fieldsOf(now ?? null)['term'] === term;
    if (isKept) break;
    const committed = index <= before.commitIndex;
    const name = changeName(entry) ?? entryName(entry['command']);
    lost.unshift({ index, term, name, committed });
  }
  return lost;
}

/**
 * Whether an entry went into the snapshot. It did if that ends in the same term, for one leader
 * wrote both; if it is older, then if any server ever applied it.
 */
function isPacked(
  trace: Trace,
  { snapshot }: Kept,
  { index, term }: { readonly index: number; readonly term: number },
): boolean {
  return fieldsOf(snapshot)['lastTerm'] === term || appliedIn(trace).has(`${index} ${term}`);
}

const applied = new WeakMap<Trace, ReadonlySet<string>>();

/** Every `index term` of which a server said that it applied it. */
function appliedIn(trace: Trace): ReadonlySet<string> {
  return once(applied, trace, () => {
    const all = new Set<string>();
    for (let event = 0; event < trace.length; event++) {
      if (trace.kind(event) !== 'fact' || trace.type(event) !== 'applied') continue;
      const entry = stated(trace.event(event), 'applied');
      if (entry) all.add(`${entry.index} ${entry.term}`);
    }
    return all;
  });
}
