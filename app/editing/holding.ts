/** Editor state: the selected tool and the open menu. Links include neither. */
import { createStore } from 'zustand/vanilla';
import type { EditTarget } from './offers/place.ts';
import type { ToolId } from './tools.ts';
import type { ClientPoint } from '../timeline/props.ts';
import type { OpenRun, OpenRecording } from '../run/open-run.ts';

export interface Holding {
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

export const holding = createStore<Holding>(() => ({
  tool: null,
  menu: null,
  commands: false,
  typed: '',
}));

/** Selects a tool, or deselects it if it is already selected. */
export function takeUp(tool: ToolId) {
  return (now: Holding): Partial<Holding> => ({ tool: now.tool === tool ? null : tool });
}

export function putDown(): Partial<Holding> {
  return { tool: null };
}

export function openMenu(run: OpenRun, target: EditTarget, at: ClientPoint) {
  return (): Partial<Holding> => ({ menu: { run, target, at } });
}

/** Ignores the menu of a replaced run, because its event may not exist in the new run. */
export function menuOver({ menu }: Holding, run: OpenRecording): OpenMenu | null {
  return menu?.run === run ? menu : null;
}

export function closeMenu(): Partial<Holding> {
  return { menu: null };
}

export function showCommands(commands: boolean) {
  return (): Partial<Holding> => ({ commands, typed: '' });
}

/** @param key a letter, or `Backspace` */
export function typeAhead(key: string) {
  return ({ typed }: Holding): Partial<Holding> => ({
    typed: key === 'Backspace' ? typed.slice(0, -1) : typed + key,
  });
}
