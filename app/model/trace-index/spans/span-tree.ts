/**
 * Span nesting. A span and its descendants in the same service form a block, which is as wide as
 * their time range and as high as their levels. Each block takes the first free levels below its
 * parent, so a child stays near its parent and no bar covers another.
 */
import { getContent } from '../../../../sim-core/trace/annotations.ts';
import { selectIntervals, type Intervals } from '../../axis/intervals.ts';
import { memoize } from '../../../ui/page/memoize.ts';
import type { TraceIndex } from '../trace-index.ts';

/** A span is identified by its index among the operations. */
export interface SpanTree {
  /** For each `begin` event, its span. -1 for other events. */
  readonly byEvent: Int32Array;
  /** For each span, its parent in the same lane, or -1. */
  readonly parents: Int32Array;
  /** The `note` events of each span that has some. */
  readonly notes: ReadonlyMap<number, readonly number[]>;
  readonly lanes: readonly SpanLane[];
}

export interface SpanLane {
  readonly all: Intervals;
  readonly failed: Intervals;
  /** The number of levels that the lane asks for. */
  readonly room: number;
  /** Returns each span's level if nothing is folded. A large file needs it only when zoomed. */
  getLevels(): ReadonlyMap<number, number>;
}

/** Spans at this level or deeper are not positioned. The limit keeps the cost linear. */
export const MAX_LEVELS = 128;

/** The levels that all lanes share. A large file gets few, because it starts as an overview. */
const SHARED_LEVELS = { small: 40, large: 20 } as const;
const MAX_SMALL_SPANS = 400;
const MIN_ROOM = 3;

const cache = new WeakMap<TraceIndex, SpanTree>();

/** Returns null unless the trace consists of spans. */
export function getSpanTree(traceIndex: TraceIndex): SpanTree | null {
  if (getContent(traceIndex.trace.data) !== 'spans') return null;
  return memoize(cache, traceIndex, () => buildSpanTree(traceIndex));
}

export function hasFailed({ spans }: TraceIndex, span: number): boolean {
  const operation = spans.operations[span];
  return operation?.outcome === 'fail' || Boolean(operation?.error);
}

interface Block {
  readonly span: number;
  readonly children: Block[];
  from: number;
  until: number;
  height: number;
  /** Relative to the parent's level at first, and then absolute. */
  level: number;
}

/**
 * Assigns a level to each of one lane's spans.
 * @param spans in order of their start. A span whose parent is not among them is outermost.
 */
export function nestSpans(
  spans: readonly number[],
  getParent: (span: number) => number,
  { starts, ends }: Intervals,
): Map<number, number> {
  const blocks = new Map<number, Block>();
  for (const span of spans) {
    const from = starts[span]!;
    const until = Math.max(ends[span]!, from + 1);
    blocks.set(span, { span, children: [], from, until, height: 1, level: 0 });
  }
  const lane: Block = { span: -1, children: [], from: 0, until: 0, height: 1, level: -1 };
  for (const [span, block] of blocks) (blocks.get(getParent(span)) ?? lane).children.push(block);
  const order = [lane];
  // The loop also visits the blocks that it appends.
  for (const { children } of order) for (const child of children) order.push(child);
  for (const block of order.toReversed()) packChildren(block);
  const levels = new Map<number, number>();
  for (const { children, level } of order) {
    for (const child of children) levels.set(child.span, (child.level += level));
  }
  return levels;
}

function packChildren(block: Block): void {
  if (block.children.length === 0) return;
  const freeFrom: number[] = [];
  for (const child of block.children) {
    let top = 0;
    for (let level = 0; level < Math.min(top + child.height, freeFrom.length); level++) {
      if (freeFrom[level]! > child.from) top = level + 1;
    }
    const bottom = Math.min(top + child.height, MAX_LEVELS);
    for (let level = top; level < bottom; level++) freeFrom[level] = child.until;
    child.level = top + 1;
    block.from = Math.min(block.from, child.from);
    block.until = Math.max(block.until, child.until);
    block.height = Math.max(block.height, bottom + 1);
  }
}

function buildSpanTree(traceIndex: TraceIndex): SpanTree {
  const { trace, spans, operations } = traceIndex;
  const parentEvents = trace.data.annotations?.parent ?? [];
  const byEvent = new Int32Array(trace.length).fill(-1);
  const members = trace.nodes.map((): number[] => []);
  spans.operations.forEach(({ begun, lane }, span) => {
    byEvent[begun] = span;
    members[lane]?.push(span);
  });
  const getOwner = (event: number): number => byEvent[parentEvents[event] ?? -1] ?? -1;
  const parents = Int32Array.from(spans.operations, ({ begun, lane }) => {
    return spans.operations[getOwner(begun)]?.lane === lane ? getOwner(begun) : -1;
  });
  const notes = new Map<number, number[]>();
  for (let event = 0; event < trace.length; event++) {
    if (trace.kind(event) !== 'note') continue;
    if (!notes.get(getOwner(event))?.push(event)) notes.set(getOwner(event), [event]);
  }
  const known = new WeakMap<number[], ReadonlyMap<number, number>>();
  const getLevels = (own: number[]) =>
    memoize(known, own, () => nestSpans(own, (span) => parents[span]!, operations));
  const isLarge = parents.length > MAX_SMALL_SPANS;
  const depths = members.map((own) => {
    if (isLarge) return Math.max(1, own.length);
    return Math.max(0, ...getLevels(own).values()) + 1;
  });
  const limit = limitRoom(depths, SHARED_LEVELS[isLarge ? 'large' : 'small']);
  const lanes = members.map((own, lane) => ({
    all: selectIntervals(operations, own),
    failed: selectIntervals(
      operations,
      own.filter((span) => hasFailed(traceIndex, span)),
    ),
    room: Math.min(depths[lane]!, limit),
    getLevels: () => getLevels(own),
  }));
  return { byEvent, parents, notes, lanes };
}

/** Returns the largest number of levels per lane at which all lanes fit the shared levels. */
function limitRoom(depths: readonly number[], shared: number): number {
  const sum = (limit: number): number => depths.reduce((a, b) => a + Math.min(b, limit), 0);
  let limit = shared;
  while (limit > MIN_ROOM && sum(limit) > shared) limit--;
  return limit;
}
