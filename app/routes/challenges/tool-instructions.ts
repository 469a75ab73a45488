/**
 * Instructions for the tools that a challenge allows. Words in *stars* are the names of controls,
 * and words in `backquotes` are keys or text to type.
 */
import { formatTime } from '../../../sim-core/base/time.ts';
import type { ToolId } from '../../../sim-core/teaching/challenge.ts';
import { FAULT_DURATION } from '../../panels/editing/offers/edit.ts';
import { DELAY } from '../../panels/editing/offers/interventions.ts';
import { findTool, type ToolId as ToolbarId } from '../../panels/editing/tools.ts';

export interface ToolInstructions {
  /** The toolbar's tool, whose icon is shown with the instructions. */
  readonly icon?: ToolbarId;
  readonly pointer: string;
  readonly keyboard: string;
}

const BRIEFLY = `for ${formatTime(FAULT_DURATION)}`;

export const TOOL_INSTRUCTIONS: Readonly<Record<ToolId, ToolInstructions>> = {
  drop: {
    ...viaToolbar('drop', 'an arrow'),
    keyboard: 'Select the message, then press `Delete`.',
  },
  delay: {
    ...viaToolbar('delay', 'an arrow'),
    keyboard: `Select the message, press \`Shift F10\` and choose *Delay by ${formatTime(DELAY)}*.`,
  },
  duplicate: {
    ...viaToolbar('duplicate', 'an arrow'),
    keyboard: 'Select the message, press `Shift F10` and choose *Duplicate*.',
  },
  crash: {
    ...viaToolbar('crash', 'a point on a lane'),
    keyboard: 'Select an event of the node, then press `X`.',
  },
  'crash for': {
    pointer: viaLaneMenu(`Crash ${BRIEFLY}`),
    keyboard: viaCommands(`crash ${BRIEFLY}`),
  },
  'pause for': {
    pointer: viaLaneMenu(`Pause ${BRIEFLY}`),
    keyboard: viaCommands(`pause ${BRIEFLY}`),
  },
  fire: { pointer: viaLaneMenu('Fire … now'), keyboard: viaCommands('fires at') },
  collide: {
    pointer: viaLaneMenu('Targeted faults', 'Fire … together'),
    // At the end of a run, the edits of the whole network apply from its start.
    keyboard: 'Press `End`, then `Ctrl K`, type `same time` and choose from the first timers.',
  },
};

/** Returns the instructions that these tools share. */
export function listSharedInstructions(tools: readonly ToolId[]): readonly string[] {
  const hasDuration = tools.includes('crash for') || tools.includes('pause for');
  return [
    '`Home` selects the first event, and `←` and `→` select the others.',
    ...(hasDuration ? [DURATION] : []),
    '*Undo* or `Ctrl Z` takes an edit back.',
  ];
}

const DURATION =
  'For another duration, change the time of the restart or resume under *Your interventions* ' +
  'in the *Inspector*.';

function viaToolbar(icon: ToolbarId, target: string): Omit<ToolInstructions, 'keyboard'> {
  const name = findTool(icon)?.name ?? '';
  return { icon, pointer: `Choose *${name}* from the *Tools* above the diagram, then ${target}.` };
}

function viaLaneMenu(...items: readonly string[]): string {
  return `Right-click or long-press a point on a lane, and choose *${items.join('*, then *')}*.`;
}

function viaCommands(search: string): string {
  const keys = `press \`Ctrl K\`, type \`${search}\``;
  return `Select an event at that time, ${keys} and choose from the list.`;
}
