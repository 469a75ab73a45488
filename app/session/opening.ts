/** Whether a followed link may open on its deciding step (`opening-step.ts`). */
import type { LinkView } from '../../sim-core/spec/link.ts';
import { namesNoView } from '../model/run/opening-step.ts';
import type { QuestionState } from '../model/run/question-state.ts';
import { isOutcomeSecret } from '../model/run/stage.ts';
import { createStore } from '../ui/page/state.ts';

/** `isScripted` is true while `window.lightcone` opens a link. */
export const opening = createStore(() => ({ isScripted: false }));

/** A script gets the overview, so that its playhead does not depend on how a run is drawn. */
export function canChooseStep(view: LinkView, asking: QuestionState | null): boolean {
  if (opening.getState().isScripted || !namesNoView(view)) return false;
  // An embed has a stepper only in a lesson's stages.
  return asking ? !isOutcomeSecret(asking) : view.embed !== true;
}
