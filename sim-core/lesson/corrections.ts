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
import { REPLICATION_CORRECTIONS } from './corrections/replication.ts';
import { RING_CORRECTIONS } from './corrections/ring.ts';
import { STORE_CORRECTIONS } from './corrections/store.ts';

export type { Correction };

/** Features that identify a link as coming from a release, apart from its fingerprint. */
interface Release {
  /** The number of releases before this one. Links record it since 0.4.0 (`spec/stamp.ts`). */
  readonly revision: number;
  /** By lesson id: the variants and parameters that were added after this release. */
  readonly lacks: Readonly<Record<string, readonly string[]>>;
  /** True if the release had no step-by-step runs. */
  readonly lacksSteps?: true;
  /** By lesson id: the release's default seed, if it has changed since. */
  readonly seeds: Readonly<Record<string, number>>;
}

export const RELEASES: Readonly<Record<string, Release>> = {
  '0.3.0': { revision: 3, lacks: {}, seeds: {} },
  '0.2.0': {
    revision: 2,
    lacks: { 'store/split-ring': ['votes-in-memory'], 'classics/paxos': ['forgetful-acceptors'] },
    seeds: {},
  },
  '45537a2': {
    revision: 0,
    lacks: {
      'store/split-ring': ['votes-in-memory'],
      'store/lost-reply': ['breaks'],
      'store/reply-means-done': ['evicted', 'transient'],
      'kvs/out-of-band-trigger': ['request'],
      'raft/duplicate-command': ['lost'],
    },
    lacksSteps: true,
    seeds: {
      'store/reply-means-done': 9,
      'kvs/replacement-updates': 9,
      'kvs/commit-merge': 3,
      'raft/figure-8': 181,
    },
  },
};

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
  const { scenario, variant, parameters } = spec;
  return CORRECTIONS.filter(({ after, lessons, variants, above, isEdited, edit }) => {
    if (isEdited && spec.interventions.length === 0) return false;
    if (edit && !spec.interventions.some((one) => one.do === edit)) return false;
    if (!lessons.includes(scenario) || (variants && !variants.includes(variant))) return false;
    if (above && !(Number(parameters[above[0]]) > above[1])) return false;
    const lacks = RELEASES[after]?.lacks[scenario] ?? [];
    return !lacks.some((name) => name === variant || Object.hasOwn(parameters, name));
  });
}
