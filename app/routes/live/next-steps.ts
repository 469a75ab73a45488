/** The next steps that a caption offers, as plain data. */
import { lowerFirst } from '../../../sim-core/base/text/format.ts';
import type { Suggestion } from '../../../sim-core/lesson/live.ts';
import type { LiveAction } from '../../../sim-core/run/live/actions.ts';
import type { Caption, Race } from '../../../sim-core/run/live/captions/caption.ts';
import { splitActions } from '../../../sim-core/run/live/split-actions.ts';
import type { LiveStatus } from '../../../sim-core/run/live/view.ts';
import { canTake, findProgress } from '../../panels/live/following.ts';
import { toMessageFilter } from '../../panels/live/menus.ts';
import type { LiveState } from '../../session/live/live.ts';
import type { Micros } from '../../../sim-core/base/time.ts';
import { BACK, findOrigin } from './lesson-visit.ts';

export type NextStep = { readonly label: string; readonly about?: string } & (
  | { readonly type: 'now' | 'play' | 'skip' | 'latest' | 'step' | 'finish' | 'download' | 'more' }
  | { readonly type: 'ahead'; readonly to: Micros }
  | { readonly type: 'back'; readonly system: string }
  | { readonly type: 'why'; readonly claim: string }
  | { readonly type: 'reverse'; readonly race: Race }
  | { readonly type: 'repair'; readonly action: LiveAction }
  | { readonly type: 'try'; readonly suggestion: Suggestion }
);

/** Returns the main step, and at most one other. */
export function listNextSteps(state: LiveState, caption: Caption | null): NextStep[] {
  if (findLimit(state) !== null) return [{ type: 'download', label: 'Download the run file' }];
  const steps = listContinuations(state, caption);
  if (hasUnreadResult(state, caption) && (steps.length === 0 || findProgress(state)))
    return [{ type: 'latest', label: 'Skip ahead' }];
  // A suggestion starts a new run, so it waits until this one has shown its effects.
  const isScriptOver = hasPlayedOut(state) && state.spec?.interventions.length === 0;
  if (steps.length === 0 && !isScriptOver && isUnfolding(state, caption))
    steps.push({ type: 'skip', label: 'Skip ahead' });
  if (steps.length === 0) steps.push(...listScriptSteps(state));
  const [main, other] = steps.length > 0 ? steps : listSuggestions(state);
  const why: NextStep | undefined =
    caption?.claim === undefined ? undefined : { type: 'why', label: 'Why?', claim: caption.claim };
  const system = findOrigin(state);
  const back: NextStep | undefined = system ? { type: 'back', label: BACK, system } : undefined;
  const second = other?.type === 'reverse' ? other : (why ?? other);
  return [main, second, back].filter((one) => !!one).slice(0, 2);
}

/** True at the end of a lesson's script, or later. */
export function hasPlayedOut(state: LiveState): boolean {
  const { view } = state;
  return view?.at === view?.ends && listScriptSteps(state)[0]?.type === 'finish';
}

/**
 * True if a skip has stopped at the end of the script with nothing new to show, and another skip is
 * the next step. The user's action has then made the run longer than its script.
 */
export function hasSkipStalled(state: LiveState, before: Caption | null): boolean {
  const { view, setup } = state;
  if (!view || view.at !== setup?.scriptEnds) return false;
  const caption = view.narration.current;
  const isSame = caption?.id === before?.id && caption?.text === before?.text;
  return isSame && listNextSteps(state, caption)[0]?.type === 'skip';
}

/** A lesson leads through its script to Finish, which decides the claims that are pending. */
function listScriptSteps({ view, spec, setup }: LiveState): NextStep[] {
  if (!view || !spec?.open || setup?.scriptEnds === undefined) return [];
  if (view.nextAt !== null && view.nextAt <= setup.scriptEnds)
    return [{ type: 'skip', label: 'Skip ahead' }];
  return [{ type: 'finish', label: 'Next: end the run', about: 'Finish, and decide every claim' }];
}

/** True if a result waits behind the caption on the screen. A step would hide it. */
function hasUnreadResult({ view }: LiveState, shown: Caption | null): boolean {
  const latest = view?.narration.current;
  if (!latest || latest.id === shown?.id || shown?.kind === 'finding') return false;
  return latest.kind === 'finding' || (latest.kind === 'result' && shown !== null);
}

/** Returns the reason why the run cannot go on from the playhead, or null. */
export function findLimit({ view, refusal }: LiveState): string | null {
  return view && view.at === view.ends ? (refusal ?? view.limit) : null;
}

export function describeSuggestion({ steps: [first], lesson }: Suggestion): string {
  if (lesson) return 'This opens a lesson live, and More returns to your run.';
  return `${first?.watch ?? ''} This starts a new run, and Undo returns to yours.`;
}

/** Lists the steps that continue this run, the most useful first. */
function listContinuations(state: LiveState, caption: Caption | null): NextStep[] {
  const { view, spec, isPlaying } = state;
  if (!view || !spec) return [];
  if (view.at < view.ends) return [{ type: 'now', label: 'Return to now' }];
  const last = spec.interventions.at(-1);
  if (!isPlaying && last && 'at' in last && last.at === view.ends)
    return [{ type: 'play', label: 'Next: see what happens' }];
  const steps: NextStep[] = [];
  // No seed changes an order that the user has forced.
  const isForced =
    splitActions(spec.interventions.slice(-1), []).actions[0]?.action.type === 'release';
  if (caption?.race && !isForced)
    steps.push({ type: 'reverse', label: 'Other order', race: caption.race });
  const progress = findProgress(state);
  // A skip could pass the moment that the chosen suggestion's next step needs.
  const isGuided = progress?.isChosen === true && progress.next !== undefined;
  if (caption?.isWait && !isGuided) steps.push({ type: 'skip', label: 'Skip the wait' });
  if (progress && view.nextAt !== null && view.at < progress.due)
    return steps.length > 0 ? steps : [{ type: 'ahead', label: 'Skip ahead', to: progress.due }];
  // A script repairs its own faults, or means them to last.
  const hasActed = spec.interventions.some((one) => 'at' in one && one.at <= view.at);
  if (!hasActed) return steps;
  if (!progress?.next || !canTake(progress.next, view))
    return [...steps, ...listRepairs(view.status)];
  const { lines, title = lines.join('; '), watch } = progress.next;
  const step: NextStep = { type: 'step', label: `Next: ${title}`, about: watch };
  return isGuided ? [step, ...steps] : [...steps, step];
}

/** The seconds at normal speed in which an action or some progress may still lead to a result. */
const UNFOLDS = 6;

function isUnfolding({ view, setup, spec, run }: LiveState, caption: Caption | null): boolean {
  if (!view?.nextAt || !setup || !spec?.open || !run || !caption) return false;
  if (
    run.spans.operations.some(
      ({ ended, node }) => ended < 0 && view.status.commands.some((one) => one.node === node),
    )
  )
    return true;
  const isInterim = caption.kind === 'action' || caption.kind === 'progress';
  return isInterim && view.at - caption.at < UNFOLDS * setup.pace;
}

/** Offers to end one of the faults. */
function listRepairs({ isPartitioned, messages, nodes }: LiveStatus): NextStep[] {
  const offer = (words: string, action: LiveAction): NextStep[] => [
    { type: 'repair', label: `Next: ${words}`, action },
  ];
  if (isPartitioned) return offer('heal the partition', { type: 'heal' });
  const stopped = nodes.find(({ is }) => is !== 'up');
  const type = stopped?.is === 'down' ? 'restart' : 'resume';
  if (stopped) return offer(`${type} ${stopped.name}`, { type, node: stopped.name });
  const held = messages.find(({ isHeld }) => isHeld);
  return held ? offer('release the message', { type: 'release', ...toMessageFilter(held) }) : [];
}

/** Offers the first suggestion, or the one after the suggestion that has just ended. */
function listSuggestions(state: LiveState): NextStep[] {
  const all = state.setup?.suggestions ?? [];
  const ended = findProgress(state)?.suggestion;
  const suggestion = all[(all.findIndex((one) => one === ended) + 1) % all.length];
  if (!suggestion) return [];
  return [
    {
      type: 'try',
      label: `Try: ${lowerFirst(suggestion.title)}`,
      about: describeSuggestion(suggestion),
      suggestion,
    },
    { type: 'more', label: 'More to try' },
  ];
}
