/** The room that a selection needs on the Elastic axis. A folded message needs none. */
import type { MessageSpan } from '../../../sim-core/trace/spans.ts';
import type { Demand } from '../axis/solve-elastic.ts';
import type { TimeView } from '../axis/view.ts';
import type { TraceIndex } from '../trace-index/trace-index.ts';
import { timeArrows } from './arrows.ts';
import { demandForArrows } from './demands.ts';
import { getExchanges } from './fold/exchanges.ts';
import type { Selection } from './fold/overview.ts';
import { listFoldedWaits } from './fold/waits.ts';

const WIDTH = { faint: 14, wait: 56 } as const;

export function demandForSelection(
  traceIndex: TraceIndex,
  { key, near, faint }: Selection,
  story: TimeView,
  getTime: (event: number) => number,
): Demand[] {
  const { trace } = traceIndex;
  const listArrows = (sends: ReadonlySet<number>) =>
    timeArrows(traceIndex, listSpans(traceIndex, sends), getTime);
  const drawn = new Set([...near, ...faint]);
  const messages = [...drawn].flatMap((sent) => getExchanges(traceIndex).find(sent) ?? []);
  const waits = listFoldedWaits(trace, messages, ({ span }) => !drawn.has(span.sent));
  return [
    ...demandForArrows(trace, listArrows(near), key, story),
    ...listArrows(faint).map(({ from, until }): Demand => {
      return { from, until, width: WIDTH.faint, rank: 'message' };
    }),
    ...waits.map(({ from, until }): Demand => {
      return { from: getTime(from), until: getTime(until), width: WIDTH.wait, rank: 'message' };
    }),
  ];
}

/** Returns the messages of these send events, with their duplicates. */
export function listSpans(traceIndex: TraceIndex, sends: ReadonlySet<number>): MessageSpan[] {
  const { find } = getExchanges(traceIndex);
  return [...sends].flatMap((sent) => {
    const spans = find(sent)?.broadcast.map(({ span }) => span) ?? [];
    return spans.filter((span) => span.sent === sent);
  });
}
