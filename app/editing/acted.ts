/** Effect lookup. Finds the first event of a run that shows an intervention's effect. */
import { canonical, type Json } from '../../sim-core/base/json.ts';
import { unreachable } from '../../sim-core/base/assert.ts';
import type { Fault, MessageName, TimerName } from '../../sim-core/run/spec.ts';
import type { EventKind, TraceEvent } from '../../sim-core/trace/event.ts';
import type { Trace } from '../../sim-core/trace/trace.ts';
import type { Intervention } from '../session/history.ts';

/** Returns null if the intervention matched nothing, or is an intent that only changed an order. */
export function actedAt(trace: Trace, one: Intervention): number | null {
  const shows = shownBy(one);
  for (let index = 0; index < trace.length; index++) {
    if (shows.kinds.includes(trace.kind(index)) && shows.is(trace.event(index))) return index;
  }
  return null;
}

interface Shown {
  readonly kinds: readonly EventKind[];
  is(event: TraceEvent): boolean;
}

function shownBy(one: Intervention): Shown {
  switch (one.do) {
    case 'drop':
      return onMessage(one, ['lose', 'linkDown'], ({ why }) => why === 'you' || why === 'reset');
    case 'delay':
    case 'last':
      return onMessage(one, ['delay', 'deliver', 'lose']);
    case 'duplicate':
      return onMessage({ ...one, copy: -1 }, ['duplicate']);
    case 'deliver':
      return onMessage(one, ['deliver', 'lose'], ({ at }) => at === one.at);
    case 'loseReplies':
      return {
        kinds: ['lose'],
        is: ({ at, why, node }) =>
          why === 'you' && one.from <= at && at < one.until && (one.to ?? node) === node,
      };
    case 'hurry':
      return onTimer(one, ({ at }) => at === one.at);
    case 'collide':
      return onTimer(one.timers[0], () => true);
    case 'fault':
      return { kinds: [EVENT_OF[one.fault.type]], is: ofFault(one.fault, one.at) };
    case 'when':
      return { kinds: [EVENT_OF[one.fault.type]], is: ({ cause }) => cause >= 0 };
    case 'crashAfter':
      return { kinds: ['crash'], is: ({ data }) => hasAfter(data, one.crashAfter) };
    case 'swarm':
      return { kinds: [...new Set(Object.values(EVENT_OF))], is: ({ cause }) => cause < 0 };
    case 'steps':
      return { kinds: [], is: () => false };
    default:
      return unreachable(one);
  }
}

/** The event kind that records each fault. */
const EVENT_OF: Readonly<Record<Fault['type'], EventKind>> = {
  partition: 'partition',
  heal: 'heal',
  clog: 'clog',
  unclog: 'unclog',
  swizzle: 'clog',
  reset: 'linkDown',
  weather: 'weather',
  crash: 'crash',
  restart: 'restart',
  pause: 'pause',
  resume: 'resume',
  clockStep: 'clock',
  clockDrift: 'clock',
  slowSync: 'slowSync',
  liveness: 'liveness',
};

function ofFault(fault: Fault, at: number): Shown['is'] {
  // The first clog of a swizzle starts slightly after the fault.
  if (fault.type === 'swizzle') return (event) => event.at >= at;
  const node = 'node' in fault ? fault.node : null;
  return (event) => event.at === at && (node === null || event.node === node);
}

function onMessage(
  { from, to, type, n, copy }: MessageName,
  kinds: readonly EventKind[],
  is: Shown['is'] = () => true,
): Shown {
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

function onTimer({ node, part, timer, key }: TimerName, is: Shown['is']): Shown {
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

/** A crash event records the part and effect that it followed, under the same field names. */
function hasAfter(data: Json, place: { part: string; effect: string; n: number }): boolean {
  const { part, effect, n } = place;
  const after = (data as { readonly after?: Json } | null)?.after;
  return after !== undefined && canonical(after) === canonical({ part, effect, n });
}
