/** The selected tool, and the menu that is open: neither is in a link. */
import { createStore } from 'zustand/vanilla';
import type { EditTarget } from './offers/place.ts';
import type { ToolId } from './tools.ts';
import type { ClientPoint } from '../timeline/props.ts';
import type { OpenRun, OpenRecording } from '../run/open-run.ts';

export interface Holding {
  /** A click does this, until it is put down. */
  readonly tool: ToolId | null;
  readonly menu: OpenMenu | null;
  /** Whether every command is listed, to be searched. */
  readonly commands: boolean;
  /** What was typed before that list was there. */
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

/** A tool is taken up; the one that is held already is put down. */
export function takeUp(tool: ToolId) {
  return (now: Holding): Partial<Holding> => ({ tool: now.tool === tool ? null : tool });
}

export function putDown(): Partial<Holding> {
  return { tool: null };
}

export function openMenu(run: OpenRun, target: EditTarget, at: ClientPoint) {
  return (): Partial<Holding> => ({ menu: { run, target, at } });
}

/** A menu of a run that has gone is no menu: its event may not be in the next one. */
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
