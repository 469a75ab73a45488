/** The state constraints of a build, as the searches evaluate them. */
import { compareNames } from '../../../base/names.ts';
import type { PredicateResult } from '../../../checkers/claims/predicate.ts';
import type { Constraint } from '../../../lesson/derived-model.ts';
import { inLine } from '../../program/errors.ts';
import type { Build, Evaluation } from '../../program/program.ts';
import type { UserClaim } from './ask-claim.ts';
import { createStateTest } from './claim-predicate.ts';

const AS_CLAIM = { kind: 'always', usesHistory: false, isTimed: false, nodes: [] } as const;

/** @param onReadsMessages called if a constraint reads the messages in flight */
export function createConstraints(build: Build, onReadsMessages: () => void): Constraint[] {
  const { constraints = [], claims, roles } = build.declaration;
  const allNodes = roles.flatMap(({ nodes }) => nodes).sort(compareNames);
  return constraints.map((named, index) => {
    const claim = { ...named, ...AS_CLAIM, build, index: claims.length + index, allNodes };
    return {
      label: `“${named.title}”`,
      createTest: () => createStateTest(claim, onReadsMessages, toResult),
    };
  });
}

function toResult({ title, line }: UserClaim, evaluation: Evaluation): PredicateResult {
  if (evaluation.type === 'value') return evaluation.value;
  const subject = `The constraint “${title}”${inLine(line)}`;
  if (evaluation.type === 'error') return `${subject} fails. ${evaluation.error}`;
  return `${subject} reads a time, which model checking ignores.`;
}
