/** The event at which a story and a diagram mark a verdict. */
import type { Judgement } from '../../checkers/claims/claim.ts';
import type { Trace } from '../../trace/trace.ts';

interface MarkedVerdict extends Pick<Judgement, 'witness' | 'evidence'> {
  /** The `begin` event of the operation at fault. */
  readonly culprit?: number | undefined;
  /** The event of the story's step that states the verdict, or -1. */
  readonly toldAt?: number;
}

/** Returns the verdict's step, the end of the operation at fault, the witness's end, or -1. */
export function findMarkedEvent(trace: Trace, verdict: MarkedVerdict): number {
  const { witness, evidence, culprit, toldAt = -1 } = verdict;
  if (toldAt >= 0) return toldAt;
  const stuck = new Set(evidence?.orders.map((order) => order.stuck?.begun));
  const begun = culprit ?? (stuck.size === 1 ? [...stuck][0] : undefined);
  const last = witness.reduce((a, b) => Math.max(a, b), -1);
  if (begun === undefined) return last;
  const { place, n } = trace.data;
  const isOwnEnd = (one: number): boolean =>
    trace.kind(one) === 'end' &&
    (trace.cause(one) === begun || (place[one] === place[begun] && n[one] === n[begun]));
  return witness.find(isOwnEnd) ?? culprit ?? last;
}
