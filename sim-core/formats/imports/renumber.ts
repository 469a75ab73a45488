/** Renumbering of references to events, after the events were sorted or some were left out. */
import type { EvidenceOrder } from '../../checkers/evidence.ts';
import type { RecordedVerdict } from '../exchange/recording/recording.ts';
import type { DraftEvent } from './draft.ts';

/** @param positions each event's new index, or -1 if it was left out */
export function renumberVerdict(verdict: RecordedVerdict, positions: Int32Array): RecordedVerdict {
  const { witness, culprit = -1, evidence, ...others } = verdict;
  const isKept = (event: number): boolean => (positions[event] ?? -1) >= 0;
  const renumber = (event: number): number => positions[event]!;
  const orders = (evidence?.orders ?? [])
    .filter(({ stuck }) => stuck === null || isKept(stuck.begun))
    .map(({ steps, stuck }): EvidenceOrder => ({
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
  };
}

/** @param positions each event's new index, or -1 if it was left out */
export function renumberEvent(event: DraftEvent, positions: Int32Array): DraftEvent {
  const { cause = -1, parent = -1, links = [] } = event;
  const renumber = (other: number): number => positions[other] ?? -1;
  return { ...event, cause: renumber(cause), parent: renumber(parent), links: links.map(renumber) };
}
