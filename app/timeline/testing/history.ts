/**
 * Test histories that contain only operations, for tests of how orders are drawn.
 *
 *     A  ─[ write 1 ]──────────[ read 1 ]──
 *     B  ───────[ write 2 ]───────────────
 *     C  ───[ write 3   unknown ┊──────────
 */
import type { EvidenceOrder } from '../../../sim-core/checkers/claims/evidence.ts';
import { buildTrace, buildIndex, type EventSpec } from './build-trace.ts';
import type { TraceIndex } from '../../model/trace-index/trace-index.ts';

/** A call with its start and end in milliseconds. `info` marks an unknown outcome. */
export type CallSpec = readonly [
  node: string,
  call: string,
  from: number,
  until: number,
  info?: 'info',
];

export function history(nodes: readonly string[], calls: readonly CallSpec[]): TraceIndex {
  const counts = new Map<string, number>();
  const events = calls.flatMap(([node, call, from, until, why = 'ok']): EventSpec[] => {
    const n = counts.get(node) ?? 0;
    counts.set(node, n + 1);
    const [type = '', value = ''] = call.split(' ');
    const data = { key: 'x', args: { value }, process: 0 };
    return [
      { ms: from, kind: 'begin', node, type, n, data },
      { ms: until, kind: 'end', node, type, n, why, data: {} },
    ];
  });
  // Sort by time, with ends before beginnings at the same instant.
  const first = (kind: string): number => (kind === 'end' ? 0 : 1);
  events.sort((a, b) => a.ms - b.ms || first(a.kind) - first(b.kind));
  return buildIndex(buildTrace(nodes, events));
}

/** Builds an order from indices into the history, optionally with a step that cannot come next. */
export function buildOrder(
  { spans }: TraceIndex,
  steps: readonly number[],
  stuck: number | null = null,
): EvidenceOrder {
  const begun = (index: number): number => spans.operations[index]?.begun ?? -1;
  const words = (index: number): string => `${spans.operations[index]?.node}'s`;
  return {
    steps: steps.map((index) => ({ begun: begun(index), words: words(index), leaves: '1' })),
    stuck:
      stuck === null ? null : { begun: begun(stuck), words: words(stuck), because: 'x holds 2' },
  };
}
