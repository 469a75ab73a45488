/**
 * The suggestion that a run follows. Its progress is read from the run's actions, so it is right
 * after Undo, a reload or a change of seed, and in a shared link.
 */
import { canonical } from '../../../sim-core/base/json.ts';
import type { Micros } from '../../../sim-core/base/time.ts';
import { toBugVariant } from '../../../sim-core/lesson/live.ts';
import type { SuggestedStep, Suggestion } from '../../../sim-core/lesson/live.ts';
import { resolveAction, type LiveAction } from '../../../sim-core/run/live/actions.ts';
import { parseLine } from '../../../sim-core/run/live/console.ts';
import { splitActions, type SplitInterventions } from '../../../sim-core/run/live/split-actions.ts';
import type { LiveSetup, LiveStatus, LiveView } from '../../../sim-core/run/live/view.ts';
import { getChosenSuggestion } from '../../session/live/chosen-suggestion.ts';
import { playLive, restartLive, skipToNextCaption } from '../../session/live/controls.ts';
import { live, type LiveState } from '../../session/live/live.ts';
import { shownCaption } from '../../session/live/shown-caption.ts';
import type { ClientPoint } from '../../timeline/props.ts';
import { memoize } from '../../ui/page/memoize.ts';
import { act } from './acting.ts';

export interface Progress {
  readonly suggestion: Suggestion;
  /** False if the run only happens to have the suggestion's actions. */
  readonly isChosen: boolean;
  /** Undefined after the last step. */
  readonly next: SuggestedStep | undefined;
  /** The time by which the latest step has had its effects. */
  readonly due: Micros;
}

type GivenActions = SplitInterventions['actions'];

/** One action is too little to recognise a suggestion that the user did not choose. */
const MIN_ACTIONS = 2;

/** By setup, which each new variant or seed replaces, and then by actions. */
const known = new WeakMap<LiveSetup, WeakMap<object, Progress | null>>();

export function findProgress({ spec, setup, view }: LiveState): Progress | null {
  if (!spec || !setup || !view) return null;
  const byActions = memoize(known, setup, () => new WeakMap<object, Progress | null>());
  return memoize(byActions, spec.interventions, () => {
    const { actions } = splitActions(spec.interventions, []);
    const chosen = getChosenSuggestion(spec.scenario).get();
    const found = setup.suggestions.flatMap((suggestion) => {
      if (toVariant(suggestion, setup) !== spec.variant) return [];
      if (canonical(suggestion.parameters ?? {}) !== canonical(spec.parameters)) return [];
      const { done, due, matched } = matchSteps(suggestion, actions, view.status);
      const isChosen = suggestion.title === chosen;
      const isFollowed = isChosen ? done > 0 : matched === actions.length && matched >= MIN_ACTIONS;
      return isFollowed ? [{ suggestion, isChosen, next: suggestion.steps[done], due }] : [];
    });
    return found.find(({ isChosen }) => isChosen) ?? found[0] ?? null;
  });
}

/** A suggestion is written for a new run of the default size and seed, so it always starts over. */
export async function startSuggestion(suggestion: Suggestion): Promise<void> {
  const { setup, spec } = live.getState();
  if (!setup || !spec) return;
  const { id, seed } = setup.lesson;
  getChosenSuggestion(id).set(suggestion.title);
  const ends = setup.starts + (suggestion.delay ?? 0);
  const { parameters = {} } = suggestion;
  const changes = { variant: toVariant(suggestion, setup), seed, parameters };
  await restartLive({ ...changes, ends, open: true }, suggestion.steps[0]?.lines);
  playLive();
  shownCaption.setState({ isNewRun: spec.interventions.length > 0 });
}

/** False if the user's own actions have made the step impossible, such as a second restart. */
export function canTake({ lines }: SuggestedStep, { status, at }: LiveView): boolean {
  const parsed = parseLine(lines.join(';'), status);
  const [first] = parsed.ok ? parsed.value : [];
  return !first || resolveAction(first, status, at + 1).ok;
}

/** Gives the next step's lines and plays. */
export async function takeStep(at: ClientPoint): Promise<void> {
  const progress = findProgress(live.getState());
  const { spec } = live.getState();
  if (!progress?.next || !spec) return;
  getChosenSuggestion(spec.scenario).set(progress.suggestion.title);
  if (await act(at, ...progress.next.lines)) playLive();
}

/**
 * Goes to the next caption, but not past the moment of the chosen suggestion's next step. At that
 * moment, it takes the step. Returns false, and does nothing, if there is no such step.
 */
export async function advanceSuggestion(at: ClientPoint): Promise<boolean> {
  const state = live.getState();
  const { view, spec, isComputing } = state;
  const progress = findProgress(state);
  if (!view || !spec?.open || !progress?.isChosen || !progress.next) return false;
  const isEarly = view.nextAt !== null && view.at < progress.due;
  if (isEarly || view.at < view.ends) await skipToNextCaption(Math.max(progress.due, view.ends));
  else if (!canTake(progress.next, view)) return false;
  // A second press must not repeat a step that is still being taken.
  else if (!isComputing) await takeStep(at);
  return true;
}

function toVariant({ bugs = [] }: Suggestion, setup: LiveSetup): string {
  return toBugVariant(setup.bugs.map(({ id }) => id).filter((id) => bugs.includes(id)));
}

/** The first step must start the run. The user may act between the others. */
function matchSteps({ steps }: Suggestion, given: GivenActions, status: LiveStatus) {
  const match = { done: 0, due: 0, matched: 0 };
  let rest = given;
  for (const { lines, takes } of steps) {
    const parsed = parseLine(lines.join(';'), status);
    const wanted = parsed.ok ? parsed.value : [];
    const start = rest.findIndex((_, first, all) =>
      wanted.every((one, offset) => isInstance(all[first + offset]?.action, one, status)),
    );
    const last = rest[start + wanted.length - 1];
    if (wanted.length > 0 && (start < 0 || (match.done === 0 && start > 0))) break;
    match.done++;
    match.due = (last?.at ?? match.due) + takes;
    match.matched += wanted.length;
    rest = rest.slice(start + wanted.length);
  }
  return match;
}

/** An alias, such as `leader`, matches any node. */
function isInstance(
  given: LiveAction | undefined,
  wanted: LiveAction,
  status: LiveStatus,
): boolean {
  if (given?.type !== wanted.type) return false;
  const isNode = (word: string): boolean => status.nodes.some(({ name }) => name === word);
  const words = listWords(given);
  return listWords(wanted).every(
    (word, index) => word === words[index] || (!isNode(word) && isNode(words[index] ?? '')),
  );
}

function listWords(action: LiveAction): readonly string[] {
  if (action.type === 'command') return [action.node ?? '', action.name, ...action.args];
  if (action.type === 'partition') return action.groups.flatMap((group) => [...group, '|']);
  if ('from' in action) return [action.from, action.to];
  return 'node' in action ? [action.node] : [];
}
