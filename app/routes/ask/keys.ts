/**
 * Keyboard shortcuts of the prediction view. Digits select a choice. The keys of a presentation
 * remote advance the lesson.
 */
import { keyName } from '../../ui/page/key-name.ts';
import { askAgain } from '../../session/asking.ts';
import { current } from '../../session/current.ts';
import { present, presenting } from '../../session/presenting.ts';
import { step, togglePlay } from '../../session/navigate.ts';
import { chooseAt, submitAnswer, openStory } from './choosing.ts';

/** Presentation remotes send the page keys or the arrow keys. */
const ADVANCE_KEYS = ['n', 'pagedown', 'arrowright'];
const BACK_KEYS = ['pageup', 'arrowleft'];

/** Listens until the returned function is called. */
export function listenForPredictionKeys(): () => void {
  const listening = new AbortController();
  addEventListener('keydown', onKeyDown, { signal: listening.signal });
  return () => listening.abort();
}

function onKeyDown(event: KeyboardEvent): void {
  const { target } = event;
  if (event.defaultPrevented || document.querySelector('[role="dialog"], [role="menu"]')) return;
  const isEditing =
    target instanceof HTMLSelectElement ||
    (target instanceof HTMLInputElement && target.type !== 'radio' && target.type !== 'checkbox');
  const name = keyName(event);
  const action = isEditing ? undefined : findAction(name, target);
  if (!action) return;
  event.preventDefault();
  action();
}

function findAction(name: string, target: EventTarget | null): (() => void) | undefined {
  const number = Number(name);
  if (number >= 1 && number <= 5) return () => chooseAt(number - 1);
  // Outside presentation mode Page Down scrolls, and must not reveal the answer.
  if (presenting.getState().on && ADVANCE_KEYS.includes(name)) return advance;
  if (presenting.getState().on && BACK_KEYS.includes(name)) return askAgain;
  if (name === 'escape') return () => present(false);
  const isControl = target instanceof Element && target.closest('button, a, input') !== null;
  if (isControl) return undefined;
  if (name === ' ') return togglePlay;
  if (name === 'arrowleft') return () => step(-1);
  if (name === 'arrowright') return () => step(1);
  return undefined;
}

/** Advances from the question to the outcome, and then to the lesson's story. */
function advance(): void {
  const { asking, pending } = current.getState();
  if (pending) return;
  if (!asking?.given) submitAnswer('think so');
  else if (asking.isRevealed) openStory();
}
