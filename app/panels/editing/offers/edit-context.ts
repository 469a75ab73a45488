/** Edit context. Resolves the target of an edit to its event, its nodes and their state. */
import type { NodeId } from '../../../../sim-core/base/names.ts';
import { formatTime, type Micros } from '../../../../sim-core/base/time.ts';
import type { MessageName } from '../../../../sim-core/spec/spec.ts';
import type { Moment } from '../../../../sim-core/trace/moment.ts';
import type { MessageSpan } from '../../../../sim-core/trace/spans.ts';
import type { Trace } from '../../../../sim-core/trace/trace.ts';
import type { OpenRun } from '../../../model/run/open-run.ts';
import { current } from '../../../session/current.ts';
import { findMessageSpan, messageAt } from './message.ts';
import type { ToolTarget } from '../../../timeline/props.ts';

/** Target of an edit: an event, a lane, the gap between two lanes, or the whole network. */
export type EditTarget =
  | ToolTarget
  /** `now` is the playhead's time, at which a message in flight can be delivered. */
  | { readonly on: 'event'; readonly event: number; readonly now: Micros }
  | { readonly on: 'network'; readonly at: Micros };

export interface EditContext {
  readonly run: OpenRun;
  /** Time at which the edit applies. Events that the user has already seen do not change. */
  readonly at: Micros;
  /** The playhead if it is known, and otherwise `at`. */
  readonly now: Micros;
  /** State of the system at time `at`. */
  readonly moment: Moment;
  /** Index of the target event, or -1. */
  readonly event: number;
  readonly message: TargetMessage | null;
  /** The target's lane, or the lanes on both sides of a gap. */
  readonly lanes: readonly number[];
}

export interface TargetMessage {
  readonly name: MessageName;
  readonly span: MessageSpan | null;
}

export function resolveTarget(run: OpenRun, target: EditTarget): EditContext {
  const { trace } = run;
  const when = target.on === 'event' ? trace.at(target.event) : target.at;
  const after = momentAfter(trace, when);
  // A network edit would have no effect once the run is over, so it applies to the whole run.
  const isWholeRun = target.on === 'network' && isOver(run, after);
  const at = isWholeRun ? 0 : after;
  const event = target.on === 'event' ? target.event : -1;
  const name = messageAt(trace, event);
  return {
    run,
    at,
    now: 'now' in target ? momentAfter(trace, target.now) : at,
    moment: run.momentAt(Math.max(0, trace.lastBefore(isWholeRun ? 1 : at))),
    event,
    message: name && { name, span: findMessageSpan(run, event) },
    lanes: getTargetLanes(run, target),
  };
}

/** True if nothing more can happen: the run is quiet, or is a challenge's and cannot go on. */
function isOver({ trace, momentAt }: OpenRun, at: Micros): boolean {
  if (trace.lastBefore(at) < trace.length - 1) return false;
  if (current.getState().challenge !== null) return true;
  const { timers, inFlight, partitions } = momentAt(Math.max(0, trace.length - 1));
  return timers.length + inFlight.length + partitions.length === 0;
}

/**
 * Returns `time`, or 1 µs later if an event occurs at `time`. A fault at the same instant would
 * precede that event.
 */
function momentAfter(trace: Trace, time: Micros): Micros {
  const at = Math.max(0, Math.min(Math.floor(time), trace.ends));
  const last = trace.lastBefore(at);
  return last >= 0 && trace.at(last) === at ? at + 1 : at;
}

/** Formats the start of an edit: "from 12.4 ms" or "from the start". */
export function formatSince({ at }: Pick<EditContext, 'at'>): string {
  return at === 0 ? 'from the start' : `from ${formatTime(at)}`;
}

export function getNodeName({ trace }: OpenRun, lane: number): NodeId {
  return trace.nodes[lane]?.name ?? '';
}

export function allNodes({ trace }: OpenRun): readonly NodeId[] {
  return trace.nodes.map(({ name }) => name);
}

function getTargetLanes({ trace }: OpenRun, target: EditTarget): readonly number[] {
  switch (target.on) {
    case 'event':
      return trace.lane(target.event) < 0 ? [] : [trace.lane(target.event)];
    case 'lane':
      return [target.lane];
    case 'gap':
      return target.lanes;
    case 'network':
      return [];
  }
}
