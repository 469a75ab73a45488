/** Editor state: the selected tool and the open menu. Neither is stored in the URL. */
import type { EditTarget } from './offers/edit-context.ts';
import type { ToolId } from './tools.ts';
import type { ClientPoint } from '../../timeline/props.ts';
import type { OpenRun, OpenRecording } from '../../model/run/open-run.ts';
import { createStore } from '../../ui/page/state.ts';

export interface EditorState {
  /** The tool that a click applies, until it is deselected. */
  readonly tool: ToolId | null;
  readonly menu: OpenMenu | null;
  /** True while the command palette is open. */
  readonly commands: boolean;
  /** Text typed before the command palette had loaded. */
  readonly typed: string;
}

export interface OpenMenu {
  readonly run: OpenRun;
  readonly target: EditTarget;
  readonly at: ClientPoint;
}

export const editorStore = createStore<EditorState>(() => ({
  tool: null,
  menu: null,
  commands: false,
  typed: '',
}));

/** Selects a tool, or deselects it if it is already selected. */
export function selectTool(tool: ToolId) {
  return (state: EditorState): Partial<EditorState> => ({
    tool: state.tool === tool ? null : tool,
  });
}

export function clearTool(): Partial<EditorState> {
  return { tool: null };
}

export function openMenu(run: OpenRun, target: EditTarget, at: ClientPoint) {
  return (): Partial<EditorState> => ({ menu: { run, target, at } });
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
