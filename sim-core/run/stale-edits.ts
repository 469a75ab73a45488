/**
 * Stale edits: edits in a released link that a correction has made impossible. They are skipped so
 * that the link still opens. Edits that the old release would also have rejected remain errors.
 */
import { findMisfit, type RunNodes } from './check-script.ts';
import { findCorrections } from './corrections.ts';
import type { Built } from './scenario.ts';
import type { Intervention, RunSpec } from './spec.ts';
import { describeIntervention } from './words.ts';

export interface SkippedEdit {
  readonly intervention: Intervention;
  /** A notice that names the edit. */
  readonly sentence: string;
}

export function findStaleEdits(spec: RunSpec, built: Built): readonly SkippedEdit[] {
  const { nodes, script } = built;
  let misfit = findMisfit(spec.interventions, nodes, script);
  if (misfit === null || !wasValid(spec, built)) return [];
  const skipped: SkippedEdit[] = [];
  let rest = spec.interventions;
  while (misfit?.intervention) {
    const { intervention } = misfit;
    const edit = describeIntervention(intervention);
    const sentence = `The edit “${edit}” no longer applies to this lesson and was skipped.`;
    skipped.push({ intervention, sentence });
    rest = rest.filter((one) => one !== intervention);
    misfit = findMisfit(rest, nodes, script);
  }
  return skipped;
}

/** Checks the edits against the lesson as it was before its corrections. */
function wasValid(spec: RunSpec, { nodes, script }: Built): boolean {
  const corrections = findCorrections(spec);
  const removed = corrections.flatMap(({ removedParts = [] }) => removedParts);
  const formerNodes: RunNodes = nodes.map(({ name, parts }) => {
    return { name, parts: [...parts, ...removed.filter(({ node }) => node === name)] };
  });
  const scripts = corrections.flatMap(({ formerScript }) => {
    return formerScript ? [formerScript(spec, script)] : [];
  });
  return [script, ...scripts].some((former) => {
    return findMisfit(spec.interventions, formerNodes, former) === null;
  });
}
