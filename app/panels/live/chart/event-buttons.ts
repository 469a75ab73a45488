/** The buttons for a machine's events, and which of them its present state accepts. */
import type { Json } from '../../../../sim-core/base/json.ts';
import type { StateDiagram } from '../../../../sim-core/run/display/inspect-machines.ts';
import { listChildMachines } from '../../../../sim-core/trace/words/user-script.ts';
import { listPaths } from '../../inspector/machine/highlights.ts';
import type { Item } from '../menus.ts';

export interface EventButton {
  readonly item: Item;
  /** True if an active state has a transition for the event. Its guard may still fail. */
  readonly isAccepted: boolean;
}

/** A machine with more events has buttons only for the accepted ones. Its menu has all. */
const MAX_BUTTONS = 8;

/**
 * @param value the machine's state, or null if its node is down
 * @param runtime has the running child machines, which accept all their events, such as `kyc/SEND`
 */
export function listEventButtons(
  items: readonly Item[],
  { root, transitions }: StateDiagram,
  value: Json,
  runtime: Json = null,
): EventButton[] {
  const active = listPaths(value);
  const isDone = root.states.some(({ path, kind }) => kind === 'final' && active.includes(path));
  const inputs = transitions
    .filter(({ from, on }) => on.kind === 'input' && (from === '' || active.includes(from)))
    .map(({ on }) => toCommand(on.name));
  const prefixes = listChildMachines(runtime)
    .flatMap(([ref, { actor }]) => [ref.slice(ref.lastIndexOf('/') + 1), String(actor)])
    .map((name) => `${toCommand(name)}/`);
  const buttons = items.map((item) => {
    const { command = '' } = item;
    const isMatch = (input: string): boolean =>
      input.endsWith('*') ? `${command}.`.startsWith(input.slice(0, -1)) : input === command;
    const isChilds =
      prefixes.some((prefix) => command.startsWith(prefix)) &&
      !transitions.some(({ on }) => toCommand(on.name) === command);
    return { item, isAccepted: value !== null && !isDone && (isChilds || inputs.some(isMatch)) };
  });
  return buttons.filter(({ isAccepted }) => isAccepted || items.length <= MAX_BUTTONS);
}

function toCommand(name: string): string {
  return name.replace(/\s+/g, '-');
}
