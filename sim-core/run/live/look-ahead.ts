/**
 * The run of a user's protocol beyond its default end, which nobody chose. It lasts until the
 * timers that were pending at that end have fired, and for a while after that.
 */
import type { Micros } from '../../base/time.ts';
import type { Verdict } from '../../checkers/claim.ts';
import type { Cluster } from '../../lesson/scenario.ts';
import { MAX_END, type RunSpec } from '../../spec/spec.ts';
import type { TraceEvent } from '../../trace/event.ts';
import { runCluster } from '../run.ts';

export interface LookAhead {
  readonly verdicts: readonly Verdict[];
  readonly ends: Micros;
  /** True if the run came to rest, which settles the claims about its end too. */
  readonly isAtRest: boolean;
  /** The setting of a timer that was pending at the default end, and that was not reached. */
  readonly unreached: Pick<TraceEvent, 'node' | 'type'> | null;
}

/** Returns the end of a run that lasts at least twice as long as one that ends at this time. */
export function getLaterEnd(cluster: Cluster, end: Micros): Micros {
  const extra = Math.max(end, cluster.ends ?? 0, LEAST_PATIENCE);
  return Math.min(end + extra, MAX_END);
}

/** A longer run gets at least this many more microseconds. */
const LEAST_PATIENCE = 10_000_000;

/** It also gets this many more events, which take a quiet protocol much further. */
const LEAST_EVENTS = 2000;

const known = new WeakMap<RunSpec, LookAhead>();

/** The cluster's bound on events limits the work. Most checks need this run, so it has no trace. */
export function lookAhead(cluster: Cluster, spec: RunSpec, end: Micros): LookAhead {
  const found = known.get(spec) ?? runOn(cluster, spec, end);
  known.set(spec, found);
  return found;
}

function runOn(cluster: Cluster, spec: RunSpec, end: Micros): LookAhead {
  const pending = new Map<number, NonNullable<LookAhead['unreached']>>();
  let [until, now, events] = [getLaterEnd(cluster, end), 0, 0];
  const event = ({ kind, index, cause, at, node, type }: TraceEvent): void => {
    now = at;
    if (at > end) events++;
    if (kind === 'timerSet' && at <= end) pending.set(index, { node, type });
    if (kind === 'timerCancelled') pending.delete(cause);
    if (kind === 'timerFired' && pending.delete(cause))
      until = Math.max(until, at + LEAST_PATIENCE);
    if (kind !== 'crash') return;
    for (const [set, timer] of pending) if (timer.node === node) pending.delete(set);
  };
  const afterStep = (): boolean => pending.size > 0 || now <= until || events < LEAST_EVENTS;
  const options = { skipFingerprint: true, recorder: { event }, afterStep };
  const { verdicts, ends, ended } = runCluster({ ...cluster, ends: MAX_END }, spec, options);
  const isAtRest = ended === 'quiet';
  const [unreached = null] = isAtRest ? [] : pending.values();
  return { verdicts, ends, isAtRest, unreached };
}
