/**
 * Extension of an edited run. A lesson's end suits its own story, so it would cut off what follows
 * a late edit. The page asks for a later end when the user edits a run, and the spec then holds it.
 * A spec without that end, such as a released link's, keeps its run.
 */
import { getFields } from '../../base/text/fields.ts';
import { HOUR, ms, type Micros } from '../../base/time.ts';
import type { Recorder } from '../../kernel/events/recorder.ts';
import { isBound, runWorld } from '../../kernel/run-world.ts';
import type { World } from '../../kernel/world/world.ts';
import type { Cluster } from '../../lesson/scenario.ts';
import { type Intervention, type RunSpec } from '../../spec/spec.ts';
import { getFaultDuration } from '../../trace/faults/descriptors.ts';
import { createWorldSpec } from '../run.ts';
import { findSteps } from '../../spec/steps.ts';

/**
 * In multiples of the run's longest timeout: an edit is late if less than `needed` follows it, and
 * the run then gets `given`. That is enough for an election with a split vote.
 */
const REACTION = { needed: 2, given: 4 } as const;
/** A system without timeouts still needs time for its messages. */
const MIN_TIMEOUT = ms(25);
/** A timer that outlasts both this and the run is not part of a reaction. */
const MAX_TIMEOUT = ms(1000);
const MAX_EVENTS = 200_000;

/** Returns the spec with a later end if an edit needs one, and otherwise the spec itself. */
export function extendRun(cluster: Cluster, spec: RunSpec): RunSpec {
  // A run without a deadline finds its own end.
  const planned = spec.ends ?? (cluster.openEnd ? undefined : cluster.ends);
  if (planned === undefined || spec.interventions.length === 0 || findSteps(spec)) return spec;
  const own = tryEnd(cluster, spec, planned);
  if (own.ended !== 'planned') return spec;
  const timeouts = own.timeouts.filter((length) => length <= Math.max(planned, MAX_TIMEOUT));
  const timeout = Math.max(MIN_TIMEOUT, ...timeouts);
  const times = spec.interventions.map((edit) => ('at' in edit ? edit.at : 0));
  // Released runs are extended to an hour at most.
  const maxEnd = Math.max(planned, ...times) > HOUR ? (cluster.bounds?.time ?? HOUR) : HOUR;
  let ends = planned;
  // An edit of a message may act only in the time that another edit has added.
  for (let until = Math.max(planned, ...times); ; until = ends) {
    const trial = tryEnd(cluster, spec, Math.min(until + REACTION.given * timeout, maxEnd));
    if (isBound(trial.ended) || trial.lastEditAt + REACTION.needed * timeout <= ends) break;
    // A run that goes quiet gets no empty tail.
    const latest = trial.ended === 'quiet' ? trial.at : maxEnd;
    const wanted = Math.min(roundUp(trial.lastEditAt + REACTION.given * timeout), latest);
    if (wanted <= ends) break;
    ends = wanted;
  }
  return ends > planned ? { ...spec, ends } : spec;
}

/** Runs without claims, and notes when the last edit is over. */
function tryEnd(cluster: Cluster, spec: RunSpec, ends: Micros) {
  const timers = recordTimers();
  const seen = new Set<Intervention>();
  let lastEditAt = -Infinity;
  const afterStep = ({ faultSchedule: { acted }, now }: World): boolean => {
    if (acted.size === seen.size) return true;
    for (const edit of acted) {
      if (!seen.has(edit)) lastEditAt = Math.max(lastEditAt, findEnd(edit, now));
      seen.add(edit);
    }
    return true;
  };
  const bounded = { ...cluster, ends, bounds: { events: MAX_EVENTS, ...cluster.bounds } };
  const { ended, at } = runWorld(createWorldSpec(bounded, spec, { afterStep }, [timers]));
  return { ended, at, lastEditAt, timeouts: timers.listTimeouts() };
}

/** @param now the time at which the edit acts */
function findEnd(edit: Intervention, now: Micros): Micros {
  // These edits belong to the whole run.
  if (edit.do === 'swarm' || edit.do === 'noFaults' || edit.do === 'draws') return -Infinity;
  if ('until' in edit) return edit.until;
  if ('by' in edit) return now + edit.by;
  return 'fault' in edit ? now + getFaultDuration(edit.fault) : now;
}

/** A timeout is a timer's median length. A timer that is set only once schedules the story. */
function recordTimers(): Recorder & { listTimeouts(): Micros[] } {
  const byName = new Map<string, Micros[]>();
  return {
    eventKinds: ['timerSet'],
    ignoresPayloadText: true,
    event({ kind, part, type, data }) {
      const { length } = getFields(data);
      if (kind !== 'timerSet' || typeof length !== 'number') return;
      const lengths = byName.get(`${part}/${type}`) ?? [];
      byName.set(`${part}/${type}`, lengths);
      lengths.push(length);
    },
    listTimeouts: () =>
      [...byName.values()]
        .filter(({ length }) => length > 1)
        .flatMap((lengths) => lengths.toSorted((a, b) => a - b)[lengths.length >> 1] ?? []),
  };
}

/** Whole milliseconds read better in a link and on the axis. */
function roundUp(time: Micros): Micros {
  return ms(Math.ceil(time / ms(1)));
}
