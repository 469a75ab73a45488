/** Presentation mode: large text and no panels. The mode persists across lessons. */
import type { LinkView } from '../../sim-core/spec/link.ts';
import { withoutEdits, type RunSpec } from '../../sim-core/spec/spec.ts';
import { createStore } from '../ui/page/state.ts';
import { current } from './current.ts';
import { player } from './player.ts';

export interface SlideState {
  /** The id of the text slide on the screen, or null during the steps and the overview. */
  readonly slide: string | null;
  /** While the fix is shown: the run that it fixes. */
  readonly fixes: RunSpec | null;
}

export interface Presenting extends SlideState {
  readonly on: boolean;
}

export const AT_STEPS: SlideState = { slide: null, fixes: null };

/** The user's own view of a run, from which the next move goes to the first step. */
export const OPENING: SlideState = { slide: 'start', fixes: null };

export const presenting = createStore<Presenting>(() => ({ on: false, ...AT_STEPS }));

current.subscribe((now, before) => {
  if (now.run !== before.run) presenting.setState(AT_STEPS);
});

export function present(on: boolean, state = AT_STEPS): void {
  presenting.setState({ on, ...state });
}

/** Presents the view on the screen, at its moment and with its window. */
export function presentView(): void {
  present(true, player.getState().step === null ? OPENING : AT_STEPS);
}

// An open step ends the opening view.
player.subscribe(({ step }) => {
  if (step !== null && presenting.getState().slide === OPENING.slide)
    presenting.setState({ slide: null });
});

type SlideFields = Pick<LinkView, 'slide' | 'fixes'>;

/** @param shown the run on the screen */
export function writeSlide({ slide, fixes }: SlideState, shown: RunSpec): SlideFields {
  const fields = slide === null ? {} : { slide };
  if (!fixes) return fields;
  const { variant, seed, interventions } = fixes;
  return {
    ...fields,
    fixes: {
      variant,
      ...(seed !== shown.seed && { seed }),
      ...(interventions.length > 0 && { interventions }),
    },
  };
}

/** The presentation checks the result against the slides that it has. */
export function readSlide({ slide, fixes }: SlideFields, shown: RunSpec): SlideState {
  return { slide: slide ?? null, fixes: fixes ? { ...withoutEdits(shown), ...fixes } : null };
}
