/** A figure's load: how much a reader must take in, counted in arrows. */
import type { DiagramOptions } from '../../../sim-core/lesson/lesson.ts';
import type { TimeView } from '../axis/view.ts';
import { getLaneValues } from '../trace-index/lane-values.ts';
import type { TraceIndex } from '../trace-index/trace-index.ts';
import { fitsBudget, type Budget } from './fold/budget.ts';
import type { Selection } from './fold/overview.ts';
import { listSpans } from './selection-demands.ts';
import { getResources } from '../trace-index/resources.ts';
import { hasCommands } from '../trace-index/logs/log-parts.ts';
import { getDrawings } from '../trace-index/drawings.ts';
import { getExecutions } from '../trace-index/executions.ts';

const WEIGHT = {
  step: 2,
  column: 0.6,
  lane: 2,
  tightLane: 5,
  call: 1,
  fault: 2,
  value: 0.5,
  role: 0.5,
  logs: 4,
  lock: 0.6,
  held: 2,
  faint: 0.5,
  repeat: 2,
  drawn: 0.8,
  partition: 1.5,
} as const;

/** Optional messages are added up to the first load. A figure above the second is crowded. */
const LOAD = { full: 46, crowded: 55 } as const;

/** More arrows in front than this are a crowd, however little else there is. */
const MAX_FRONT: Budget = { arrows: 30, crossings: 8, passes: Infinity };

/** Returns the number of arrows for which a figure's other marks leave room. It may be negative. */
export function countSpareArrows(
  traceIndex: TraceIndex,
  options: DiagramOptions | null,
  { from, until }: TimeView,
  steps: number,
): number {
  const { trace, spans, operations, outages, faults } = traceIndex;
  const isInside = (one: TimeView): boolean => from <= one.from && one.from <= until;
  const values = getLaneValues(traceIndex, options).stays.filter(({ strand }) => strand === null);
  const isInView = (event: number): boolean => from <= trace.at(event) && trace.at(event) <= until;
  const repeats = getExecutions(trace).filter(
    ({ kind, event }) => kind === 'again' && isInView(event),
  );
  const load =
    (trace.data.isStepwise ? WEIGHT.column : WEIGHT.step) * steps +
    WEIGHT.lane * trace.nodes.length +
    WEIGHT.call * operations.count(from, until) +
    WEIGHT.fault * [...outages, ...faults].filter(isInside).length +
    WEIGHT.partition * spans.partitions.filter(({ started }) => isInView(started)).length +
    WEIGHT.repeat * repeats.length +
    WEIGHT.drawn * getDrawings(trace).intervals.count(from, until) +
    WEIGHT.value * values.filter(isInside).length;
  return LOAD.full - load;
}

/** A reader follows this many changes of role on each lane without effort. */
const FREE_ROLES = 2;
/** With more lanes, the boxes of their roles leave little room for labels. */
const ROOMY_LANES = 7;

export function measureLoad(traceIndex: TraceIndex, selection: Selection, spare: number): number {
  const { states, trace } = traceIndex;
  const { near, faint, window } = selection;
  const roles = states.filter(({ term, strand, from }) => {
    return term !== null && strand === null && window.from < from && from <= window.until;
  });
  const ofRoles = WEIGHT.role * Math.max(0, roles.length - FREE_ROLES * trace.nodes.length);
  const ofLanes =
    roles.length > 0 ? WEIGHT.tightLane * Math.max(0, trace.nodes.length - ROOMY_LANES) : 0;
  const locks = getResources(traceIndex).holdingIntervals.count(window.from, window.until);
  const ofLogs = hasCommands(trace) ? WEIGHT.logs : 0;
  const held = listSpans(traceIndex, near).filter(({ delays }) => delays.length > 0);
  const ofArrows = near.size + WEIGHT.held * held.length + WEIGHT.faint * faint.size;
  return LOAD.full - spare + ofArrows + ofRoles + ofLanes + WEIGHT.lock * locks + ofLogs;
}

export function isOverloaded(traceIndex: TraceIndex, { near }: Selection, load: number): boolean {
  return load > LOAD.crowded || !fitsBudget(traceIndex, listSpans(traceIndex, near), MAX_FRONT);
}
