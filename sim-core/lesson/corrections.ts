/**
 * Corrections that changed a released run or verdict. A new correction needs an entry in
 * `corrections/`, from which a test generates the index in docs/reference/corrections.md.
 */
import type { RunSpec } from '../spec/spec.ts';
import type { Correction } from './corrections/correction.ts';
import { FIRST_RELEASE_CORRECTIONS } from './corrections/first-release.ts';
import { AGREEMENT_CORRECTIONS } from './corrections/agreement.ts';
import { CLOCKS_CORRECTIONS } from './corrections/clocks.ts';
import { KVS_CORRECTIONS } from './corrections/kvs.ts';
import { MESSAGING_CORRECTIONS } from './corrections/messaging.ts';
import { PREMISE_CORRECTIONS } from './corrections/premises.ts';
import { QUERIES_CORRECTIONS } from './corrections/queries.ts';
import { RAFT_CORRECTIONS } from './corrections/raft.ts';
import { filterCorrections } from './corrections/releases.ts';
import { REPLICATION_CORRECTIONS } from './corrections/replication.ts';
import { RING_CORRECTIONS } from './corrections/ring.ts';
import { RULE_CORRECTIONS } from './corrections/rules.ts';
import { STORE_CORRECTIONS } from './corrections/store.ts';

export type { Correction };

export const CORRECTIONS: readonly Correction[] = [
  ...FIRST_RELEASE_CORRECTIONS,
  ...AGREEMENT_CORRECTIONS,
  ...CLOCKS_CORRECTIONS,
  ...KVS_CORRECTIONS,
  ...MESSAGING_CORRECTIONS,
  ...QUERIES_CORRECTIONS,
  ...RAFT_CORRECTIONS,
  ...REPLICATION_CORRECTIONS,
  ...RING_CORRECTIONS,
  ...STORE_CORRECTIONS,
  ...PREMISE_CORRECTIONS,
  ...RULE_CORRECTIONS,
];

/** These apply to every lesson, wherever a verdict has the code. */
export const VERDICT_CORRECTIONS: readonly (Correction & { readonly code: string })[] = [
  {
    after: '0.2.0',
    lessons: [],
    code: 'ended-early',
    sentence: 'A claim is now unknown, not violated, if the run ends too soon after a fault.',
  },
  {
    after: '0.3.0',
    lessons: [],
    code: 'node-absent',
    sentence: 'A claim no longer expects progress from a node that stays paused or cut off.',
  },
];

/** Finds the corrections that can apply to a spec. Checking their `events` requires a run. */
export function findCorrections(spec: RunSpec): readonly Correction[] {
  return filterCorrections(CORRECTIONS, spec);
}
