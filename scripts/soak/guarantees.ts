/** Guarantees: the claims that must hold in a random run. */
import type { Verdict } from '../../sim-core/checkers/claims/claim.ts';
import type { ScriptedFault } from '../../sim-core/kernel/schedule/script.ts';
import type { Lesson, Variant } from '../../sim-core/lesson/lesson.ts';
import type { Intervention, RunSpec } from '../../sim-core/spec/spec.ts';

/**
 * Claims that must hold under any network fault or crash: Raft's five safety properties (Ongaro and
 * Ousterhout, Figure 3; "never returning an incorrect result under all non-Byzantine conditions",
 * section 2). A variant that expects them to hold guarantees them under every fault that
 * `randomSpec` generates, except a restart with an empty disk. A server's term, vote and log are on
 * stable storage (Figure 2), and a server that loses them may vote twice in a term.
 */
const UNCONDITIONAL_CLAIMS: readonly string[] = [
  'election-safety',
  'leader-append-only',
  'log-matching',
  'leader-completeness',
  'state-machine-safety',
  'raft-is-linearizable',
];

/** Returns the claims of a variant that must hold under all faults. */
export function listGuarantees({ id }: Lesson, variant: Variant): readonly string[] {
  const exceptions = EXCEPTIONS[`${id} ${variant.id}`] ?? [];
  return UNCONDITIONAL_CLAIMS.filter((claim) => {
    return variant.expect[claim]?.is === 'holds' && !exceptions.includes(claim);
  });
}

/**
 * Claims that a variant does not guarantee, by lesson and variant. If a committed membership change
 * can be lost, one term can have two leaders.
 */
const EXCEPTIONS: Readonly<Record<string, readonly string[]>> = {
  'raft/membership as-published': ['election-safety', 'log-matching'],
};

/**
 * Returns the verdicts that violate a guarantee of the run's variant.
 * @param script the variant's own faults
 */
export function findBrokenGuarantees(
  lesson: Lesson,
  spec: RunSpec,
  script: readonly ScriptedFault[],
  verdicts: readonly Verdict[],
): readonly Verdict[] {
  const variant = lesson.variants.find(({ id }) => id === spec.variant);
  if (variant === undefined) return [];
  const keepsDisks = !emptiesDisks([...script, ...spec.interventions]);
  const guaranteed = keepsDisks ? listGuarantees(lesson, variant) : [];
  const applies = (claim: string) =>
    isDefaultSpec(spec) ? variant.expect[claim]?.is === 'holds' : guaranteed.includes(claim);
  return verdicts.filter(({ claim, outcome }) => outcome === 'violated' && applies(claim));
}

/**
 * True if the spec has no edits and default parameters. Only then do all of the variant's
 * expectations apply. With more lost replies or crashed servers, a client may legitimately wait
 * forever.
 */
function isDefaultSpec({ interventions, parameters }: RunSpec): boolean {
  return interventions.length === 0 && Object.keys(parameters).length === 0;
}

export function emptiesDisks(faults: readonly (ScriptedFault | Intervention)[]): boolean {
  return faults.some(emptiesDisk);
}

function emptiesDisk(entry: ScriptedFault | Intervention): boolean {
  return 'fault' in entry && entry.fault.type === 'restart' && entry.fault.disk === 'empty';
}
