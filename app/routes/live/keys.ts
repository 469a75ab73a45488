/** Keys of the live screen, and the commands that they share with its buttons. */
import { advanceSuggestion } from '../../panels/live/following.ts';
import { finishLive, pauseLive, playLive, redoLive } from '../../session/live/controls.ts';
import { restartLive, seekLive, stepBackLive } from '../../session/live/controls.ts';
import {
  rewindToCaption,
  skipToNextCaption,
  stepLive,
  undoLive,
} from '../../session/live/controls.ts';
import { current } from '../../session/current.ts';
import { live } from '../../session/live/live.ts';
import { present, presenting } from '../../session/presenting.ts';
import { keyName } from '../../ui/page/key-name.ts';
import { prefersReducedMotion } from '../../ui/page/motion.ts';
import { getChosenSuggestion } from '../../session/live/chosen-suggestion.ts';
import { screen } from './screen.ts';
import { hasPlayedOut } from './next-steps.ts';

export const SPEEDS = [0.25, 0.5, 1, 2, 4, 8, 16, 32] as const;

export function togglePlay(): void {
  if (live.getState().isPlaying) void pauseLive();
  else playLive();
}

export async function startOver(): Promise<void> {
  const { spec } = live.getState();
  if (spec) getChosenSuggestion(spec.scenario).set(null);
  await restartLive();
  if (!prefersReducedMotion()) playLive();
}

export function openShare(): void {
  void pauseLive();
  screen.setState({ dialog: 'share' });
}

/** A clicker can lead through a whole lesson, whose last caption comes with Finish. */
async function goToNextCaption(): Promise<void> {
  if (await advanceSuggestion({ x: innerWidth / 2, y: innerHeight / 2 })) return;
  const before = live.getState();
  // Only an action can add captions after the script.
  if (hasPlayedOut(before) && before.spec?.interventions.length === 0) return finishLive();
  await skipToNextCaption();
  const after = live.getState();
  const [old, latest] = [before, after].map(({ view }) => view?.narration.history.at(-1));
  if (hasPlayedOut(after) && old?.id === latest?.id && old?.at === latest?.at) await finishLive();
}

function changeSpeed(by: 1 | -1): void {
  live.setState(({ speed }) => {
    const next = by > 0 ? SPEEDS.find((one) => one > speed) : SPEEDS.findLast((one) => one < speed);
    return { speed: next ?? speed };
  });
}

const NODES = 'ol[aria-label=Nodes][data-size] button';

function focusNextNode(): void {
  const nodes = [...document.querySelectorAll<HTMLElement>(NODES)];
  nodes[(nodes.findIndex((node) => node === document.activeElement) + 1) % nodes.length]?.focus();
}

interface LiveKey {
  /** As `keyName` gives them. */
  readonly names: readonly string[];
  readonly label: string;
  readonly does: string;
  readonly act: () => unknown;
}

export const KEYS: readonly LiveKey[] = [
  { names: [' '], label: 'Space', does: 'Pause or play', act: togglePlay },
  { names: ['arrowright'], label: '→', does: 'Step', act: stepLive },
  { names: ['arrowleft'], label: '←', does: 'Step back', act: stepBackLive },
  { names: ['pagedown'], label: 'PgDn', does: 'Go to the next caption', act: goToNextCaption },
  { names: ['pageup'], label: 'PgUp', does: 'Go to the previous caption', act: rewindToCaption },
  { names: ['end'], label: 'End', does: 'Go to the latest moment', act: () => seekLive(Infinity) },
  { names: ['['], label: '[', does: 'Play more slowly', act: () => changeSpeed(-1) },
  { names: [']'], label: ']', does: 'Play faster', act: () => changeSpeed(1) },
  { names: ['ctrl+z'], label: 'Ctrl+Z', does: 'Undo', act: undoLive },
  { names: ['ctrl+y'], label: 'Ctrl+Y', does: 'Redo', act: redoLive },
  {
    names: ['n'],
    label: 'N',
    does: 'Go to the next node; Enter opens its menu',
    act: focusNextNode,
  },
  { names: ['f'], label: 'F', does: 'Finish the run', act: finishLive },
  {
    names: ['p'],
    label: 'P',
    does: 'Start or end Present',
    act: () => present(!presenting.getState().on && !current.getState().embed),
  },
  { names: ['escape'], label: 'Esc', does: 'End Present', act: () => present(false) },
  {
    names: ['?'],
    label: '?',
    does: 'Show this help',
    act: () => screen.setState({ dialog: 'help' }),
  },
];

/** Handles the keys until the returned function is called. */
export function startKeys(): () => void {
  const listening = new AbortController();
  const onKeyDown = (event: KeyboardEvent): void => {
    const pressed = keyName(event);
    const name = pressed === 'ctrl+z' && event.shiftKey ? 'ctrl+y' : pressed;
    const key = KEYS.find(({ names }) => names.includes(name));
    if (!key || event.defaultPrevented || isForTarget(name, event.target)) return;
    event.preventDefault();
    key.act();
  };
  addEventListener('keydown', onKeyDown, { signal: listening.signal });
  return () => listening.abort();
}

/** True if the focused element has its own use for the key. */
function isForTarget(name: string, target: EventTarget | null): boolean {
  if (!(target instanceof Element)) return false;
  if (target.closest('[role=dialog], [role=menu]')) return true;
  // An empty console has no typing to undo.
  const isEmpty = target instanceof HTMLInputElement && target.value === '';
  if (target.matches('input:not([type=range]), textarea'))
    return !(isEmpty && name.startsWith('ctrl+'));
  // A node keeps the focus after its action, and Enter opens its menu.
  if (name === ' ') return target.matches('button, select, summary') && !target.matches(NODES);
  return /^(?:arrow|page|end)/.test(name) && target.matches('input, select, [role=group]');
}
