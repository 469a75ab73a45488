/** Effect lookup. Finds the first event of a run that shows an intervention's effect. */
import { canonical, type Json } from '../../../sim-core/base/json.ts';
import { unreachable } from '../../../sim-core/base/assert.ts';
import type { Fault, MessageName, TimerName } from '../../../sim-core/spec/spec.ts';
import {
  EVENT_KINDS,
  readCrash,
  type EventKind,
  type TraceEvent,
} from '../../../sim-core/trace/event.ts';
import { getDescriptor } from '../../../sim-core/trace/faults/descriptors.ts';
import { isFaultEvent } from '../../../sim-core/trace/faults/event-kinds.ts';
import type { Trace } from '../../../sim-core/trace/trace.ts';
import type { Intervention } from '../../session/undo/history.ts';

/**
 * Returns null if the intervention matched nothing, or is a targeted fault that only reordered
 * events.
 */
export function findEffectEvent(trace: Trace, intervention: Intervention): number | null {
  const matcher = createMatcher(intervention);
  const first = 'at' in intervention ? trace.lastBefore(intervention.at - 1) + 1 : 0;
  for (let index = first; index < trace.length; index++) {
    if (matcher.kinds.includes(trace.kind(index)) && matcher.is(trace.event(index))) return index;
  }
  return null;
}

interface EventMatcher {
  readonly kinds: readonly EventKind[];
  is(event: TraceEvent): boolean;
}

function createMatcher(intervention: Intervention): EventMatcher {
  switch (intervention.do) {
    case 'drop':
      return matchMessage(
        intervention,
        ['lose', 'linkDown'],
        ({ why }) => why === 'you' || why === 'reset',
      );
    case 'delay':
    case 'last':
      return matchMessage(intervention, ['delay', 'deliver', 'lose']);
    case 'duplicate':
      return matchMessage({ ...intervention, copy: -1 }, ['duplicate']);
    case 'deliver':
    case 'dropAt':
      return matchMessage(intervention, ['deliver', 'lose'], ({ at }) => at === intervention.at);
    case 'hold':
    case 'release':
      return matchMessage(intervention, ['delay'], ({ at }) => at === intervention.at);
    case 'command':
      return { kinds: ['command'], is: ({ at }) => at === intervention.at };
    case 'loseReplies':
      return {
        kinds: ['lose'],
        is: ({ at, why, node }) =>
          why === 'you' &&
          intervention.from <= at &&
          at < intervention.until &&
          (intervention.to ?? node) === node,
      };
    case 'hurry':
      return matchTimer(intervention, ({ at }) => at === intervention.at);
    case 'collide':
      return matchTimer(intervention.timers[0], () => true);
    case 'fault':
      return {
        kinds: [getDescriptor(intervention.fault).event.kind],
        is: matchFault(intervention.fault, intervention.at),
      };
    case 'when':
      return {
        kinds: [getDescriptor(intervention.fault).event.kind],
        is: ({ cause }) => cause >= 0,
      };
    case 'crashAfter':
      return { kinds: ['crash'], is: ({ data }) => isCrashAfter(data, intervention.crashAfter) };
    case 'swarm':
      return {
        kinds: EVENT_KINDS.filter(isFaultEvent),
        is: ({ cause }) => cause < 0,
      };
    case 'draws':
    case 'noFaults':
    case 'steps':
      return { kinds: [], is: () => false };
    default:
      return unreachable(intervention);
  }
}

function matchFault(fault: Fault, at: number): EventMatcher['is'] {
  // The first step of a fault with a duration may start slightly later.
  if (getDescriptor(fault).getDuration) return (event) => event.at >= at;
  const node = 'node' in fault ? fault.node : null;
  return (event) => event.at === at && (node === null || event.node === node);
}

function matchMessage(
  { from, to, type, n, copy }: MessageName,
  kinds: readonly EventKind[],
  is: EventMatcher['is'] = () => true,
): EventMatcher {
  return {
    kinds,
    is: (event) =>
      event.node === to &&
      event.peer === from &&
      (event.kind === 'linkDown' ||
        (event.type === type && event.n === n && (copy < 0 || event.copy === copy))) &&
      is(event),
  };
}

function matchTimer({ node, part, timer, key }: TimerName, is: EventMatcher['is']): EventMatcher {
  return {
    kinds: ['timerFired'],
    is: (event) =>
      event.node === node &&
      event.part === part &&
      event.type === timer &&
      event.peerPart === key &&
      is(event),
  };
}

/**
 * True if a crash event's data names this crash point: the part and effect that the crash followed.
 */
function isCrashAfter(
  data: Json,
  crashPoint: { part: string; effect: string; n: number },
): boolean {
  const { part, effect, n } = crashPoint;
  const { after } = readCrash(data);
  return after !== undefined && canonical(after) === canonical({ part, effect, n });
}
