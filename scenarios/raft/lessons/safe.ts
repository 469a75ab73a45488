/** Expectations and sources shared by the Raft lessons. */
import { SAFETY } from '../protocol/claims/claim-words.ts';
import type { Expectation, Source } from '../../../sim-core/lesson/lesson.ts';
import { holds } from '../../shared/vocabulary.ts';

/** Expects the five safety properties of Figure 3 to hold in every run. */
export const safe: Readonly<Record<string, Expectation>> = Object.fromEntries(
  SAFETY.map(({ name }) => [name, holds]),
);

export function raftPaper(where: string): Source {
  return { document: 'Ongaro and Ousterhout, Raft (extended version, 2014)', where };
}

export function raftThesis(where: string): Source {
  return { document: 'Ongaro, Consensus: Bridging Theory and Practice (2014)', where };
}
