/**
 * Stale edits: edits in a released link that a correction has made impossible. They are skipped so
 * that the link still opens. Edits that the old release would also have rejected remain errors.
 */
import { findInvalidEdit, type RunNodes } from './check-script.ts';
import type { Cluster, Scenario } from '../lesson/scenario.ts';
import type { Intervention, RunSpec } from '../spec/spec.ts';
import { describeIntervention } from '../lesson/words/describe-fault.ts';
import { findCorrections } from '../lesson/releases.ts';

export interface SkippedEdit {
  readonly intervention: Intervention;
  /** A notice that names the edit. */
  readonly sentence: string;
}

export function findStaleEdits(
  scenario: Scenario,
  spec: RunSpec,
  cluster: Cluster,
): readonly SkippedEdit[] {
  // Runs with an end of their own, such as live ones, are newer than these corrections.
  if (spec.ends !== undefined) return [];
  const { nodes, script } = cluster;
  let invalid = findInvalidEdit(spec.interventions, nodes, script);
  if (invalid === null || !wasValid(scenario, spec, cluster)) return [];
  const skipped: SkippedEdit[] = [];
  let rest = spec.interventions;
  while (invalid?.intervention) {
    const { intervention } = invalid;
    const edit = describeIntervention(intervention);
    const sentence = `The edit “${edit}” no longer applies to this lesson and was skipped.`;
    skipped.push({ intervention, sentence });
    rest = rest.filter((one) => one !== intervention);
    invalid = findInvalidEdit(rest, nodes, script);
  }
  return skipped;
}

/** Checks the edits against the lesson as it was before its corrections. */
function wasValid(scenario: Scenario, spec: RunSpec, { nodes, script }: Cluster): boolean {
  const corrections = findCorrections(scenario, spec);
  const removed = corrections.flatMap(({ removedParts = [] }) => removedParts);
  const formerNodes: RunNodes = nodes.map(({ name, parts }) => {
    return { name, parts: [...parts, ...removed.filter(({ node }) => node === name)] };
  });
  const scripts = corrections.flatMap(({ formerScript }) => {
    return formerScript ? [formerScript(spec, script)] : [];
  });
  return [script, ...scripts].some((former) => {
    return findInvalidEdit(spec.interventions, formerNodes, former) === null;
  });
}
