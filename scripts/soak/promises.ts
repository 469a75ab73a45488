/** Claims that must hold in a run, whatever happened in it. */
import type { Verdict } from '../../sim-core/checkers/claim.ts';
import type { ScriptedFault } from '../../sim-core/kernel/script.ts';
import type { Lesson, Variant } from '../../sim-core/run/lesson.ts';
import type { Intervention, RunSpec } from '../../sim-core/run/spec.ts';

/**
 * Claims that no fault may break, because their source says so of every network and every crash:
 * Raft's five (Ongaro and Ousterhout, Figure 3; "never returning an incorrect result under all
 * non-Byzantine conditions", section 2). A variant that expects them to hold promises them under
 * all that `randomSpec` can think of, but for a restart with an empty disk: a server's term, vote
 * and log are on stable storage (Figure 2), and one that lost them may vote twice in a term.
 */
const WHATEVER_HAPPENS: readonly string[] = [
  'election-safety',
  'leader-append-only',
  'log-matching',
  'leader-completeness',
  'state-machine-safety',
  'raft-is-linearizable',
];

/** A variant's claims that no fault may break. */
export function promisedWhateverHappens({ id }: Lesson, variant: Variant): readonly string[] {
  const notPromised = NOT_PROMISED[`${id} ${variant.id}`] ?? [];
  return WHATEVER_HAPPENS.filter((claim) => {
    return variant.expect[claim]?.is === 'holds' && !notPromised.includes(claim);
  });
}

/** Where a committed change of members can be lost, two servers can lead in one term. */
const NOT_PROMISED: Readonly<Record<string, readonly string[]>> = {
  'raft/membership as-published': ['election-safety', 'log-matching'],
};

/**
 * Those of the run's verdicts that break a promise of its variant.
 * @param script the variant's own faults
 */
export function brokenPromises(
  lesson: Lesson,
  spec: RunSpec,
  script: readonly ScriptedFault[],
  verdicts: readonly Verdict[],
): readonly Verdict[] {
  const variant = lesson.variants.find(({ id }) => id === spec.variant);
  if (variant === undefined) return [];
  const keepsDisks = !emptiesDisks([...script, ...spec.interventions]);
  const promised = keepsDisks ? promisedWhateverHappens(lesson, variant) : [];
  const counts = (claim: string) =>
    isUsual(spec) ? variant.expect[claim]?.is === 'holds' : promised.includes(claim);
  return verdicts.filter(({ claim, outcome }) => outcome === 'violated' && counts(claim));
}

/**
 * Whether all expectations count for this run. What a lesson says of a claim it says of its own
 * faults and usual parameters: with a further reply lost, or more servers dead, a client may well
 * wait for ever, and that breaks no promise.
 */
function isUsual({ interventions, parameters }: RunSpec): boolean {
  return interventions.length === 0 && Object.keys(parameters).length === 0;
}

export function emptiesDisks(faults: readonly (ScriptedFault | Intervention)[]): boolean {
  return faults.some(emptiesDisk);
}

function emptiesDisk(one: ScriptedFault | Intervention): boolean {
  return 'fault' in one && one.fault.type === 'restart' && one.fault.disk === 'empty';
}
