/** Earlier releases, and the test of whether a correction can apply to one of their links. */
import type { RunSpec } from '../../spec/spec.ts';
import type { Correction } from './correction.ts';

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

export function filterCorrections<T extends Correction>(
  corrections: readonly T[],
  spec: RunSpec,
): readonly T[] {
  const { scenario, variant, parameters } = spec;
  return corrections.filter(({ after, lessons, variants, above, isEdited, edit }) => {
    if (isEdited && spec.interventions.length === 0) return false;
    if (edit && !spec.interventions.some((one) => one.do === edit)) return false;
    if (!lessons.includes(scenario) || (variants && !variants.includes(variant))) return false;
    if (above && !(Number(parameters[above[0]]) > above[1])) return false;
    const lacks = RELEASES[after]?.lacks[scenario] ?? [];
    return !lacks.some((name) => name === variant || Object.hasOwn(parameters, name));
  });
}
