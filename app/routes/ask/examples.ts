/** Example runs for an answered question: its other possible outcomes, and the other variants. */
import type { RunSpec } from '../../../sim-core/spec/spec.ts';
import { openRun } from '../../model/run/open-run.ts';
import type { ExampleRun, QuestionState } from '../../model/run/question-state.ts';
import { findFix } from '../../model/run/race.ts';
import { showExample } from '../../session/asking.ts';
import { NO_HISTORY } from '../../session/undo/history.ts';
import { cancelRequests, request } from '../../session/visit.ts';

/** Shows the question's variant with another seed. */
export function showOutcome(asking: QuestionState, seed: number): void {
  if (seed === asking.whole.spec.seed) showAnswer();
  else loadExample('outcome', { ...asking.whole.spec, seed });
}

/** Returns to the question's own run. */
export function showAnswer(): void {
  cancelRequests();
  showExample(null);
}

/** Shows the fix. A lesson without a fixed variant keeps its run, and says why there is no fix. */
export function showFix(asking: QuestionState): void {
  showVariant(asking, (findFix(asking.whole)?.variant ?? asking.whole.variant).id);
}

export function showVariant({ whole }: QuestionState, variant: string): void {
  const fix = findFix(whole);
  const { seed } = fix?.variant?.id === variant ? fix : whole.spec;
  loadExample('variant', { ...whole.spec, variant, seed });
}

function loadExample(shows: ExampleRun['shows'], spec: RunSpec): void {
  void request(
    { spec, history: NO_HISTORY },
    (payload) => showExample({ shows, whole: openRun(payload), question: payload.question }),
    { hash: '', asks: true },
  );
}
