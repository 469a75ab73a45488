/** The live screen's open menu and its hint, and the functions that act for the user. */
import type { LiveAction } from '../../../sim-core/run/live/actions.ts';
import { hasStatechart } from '../../model/run/diagram-settings.ts';
import type { OpenRecording } from '../../model/run/open-run.ts';
import { findSpanByEvent } from '../../model/trace-index/trace-index.ts';
import { holdLive, perform } from '../../session/live/controls.ts';
import { live } from '../../session/live/live.ts';
import type { ClientPoint, ToolTarget } from '../../timeline/props.ts';
import { createStore } from '../../ui/page/state.ts';
import { buildHealMenu, buildMessageMenu, buildNodeMenu, buildPartitionMenu } from './menus.ts';
import type { Item, Menu, MenuContext } from './menus.ts';
import { drawOnNextFrame } from '../../ui/page/frames.ts';

export type BuildMenu = (context: MenuContext) => Menu;

export interface OpenMenu {
  readonly id: number;
  readonly build: BuildMenu;
  readonly at: ClientPoint;
  /** Lets the clock run again. */
  readonly release: () => void;
  /** Undoes the selection that the menu's click made. */
  readonly deselect?: (() => void) | undefined;
}

interface ActingState {
  readonly menu: OpenMenu | null;
  /** Why the latest action was refused, and where the user gave it. */
  readonly hint: { readonly text: string; readonly at: ClientPoint } | null;
  /** The lane whose statechart is shown. It is -1 for none, and null until the user chooses. */
  readonly lane: number | null;
  /** The text in the console. */
  readonly draft: string;
  /** True if the console is open on a screen that starts without it. */
  readonly showsConsole: boolean;
}

export const acting = createStore<ActingState>(() => ({
  menu: null,
  hint: null,
  lane: null,
  draft: '',
  showsConsole: false,
}));

export const CONSOLE_ID = 'live-console';

/** The clock is paused while a menu is open. */
export function openMenu(build: BuildMenu, at: ClientPoint, deselect?: () => void): void {
  const release = holdLive();
  const id = (acting.getState().menu?.id ?? 0) + 1;
  closeMenu();
  acting.setState({ menu: { id, build, at, release, deselect }, hint: null });
}

export function closeMenu(): void {
  const { menu } = acting.getState();
  if (!menu) return;
  acting.setState({ menu: null });
  menu.release();
}

/** Opens the actions on what was clicked in the topology or the timeline, and selects its node. */
export function openTarget(run: OpenRecording, target: ToolTarget, at: ClientPoint): void {
  const choice = chooseMenu(run, target);
  const point = { x: at.x, y: at.y };
  if (typeof choice !== 'number') return openMenu(choice, point);
  const { lane } = acting.getState();
  const name = run.trace.nodes[choice]?.name ?? '';
  openMenu(
    (context) => buildNodeMenu(name, context),
    point,
    () => acting.setState({ lane }),
  );
  selectLane(choice);
}

/** Shows a node's statechart, if it has one. */
export function selectLane(lane: number): void {
  const { run } = live.getState();
  if (run && hasStatechart(run, lane)) acting.setState({ lane });
}

/** Returns the menu, or the lane for a node's menu. */
function chooseMenu({ trace, spans }: OpenRecording, target: ToolTarget): BuildMenu | number {
  if (target.on === 'gap') return buildPartitionMenu;
  const span = target.on === 'event' ? findSpanByEvent(trace, spans, target.event) : null;
  if (span) {
    const { node: from, peer: to, type, n } = trace.event(span.sent);
    return (context) => buildMessageMenu({ from, to, type, n, copy: span.copy }, context);
  }
  if (target.on === 'event' && trace.kind(target.event) === 'partition') return buildHealMenu;
  const lane = target.on === 'lane' ? target.lane : trace.lane(target.event);
  return lane < 0 ? buildPartitionMenu : lane;
}

/** Performs actions, or shows at a point why they are refused. Returns true if they were done. */
export async function act(at: ClientPoint, ...actions: (LiveAction | string)[]): Promise<boolean> {
  const done = await perform(...actions);
  acting.setState({ hint: done.ok ? null : { text: done.error, at } });
  return done.ok;
}

export function chooseItem({ action }: Item, at: ClientPoint): void {
  // A user who clicks a node to crash it wants to see the whole cluster react.
  const isInput = typeof action === 'string' || ['command', 'timeout'].includes(action.type);
  if (!isInput) acting.getState().menu?.deselect?.();
  if (typeof action !== 'string') return void act(at, action);
  acting.setState({ draft: action, showsConsole: true });
  focusConsole();
}

export function toggleConsole(): void {
  acting.setState(({ showsConsole }) => ({ showsConsole: !showsConsole }));
  focusConsole();
}

/** Waits until the console is on the screen. */
function focusConsole(): void {
  drawOnNextFrame(() => document.getElementById(CONSOLE_ID)?.focus());
}

/** Returns the point below a button. */
export function locate({ currentTarget }: { readonly currentTarget: Element }): ClientPoint {
  const { left, width, bottom } = currentTarget.getBoundingClientRect();
  return { x: left + width / 2, y: bottom };
}
