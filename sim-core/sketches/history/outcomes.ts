/** The verdicts on a history under all three models, for one filling of its blanks. */
import type { CausalDefinitions } from '../../checkers/causal/definitions.ts';
import { toHistoryFile } from './convert.ts';
import { decideCausal, decideLinearizable, decideSequential, toCausalVerdict } from './decide.ts';
import type { Verdict } from './decide.ts';
import type { Consistency, Filling, History } from '../notation/history.ts';

export interface Outcome {
  readonly filling: Filling;
  readonly verdicts: { readonly [Name in Consistency]: Verdict };
  /** Null if the history is sequentially consistent, or if causal consistency is not wanted. */
  readonly definitions: CausalDefinitions | null;
}

const UNKNOWN = { answer: 'unknown' } as const;

/** Causal consistency is defined only for reads and writes. */
export function asksCausal({ asked, model }: History): boolean {
  return asked.includes('causal') && model === 'register';
}

/** One unknown verdict leaves a model's whole answer unknown, so its other checks are skipped. */
export function decideFillings(history: History, fillings: readonly Filling[]): Outcome[] {
  // Most fillings need few steps, so each may use more than an equal share.
  const share = 1 / Math.sqrt(fillings.length);
  let { asked } = history;
  return fillings.map((filling) => {
    const outcome = decideFilling({ ...history, asked }, filling, share);
    asked = asked.filter((one) => outcome.verdicts[one].answer !== 'unknown');
    return outcome;
  });
}

/**
 * An order that is valid for one model is valid for the weaker ones, so they need no check.
 * @param share the part of the budget that this filling may use
 */
export function decideFilling(history: History, filling: Filling, share: number): Outcome {
  const file = toHistoryFile(history, filling);
  const { asked } = history;
  const linearizable = asked.includes('linearizable') ? decideLinearizable(file, share) : UNKNOWN;
  let sequential: Verdict = linearizable.answer === 'yes' ? linearizable : UNKNOWN;
  if (sequential === UNKNOWN && asked.includes('sequential')) {
    sequential = decideSequential(file, share);
  }
  if (sequential.answer === 'yes') {
    const verdicts = { linearizable, sequential, causal: sequential };
    return { filling, verdicts, definitions: null };
  }
  const definitions = asksCausal(history) ? decideCausal(file, share) : null;
  const causal = definitions ? toCausalVerdict(file, definitions) : UNKNOWN;
  const settled = settle(sequential, causal);
  const verdicts = { linearizable: settle(linearizable, settled), sequential: settled, causal };
  return { filling, verdicts, definitions };
}

/** A violation of a weaker model settles a search that ran out of steps. */
function settle(verdict: Verdict, weaker: Verdict): Verdict {
  return verdict.answer === 'unknown' && weaker.answer === 'no' ? weaker : verdict;
}

/** True if one definition of causal consistency allows the history, and another does not. */
export function hasDisagreement({ definitions }: Outcome): boolean {
  if (definitions?.weak.answer !== 'yes') return false;
  return definitions.memory.answer === 'no' || definitions.convergence.answer === 'no';
}
