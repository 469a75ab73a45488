/** News: what each handling changes that a reader can see, or that a checker is told. */
import type { DiagramOptions } from '../../../../sim-core/lesson/lesson.ts';
import { memoize } from '../../../ui/page/memoize.ts';
import { getLaneValues } from '../../trace-index/lane-values.ts';
import type { TraceIndex } from '../../trace-index/trace-index.ts';
import { getExchanges } from './exchanges.ts';
import { EVENT_KINDS } from '../../../../sim-core/trace/event.ts';
import type { Trace } from '../../../../sim-core/trace/trace.ts';
import { getDrawings } from '../../trace-index/drawings.ts';
import { getResources } from '../../trace-index/resources.ts';

/**
 * Bit flags. A `call` begins, and a `result` ends it. A lock's holder counts as a `value`. A `role`
 * means that the node becomes a candidate or a leader, or reports a quorum.
 */
export const NEWS = {
  call: 1,
  result: 2,
  value: 4,
  role: 8,
  state: 16,
  other: 32,
  any: 63,
} as const;

/** An echo is a fact that another node has recorded before. It is news only if it is stored. */
const ECHO = 64;
const STORED = 128;

/** Returns the flags of each handling, by its first event. */
export function findNews(traceIndex: TraceIndex, options: DiagramOptions | null): Uint8Array {
  const { trace } = traceIndex;
  const { type, types, detail } = trace.data;
  const { handlings, find } = getExchanges(traceIndex);
  const news = new Uint8Array(trace.length);
  const add = (event: number, flag: number): void => {
    const start = handlings[event] ?? 0;
    news[start]! |= flag;
    if (news[start]! & ECHO && news[start]! & STORED) news[start]! |= NEWS.other;
  };
  const changes = [
    ...getLaneValues(traceIndex, options).stays.flatMap(({ step, endStep }) => [step, endStep]),
    ...getResources(traceIndex).holdings.flatMap(({ event, endEvent }) => [event, endEvent]),
  ];
  for (const event of changes) if (event >= 0) add(event, NEWS.value);
  noteStates(traceIndex, add);
  for (const { drawn, event } of getDrawings(trace).items) {
    if (drawn.shape === 'quorum') add(event, NEWS.role);
  }
  if (lacksFacts(trace)) notePossibleNews(trace, (event) => add(event, NEWS.other));
  const firstLanes = new Map<number, number>();
  const isEcho = (fact: number): boolean => {
    const lane = trace.lane(fact);
    const first = memoize(firstLanes, detail[fact]! * types.length + type[fact]!, () => lane);
    const input = find(handlings[fact]!);
    return first !== lane && !(input && news[handlings[input.span.sent]!]! & NEWS.any);
  };
  for (let event = 0; event < trace.length; event++) {
    const kind = trace.kind(event);
    if (kind === 'begin' || kind === 'command') add(event, NEWS.call);
    else if (kind === 'end') add(event, NEWS.result);
    else if (kind === 'note') add(event, NEWS.other);
    else if (kind === 'persist') add(event, STORED);
    else if (kind === 'fact') add(event, isEcho(event) ? ECHO : NEWS.other);
  }
  return news;
}

const factless = new WeakMap<Trace, boolean>();

/** True for a recording that does not say what its messages achieve. */
export function lacksFacts(trace: Trace): boolean {
  const { guide, kind } = trace.data;
  return !guide && memoize(factless, trace, () => !kind.includes(EVENT_KINDS.indexOf('fact')));
}

/** Without facts, any change may be news. So may a delivery whose handling is not recorded. */
function notePossibleNews(trace: Trace, add: (event: number) => void): void {
  const isHandled = new Uint8Array(trace.length);
  for (const step of trace.data.states.step) add(step);
  for (let event = trace.length - 1; event >= 0; event--) {
    const kind = trace.kind(event);
    if (kind === 'step' || kind === 'take') isHandled[trace.cause(event)] = 1;
    else if (kind === 'persist' || kind === 'open' || kind === 'close') add(event);
    else if (kind === 'deliver' && isHandled[event] === 0) add(event);
  }
}

function noteStates({ trace, states }: TraceIndex, add: (step: number, flag: number) => void) {
  const shown = new Map<number, string>();
  const bands = states.filter(({ strand }) => strand === null).sort((a, b) => a.step - b.step);
  for (const { lane, step, states: names, term, stance } of bands) {
    // A client's state changes with every retry.
    if (trace.nodes[lane]?.group === 'clients') continue;
    const text = [names, term, stance].join();
    if (shown.get(lane) === text && term !== null) continue;
    shown.set(lane, text);
    add(step, stance === 'stands' || stance === 'leads' ? NEWS.role : NEWS.state);
  }
}
