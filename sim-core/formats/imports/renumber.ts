/** Renumbering of references to events, after the events were sorted or some were left out. */
import type { CycleEdge, EvidenceOrder } from '../../checkers/claims/evidence.ts';
import type { RecordedVerdict } from '../exchange/recording/recording.ts';
import type { DraftEvent } from './draft.ts';

/** @param positions each event's new index, or -1 if it was left out */
export function renumberVerdict(verdict: RecordedVerdict, positions: Int32Array): RecordedVerdict {
  const { witness, culprit = -1, evidence, cycle, ...others } = verdict;
  const isKept = (event: number): boolean => (positions[event] ?? -1) >= 0;
  const renumber = (event: number): number => positions[event]!;
  const orders = (evidence?.orders ?? [])
    .filter(({ stuck }) => stuck === null || isKept(stuck.begun))
    .map(({ steps, stuck, ...title }): EvidenceOrder => ({
      ...title,
      steps: steps
        .filter(({ begun }) => isKept(begun))
        .map(({ begun, words, leaves }) => ({ begun: renumber(begun), words, leaves })),
      stuck: stuck && { ...stuck, begun: renumber(stuck.begun) },
    }));
  return {
    ...others,
    witness: [...new Set(witness.filter(isKept).map(renumber))].sort((a, b) => a - b),
    ...(isKept(culprit) ? { culprit: renumber(culprit) } : {}),
    ...(evidence && orders.length > 0 ? { evidence: { ...evidence, orders } } : {}),
    ...(cycle && renumberCycle(cycle, verdict.sentence, positions)),
  };
}

/** A cycle that lacks a transaction cannot be drawn, so the verdict's sentence takes its edges. */
function renumberCycle(
  cycle: readonly CycleEdge[],
  sentence: string,
  positions: Int32Array,
): Partial<RecordedVerdict> {
  const renumber = (event: number): number => positions[event] ?? -1;
  const edges = cycle.map((edge) => ({
    ...edge,
    from: renumber(edge.from),
    to: renumber(edge.to),
  }));
  if (edges.every(({ from, to }) => from >= 0 && to >= 0)) return { cycle: edges };
  const reasons = cycle.map((edge) => edge.sentence);
  return { sentence: [sentence, ...reasons, 'The diagram lacks a part of this cycle.'].join(' ') };
}

/** @param positions each event's new index, or -1 if it was left out */
export function renumberEvent(event: DraftEvent, positions: Int32Array): DraftEvent {
  const { cause = -1, parent = -1, links = [] } = event;
  const renumber = (other: number): number => positions[other] ?? -1;
  return { ...event, cause: renumber(cause), parent: renumber(parent), links: links.map(renumber) };
}
