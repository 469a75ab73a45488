/**
 * Resource holders and waiters. They are shown on the lane of the part that reports them: a lock,
 * for example, reports which threads hold it and which wait. A node's facts about itself are
 * omitted, because its lane already shows them.
 */
import { readFact, type FactFields } from '../../../sim-core/checkers/claims/stated.ts';
import type { TraceEvent } from '../../../sim-core/trace/event.ts';
import type { Trace } from '../../../sim-core/trace/trace.ts';
import { memoize } from '../../ui/page/memoize.ts';
import { indexIntervals, type Intervals } from '../axis/intervals.ts';
import type { TraceIndex } from './trace-index.ts';

/** An interval with a constant set of holders. All times in this file are in microseconds. */
export interface HoldInterval {
  /** Index of the fact that started the interval. */
  readonly event: number;
  /** Index of the fact that ended it, or -1. */
  readonly endEvent: number;
  readonly from: number;
  readonly until: number;
  /** In order of acquisition. */
  readonly holders: readonly string[];
  readonly isShared: boolean;
}

export interface WaitInterval {
  readonly event: number;
  readonly endEvent: number;
  readonly from: number;
  readonly until: number;
  readonly by: string;
  /** The lowest slot that was free when the waiter arrived, from 0. */
  readonly slot: number;
}

export interface Resources {
  readonly holdings: readonly HoldInterval[];
  readonly holdingIntervals: Intervals;
  readonly queueings: readonly WaitInterval[];
  readonly queueingIntervals: Intervals;
}

const cache = new WeakMap<TraceIndex, Resources>();

export function getResources(traceIndex: TraceIndex): Resources {
  return memoize(cache, traceIndex, () => {
    const { holdings, queueings } = computeResources(traceIndex.trace);
    const holdingIntervals = indexByTime(holdings);
    const queueingIntervals = indexByTime(queueings);
    return { holdings, queueings, holdingIntervals, queueingIntervals };
  });
}

function computeResources(trace: Trace): Pick<Resources, 'holdings' | 'queueings'> {
  const resources = new Map<string, Resource>();
  for (let event = 0; event < trace.length; event++) {
    if (trace.kind(event) === 'crash')
      for (const [id, one] of resources) one.crash(id, trace.event(event));
    if (trace.kind(event) !== 'fact' || !RESOURCE_FACTS.has(trace.type(event))) continue;
    const fact = trace.event(event);
    const use = parseResourceFact(fact);
    // A fact without `by` is about the node itself.
    if (!use?.by) continue;
    const id = `${fact.node}/${fact.part} ${use.resource}`;
    const resource = resources.get(id) ?? new Resource();
    resources.set(id, resource);
    resource.see(fact, { ...use, by: use.by });
  }
  const resourceList = [...resources.values()];
  for (const resource of resourceList) resource.end(trace.ends);
  return {
    holdings: resourceList.flatMap(({ holdings }) => holdings),
    queueings: resourceList.flatMap(({ queueings }) => queueings),
  };
}

const RESOURCE_FACTS: ReadonlySet<string> = new Set(['wants', 'holds', 'releases']);

type ResourceFact = FactFields<'releases'>;

function parseResourceFact(event: TraceEvent): ResourceFact | null {
  return readFact(event, 'wants') ?? readFact(event, 'holds') ?? readFact(event, 'releases');
}

class Resource {
  readonly holdings: HoldInterval[] = [];
  readonly queueings: WaitInterval[] = [];
  private readonly holders = new Map<string, ResourceFact['mode']>();
  private readonly waiting = new Map<string, Omit<WaitInterval, 'until' | 'endEvent'>>();
  private open: Omit<HoldInterval, 'until' | 'endEvent'> | null = null;

  see({ type, index, at }: TraceEvent, use: ResourceFact & { readonly by: string }): void {
    const { by, mode } = use;
    if (type === 'wants') this.wait(by, index, at);
    else if (type === 'holds') {
      this.leave(by, index, at);
      this.holders.set(by, mode);
      this.change(index, at);
    } else if (use.again || !this.holders.has(by)) this.leave(by, index, at);
    else {
      this.holders.delete(by);
      this.change(index, at);
    }
  }

  /** A crash ends a node's own critical section. A lock server may still count it as the holder. */
  crash(id: string, { node, index, at }: TraceEvent): void {
    if (id.startsWith(`${node}/`) && this.holders.delete(node)) this.change(index, at);
  }

  end(ends: number): void {
    for (const by of [...this.waiting.keys()]) this.leave(by, -1, ends);
    this.close(-1, ends);
  }

  private wait(by: string, event: number, from: number): void {
    if (this.waiting.has(by)) return;
    const taken = new Set([...this.waiting.values()].map(({ slot }) => slot));
    let slot = 0;
    while (taken.has(slot)) slot++;
    this.waiting.set(by, { event, from, by, slot });
  }

  private leave(by: string, endEvent: number, until: number): void {
    const waited = this.waiting.get(by);
    if (waited && until > waited.from) this.queueings.push({ ...waited, endEvent, until });
    this.waiting.delete(by);
  }

  private change(event: number, from: number): void {
    this.close(event, from);
    const holders = [...this.holders.keys()];
    const isShared = [...this.holders.values()].every((mode) => mode === 'shared');
    this.open = holders.length === 0 ? null : { event, from, holders, isShared };
  }

  private close(endEvent: number, until: number): void {
    if (this.open && until > this.open.from) this.holdings.push({ ...this.open, endEvent, until });
    this.open = null;
  }
}

interface TimeRange {
  readonly from: number;
  readonly until: number;
}

export function indexByTime(ranges: readonly TimeRange[]): Intervals {
  const starts = Float64Array.from(ranges, ({ from }) => from);
  return indexIntervals(
    starts,
    Float64Array.from(ranges, ({ until }) => until),
  );
}
