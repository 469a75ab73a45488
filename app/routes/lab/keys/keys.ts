/**
 * Keyboard shortcuts. They are ignored in text fields and when the focused control uses the key.
 */
import { stepDifference } from '../../../session/compare/comparison.ts';
import { openInspectedActions, openInspectedMenu } from '../../../panels/editing/apply-edit.ts';
import { editorStore, showCommands, typeAhead } from '../../../panels/editing/editor-state.ts';
import { player, toggleCone } from '../../../session/player.ts';
import { current, dismissPreviousRun } from '../../../session/current.ts';
import { redoLast, undo } from '../../../session/change-run.ts';
import { step, toEnd, togglePlay, toStart } from '../../../session/navigate.ts';
import { newSeed } from '../../../session/seeds.ts';
import { fitSelection, followMessage, nextVariant, nextVerdict, panBy, zoomBy } from './actions.ts';
import { stepInStory } from '../../../session/story-steps.ts';
import { keyName } from '../../../ui/page/key-name.ts';
import { showTable } from '../../../panels/open-panels.ts';
import {
  clear,
  crashNode,
  dropMessage,
  listCommands,
  partition,
} from '../../../panels/editing/edit-commands.ts';

export type Key = NamedKey &
  (
    | { readonly act: () => void }
    /** For shortcuts whose action depends on Shift or on which key of a pair was pressed. */
    | { readonly press: (event: KeyboardEvent) => void }
  );

interface NamedKey {
  /** The key's label in the help dialog. */
  readonly shown: string;
  /** Key names as returned by `keyName`. */
  readonly keys: readonly string[];
  readonly words: string;
  /** True if the shortcut needs a run spec, which an imported recording does not have. */
  readonly needsSpec?: true;
}

const arrowDirection = (event: KeyboardEvent) => (event.key === 'ArrowLeft' ? -1 : 1);

export const KEYS: readonly Key[] = [
  { shown: 'Space', keys: [' '], words: 'play or pause', act: togglePlay },
  {
    shown: '← →',
    keys: ['arrowleft', 'arrowright'],
    words: 'previous or next event; with Shift, on the same lane',
    press: (event) => step(arrowDirection(event), event.shiftKey),
  },
  { shown: 'Home', keys: ['home'], words: 'go to the first event', act: toStart },
  { shown: 'End', keys: ['end'], words: 'go to the last event', act: toEnd },
  {
    shown: '[',
    keys: ['['],
    words: 'go to where the message was sent',
    act: () => followMessage(-1),
  },
  {
    shown: ']',
    keys: [']'],
    words: 'go to where the message arrived or was lost',
    act: () => followMessage(1),
  },
  { shown: 'W', keys: ['w'], words: 'zoom in', act: () => zoomBy(0.5) },
  { shown: 'S', keys: ['s'], words: 'zoom out', act: () => zoomBy(2) },
  { shown: 'A', keys: ['a'], words: 'pan earlier', act: () => panBy(-0.25) },
  { shown: 'D', keys: ['d'], words: 'pan later', act: () => panBy(0.25) },
  { shown: 'F', keys: ['f'], words: 'fit the story, the selection or the run', act: fitSelection },
  { shown: '.', keys: ['.'], words: 'go to the next verdict and its witness', act: nextVerdict },
  {
    shown: 'N',
    keys: ['n'],
    words: 'next story step, or next difference between runs; Shift: previous',
    needsSpec: true,
    press: ({ shiftKey }) => stepStoryOrDifference(shiftKey ? -1 : 1),
  },
  {
    shown: 'Page ↑ ↓',
    keys: ['pageup', 'pagedown'],
    words: 'previous or next story step (works with a presentation remote)',
    needsSpec: true,
    press: ({ key }) => stepInStory(key === 'PageUp' ? -1 : 1),
  },
  {
    shown: 'C',
    keys: ['c'],
    words: 'light cone on or off',
    act: () => player.setState(toggleCone),
  },
  { shown: 'V', keys: ['v'], words: 'next variant', needsSpec: true, act: nextVariant },
  { shown: 'R', keys: ['r'], words: 'new seed', needsSpec: true, act: newSeed },
  {
    shown: 'Delete',
    // A Mac's Delete key is Backspace.
    keys: ['delete', 'backspace'],
    words: 'drop the selected message, or reset its connection',
    needsSpec: true,
    act: dropMessage,
  },
  {
    shown: 'X',
    keys: ['x'],
    words: 'crash the selected node, or restart it',
    needsSpec: true,
    act: crashNode,
  },
  {
    shown: 'P',
    keys: ['p'],
    words: 'partition the selected message’s sender from its receiver',
    needsSpec: true,
    act: partition,
  },
  {
    shown: 'Enter',
    keys: ['enter'],
    words: 'in the diagram: open the actions on the selected message or node',
    needsSpec: true,
    act: openInspectedActions,
  },
  {
    shown: 'Shift F10',
    keys: ['contextmenu', 'shift+f10'],
    words: 'list all actions on the selection (also the Menu key)',
    needsSpec: true,
    act: () => openInspectedMenu(),
  },
  {
    shown: 'H',
    keys: ['h'],
    words: 'hide the previous run',
    needsSpec: true,
    act: hidePreviousRun,
  },
  {
    shown: 'Ctrl Z',
    keys: ['ctrl+z'],
    words: 'undo the last edit; with Shift, redo',
    needsSpec: true,
    press: ({ shiftKey }) => void (shiftKey ? redoLast() : undo()),
  },
  {
    shown: 'Esc',
    keys: ['escape'],
    words: 'close a menu, or clear the selection',
    act: clear,
  },
  { shown: '/', keys: ['/'], words: 'search the events', act: searchEvents },
  { shown: 'Ctrl K', keys: ['ctrl+k'], words: 'search all commands', act: listCommands },
  { shown: '?', keys: ['?'], words: 'show this help', act: () => press('open-help') },
];

/** The shortcuts that also work on an imported recording. */
export const READ_ONLY_KEYS: readonly Key[] = KEYS.filter(
  ({ needsSpec }) => needsSpec === undefined,
);

/** The shortcuts that edit a run. */
export const EDIT_KEYS: readonly Key[] = KEYS.filter(({ keys }) => {
  return keys.some((key) =>
    ['delete', 'x', 'p', 'enter', 'contextmenu', 'h', 'ctrl+z'].includes(key),
  );
});

/** Handles the shortcuts until the returned function is called. */
export function startKeys(shortcuts = KEYS): () => void {
  const { signal, abort } = stoppable();
  addEventListener('keydown', (event) => onKeyDown(event, shortcuts), { signal });
  addEventListener('contextmenu', openRowMenu, { signal });
  return abort;
}

function stoppable() {
  const controller = new AbortController();
  return { signal: controller.signal, abort: () => controller.abort() };
}

/** A right-click on a row of the events table selects the event and opens its context menu. */
function openRowMenu(event: MouseEvent): void {
  const row = event.target instanceof Element ? event.target.closest(EVENT_ROW) : null;
  if (!(row instanceof HTMLElement) || event.button !== 2) return;
  event.preventDefault();
  row.click();
  openInspectedMenu({ x: event.clientX, y: event.clientY });
}

const EVENT_ROW = '[role="grid"][aria-label="Events"] [role="row"][aria-selected]';

function onKeyDown(event: KeyboardEvent, shortcuts: readonly Key[]): void {
  if (event.defaultPrevented) return;
  if (document.querySelector('[role="dialog"], [role="menu"]') || isUsedByFocus(event)) return;
  if (editorStore.getState().commands) return bufferKey(event);
  const name = keyName(event);
  const shortcut = shortcuts.find(({ keys }) => keys.includes(name));
  if (!shortcut) return;
  event.preventDefault();
  if ('act' in shortcut) shortcut.act();
  else shortcut.press(event);
}

/** Buffers typing while the command palette loads, so that the keys do not act as shortcuts. */
function bufferKey(event: KeyboardEvent): void {
  const { key, ctrlKey, metaKey, altKey } = event;
  const isTyped = key.length === 1 && !ctrlKey && !metaKey && !altKey;
  if (!isTyped && key !== 'Backspace' && key !== 'Escape') return;
  event.preventDefault();
  editorStore.setState(key === 'Escape' ? showCommands(false) : typeAhead(key));
}

const NAVIGABLE_CONTROLS =
  '[role="radiogroup"], [role="tablist"], [role="slider"], [role="grid"], select';
const NAVIGATION_KEYS = /^(Arrow|Home|End|Page)/;

/** True if the focused element uses the key itself. */
function isUsedByFocus({ target, key }: KeyboardEvent): boolean {
  if (!(target instanceof HTMLElement)) return false;
  // The code editor is in a shadow root, so its events come from the root's host.
  if (target.shadowRoot) return true;
  if (target.matches('input:not([type="checkbox"]), textarea, [contenteditable]')) return true;
  if (key === 'Enter') return !target.matches('body, [role="img"]');
  if (key === ' ') return target.closest('button, a, select, input, [role="radio"]') !== null;
  if (key.startsWith('Page') && target.matches('aside')) return true;
  return NAVIGATION_KEYS.test(key) && target.closest(NAVIGABLE_CONTROLS) !== null;
}

/** Steps through the differences when two runs are compared, and otherwise through the story. */
function stepStoryOrDifference(arrowDirection: -1 | 1): void {
  if (current.getState().comparedSpec) stepDifference(arrowDirection);
  else stepInStory(arrowDirection);
}

function hidePreviousRun(): void {
  current.setState(dismissPreviousRun);
}

function searchEvents(): void {
  showTable('events');
  document.getElementById('search-events')?.focus();
}

function press(id: string): void {
  document.getElementById(id)?.click();
}
