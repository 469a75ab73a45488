/** The suggestion that the user follows. Its progress is read from the run, so Undo works. */
import type { Micros } from '../../../sim-core/base/time.ts';
import { toBugVariant } from '../../../sim-core/lesson/live.ts';
import type { SuggestedStep, Suggestion } from '../../../sim-core/lesson/live.ts';
import type { RunSpec } from '../../../sim-core/spec/spec.ts';
import { pauseLive, playLive, restartLive, skipLive } from '../../session/live/controls.ts';
import { live } from '../../session/live/live.ts';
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

interface Following extends Pick<RunSpec, 'scenario' | 'variant'> {
  readonly title: string;
  readonly marks: readonly Mark[];
  readonly isBusy: boolean;
}

const NONE: Following = { scenario: '', variant: '', title: '', marks: [], isBusy: false };

export const following = createStore<Following>(() => NONE);

/** A suggestion is written for a new run of the default size and seed, so it always starts over. */
export async function startSuggestion({ title, bugs = [] }: Suggestion): Promise<void> {
  const { setup, spec } = live.getState();
  if (!setup || !spec) return;
  const variant = toBugVariant(setup.bugs.map(({ id }) => id).filter((id) => bugs.includes(id)));
  await pauseLive();
  await restartLive({ variant, seed: setup.lesson.seed, parameters: {} });
  following.setState({ ...NONE, scenario: spec.scenario, variant, title });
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
  await skipLive(due);
  const isDone = lines.length === 0 || (await act(at, ...lines));
  following.setState({ isBusy: false });
  if (!isDone) return;
  const ends = live.getState().spec?.ends ?? 0;
  const mark = { at: ends, hasActions: lines.length > 0, due: ends + takes };
  following.setState({ marks: [...marks.slice(0, done), mark] });
  playLive();
}
