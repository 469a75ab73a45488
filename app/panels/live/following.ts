/** The suggestion that the user follows. Its progress is read from the run, so Undo works. */
import type { Micros } from '../../../sim-core/base/time.ts';
import { toBugVariant } from '../../../sim-core/lesson/live.ts';
import type { SuggestedStep, Suggestion } from '../../../sim-core/lesson/live.ts';
import type { RunSpec } from '../../../sim-core/spec/spec.ts';
import { current } from '../../session/current.ts';
import { pauseLive, playLive, restartLive, skipLive } from '../../session/live/controls.ts';
import { live, type LiveSnapshot, type LiveState } from '../../session/live/live.ts';
import type { ClientPoint } from '../../timeline/props.ts';
import { createStore } from '../../ui/page/state.ts';
import { act } from './acting.ts';

/** A step that was taken. */
interface Mark {
  /** The end of the run just after the step. That is the time of its last action, if it has one. */
  readonly at: Micros;
  readonly hasActions: boolean;
  /** The time of the next step. */
  readonly due: Micros;
}

interface Following extends Pick<RunSpec, 'variant'> {
  /** The entry of Undo that the suggestion's run replaced. Only that run's history has it. */
  readonly origin: LiveSnapshot | null;
  readonly title: string;
  readonly marks: readonly Mark[];
  readonly isBusy: boolean;
}

const NONE: Following = { origin: null, variant: '', title: '', marks: [], isBusy: false };

export const following = createStore<Following>(() => NONE);

// Navigation abandons a step that waits for the worker.
current.subscribe(({ place, pending }) => {
  const isLeaving = place !== 'live' || pending !== null;
  if (isLeaving && following.getState().isBusy) following.setState({ isBusy: false });
});

/** Returns the chosen suggestion, if the run on the screen is the one that it started. */
export function findFollowed(
  { origin, variant, title }: Following,
  { spec, setup, undo }: LiveState,
): Suggestion | undefined {
  if (!spec || !setup || !origin || !undo.includes(origin)) return undefined;
  const isUsual = spec.seed === setup.lesson.seed && Object.keys(spec.parameters).length === 0;
  if (!isUsual || spec.variant !== variant) return undefined;
  return setup.suggestions.find((one) => one.title === title);
}

/** A suggestion is written for a new run of the default size and seed, so it always starts over. */
export async function startSuggestion({ title, bugs = [] }: Suggestion): Promise<void> {
  const { setup, undo } = live.getState();
  if (!setup) return;
  const variant = toBugVariant(setup.bugs.map(({ id }) => id).filter((id) => bugs.includes(id)));
  await pauseLive();
  await restartLive({ variant, seed: setup.lesson.seed, parameters: {} });
  const origin = live.getState().undo.at(-1);
  if (origin && !undo.includes(origin)) following.setState({ ...NONE, origin, variant, title });
}

export function endSuggestion(): void {
  following.setState(NONE);
}

export function readProgress(marks: readonly Mark[], spec: RunSpec | null) {
  const { interventions = [], ends = 0 } = spec ?? {};
  const isUndone = ({ at, hasActions }: Mark): boolean =>
    at > ends || (hasActions && !interventions.some((one) => 'at' in one && one.at === at));
  const first = marks.findIndex(isUndone);
  const done = first < 0 ? marks.length : first;
  const due = marks[done - 1]?.due ?? 0;
  return { done, due, isDue: ends >= due };
}

/** Gives a step's lines and plays. If the previous step still needs time, skips that time first. */
export async function takeStep({ lines, takes }: SuggestedStep, at: ClientPoint): Promise<void> {
  const { marks, isBusy } = following.getState();
  if (isBusy) return;
  const { done, due } = readProgress(marks, live.getState().spec);
  following.setState({ isBusy: true });
  const started = following.getState();
  await skipLive(due);
  if (following.getState() !== started) return;
  const isDone = lines.length === 0 || (await act(at, ...lines));
  if (following.getState() !== started) return;
  following.setState({ isBusy: false });
  if (!isDone) return;
  const ends = live.getState().spec?.ends ?? 0;
  const mark = { at: ends, hasActions: lines.length > 0, due: ends + takes };
  following.setState({ marks: [...marks.slice(0, done), mark] });
  playLive();
}
