/** Editor state: the open menu and the command palette. Neither is stored in the URL. */
import type { EditTarget } from './offers/edit-context.ts';
import type { MenuPlace } from '../../timeline/actions.ts';
import type { OpenRun, OpenRecording } from '../../model/run/open-run.ts';
import { createStore } from '../../ui/page/state.ts';

export interface EditorState {
  readonly menu: OpenMenu | null;
  /** True while the command palette is open. */
  readonly commands: boolean;
  /** The palette's text. Keys that are pressed while it loads go here too. */
  readonly typed: string;
}

export interface OpenMenu {
  readonly run: OpenRun;
  readonly target: EditTarget;
  readonly at: MenuPlace;
  /** True if the click that opened the menu also made the selection. */
  readonly ownsSelection: boolean;
}

export const editorStore = createStore<EditorState>(() => ({
  menu: null,
  commands: false,
  typed: '',
}));

export function openMenu(run: OpenRun, target: EditTarget, at: MenuPlace, ownsSelection = false) {
  return (): Partial<EditorState> => ({ menu: { run, target, at, ownsSelection } });
}

/**
 * Returns the open menu, or null if it belongs to a replaced run, whose events may no longer exist.
 */
export function getOpenMenu({ menu }: EditorState, run: OpenRecording): OpenMenu | null {
  return menu?.run === run ? menu : null;
}

export function closeMenu(): Partial<EditorState> {
  return { menu: null };
}

export function showCommands(commands: boolean) {
  return (): Partial<EditorState> => ({ commands, typed: '' });
}

/** @param key a letter, or `Backspace` */
export function typeAhead(key: string) {
  return ({ typed }: EditorState): Partial<EditorState> => ({
    typed: key === 'Backspace' ? typed.slice(0, -1) : typed + key,
  });
}
