/**
 * Resource holders and waiters, shown on the lane of the part that reports them, such as a lock
 * that reports its threads. A node's facts about itself are omitted because its lane shows them.
 */
import { stated, type Stated } from '../../sim-core/checkers/stated.ts';
import type { TraceEvent } from '../../sim-core/trace/event.ts';
import type { Trace } from '../../sim-core/trace/trace.ts';
import { once } from '../page/once.ts';
import { intervalsOf, type Intervals } from '../axis/intervals.ts';
import type { Survey } from './survey.ts';

/** An interval with a constant set of holders. All times in this file are in microseconds. */
export interface Holding {
  /** Index of the fact that started the interval. */
  readonly event: number;
  readonly from: number;
  readonly until: number;
  /** In order of acquisition. */
  readonly holders: readonly string[];
  readonly isShared: boolean;
}

export interface Queueing {
  readonly event: number;
  readonly from: number;
  readonly until: number;
  readonly by: string;
  /** The lowest slot that was free when the waiter arrived, from 0. */
  readonly slot: number;
}

export interface Resources {
  readonly holdings: readonly Holding[];
  readonly holdingIntervals: Intervals;
  readonly queueings: readonly Queueing[];
  readonly queueingIntervals: Intervals;
}

const known = new WeakMap<Survey, Resources>();

export function resourcesOf(survey: Survey): Resources {
  return once(known, survey, () => {
    const { holdings, queueings } = resourcesIn(survey.trace);
    const [holdingIntervals, queueingIntervals] = [over(holdings), over(queueings)];
    return { holdings, queueings, holdingIntervals, queueingIntervals };
  });
}

function resourcesIn(trace: Trace): Pick<Resources, 'holdings' | 'queueings'> {
  const resources = new Map<string, Resource>();
  for (let event = 0; event < trace.length; event++) {
    if (trace.kind(event) !== 'fact' || !SAID.has(trace.type(event))) continue;
    const told = trace.event(event);
    const share = shareIn(told);
    // A fact without `by` is about the node itself.
    if (!share?.by) continue;
    const id = `${told.node}/${told.part} ${share.resource}`;
    const resource = resources.get(id) ?? new Resource();
    resources.set(id, resource);
    resource.see(told, { ...share, by: share.by });
  }
  const all = [...resources.values()];
  for (const resource of all) resource.end(trace.ends);
  return {
    holdings: all.flatMap(({ holdings }) => holdings),
    queueings: all.flatMap(({ queueings }) => queueings),
  };
}

const SAID: ReadonlySet<string> = new Set(['wants', 'holds', 'releases']);

type Share = Stated<'releases'>;

function shareIn(event: TraceEvent): Share | null {
  return stated(event, 'wants') ?? stated(event, 'holds') ?? stated(event, 'releases');
}

class Resource {
  readonly holdings: Holding[] = [];
  readonly queueings: Queueing[] = [];
  private readonly holders = new Map<string, Share['mode']>();
  private readonly waiting = new Map<string, Omit<Queueing, 'until'>>();
  private open: Omit<Holding, 'until'> | null = null;

  see({ type, index, at }: TraceEvent, share: Share & { readonly by: string }): void {
    const { by, mode } = share;
    if (type === 'wants') this.wait(by, index, at);
    else if (type === 'holds') {
      this.leave(by, at);
      this.holders.set(by, mode);
      this.change(index, at);
    } else if (share.again || !this.holders.has(by)) this.leave(by, at);
    else {
      this.holders.delete(by);
      this.change(index, at);
    }
  }

  end(ends: number): void {
    for (const by of [...this.waiting.keys()]) this.leave(by, ends);
    this.close(ends);
  }

  private wait(by: string, event: number, from: number): void {
    if (this.waiting.has(by)) return;
    const taken = new Set([...this.waiting.values()].map(({ slot }) => slot));
    let slot = 0;
    while (taken.has(slot)) slot++;
    this.waiting.set(by, { event, from, by, slot });
  }

  private leave(by: string, until: number): void {
    const waited = this.waiting.get(by);
    if (waited && until > waited.from) this.queueings.push({ ...waited, until });
    this.waiting.delete(by);
  }

  private change(event: number, from: number): void {
    this.close(from);
    const holders = [...this.holders.keys()];
    const isShared = [...this.holders.values()].every((mode) => mode === 'shared');
    this.open = holders.length === 0 ? null : { event, from, holders, isShared };
  }

  private close(until: number): void {
    if (this.open && until > this.open.from) this.holdings.push({ ...this.open, until });
    this.open = null;
  }
}

interface Timed {
  readonly from: number;
  readonly until: number;
}

export function over(things: readonly Timed[]): Intervals {
  const starts = Float64Array.from(things, ({ from }) => from);
  return intervalsOf(
    starts,
    Float64Array.from(things, ({ until }) => until),
  );
}
