/**
 * Instructions for the tools that a challenge allows. Words in *stars* are the names of controls,
 * and words in `backquotes` are keys or text to type.
 */
import { formatTime } from '../../../sim-core/base/time.ts';
import type { ToolId } from '../../../sim-core/teaching/challenge.ts';
import { FAULT_DURATION } from '../../panels/editing/offers/edit.ts';
import { DELAY } from '../../panels/editing/offers/interventions.ts';

export interface ToolInstructions {
  readonly pointer: string;
  readonly keyboard: string;
}

const BRIEFLY = `for ${formatTime(FAULT_DURATION)}`;

export const TOOL_INSTRUCTIONS: Readonly<Record<ToolId, ToolInstructions>> = {
  drop: {
    pointer: viaMenu('an arrow', 'Drop'),
    keyboard: 'Select the message, then press `Delete`.',
  },
  delay: {
    pointer: viaMenu('an arrow', `Delay by ${formatTime(DELAY)}`),
    keyboard: `Select the message, press \`Shift F10\` and choose *Delay by ${formatTime(DELAY)}*.`,
  },
  duplicate: {
    pointer: viaMenu('an arrow', 'Duplicate'),
    keyboard: 'Select the message, press `Shift F10` and choose *Duplicate*.',
  },
  crash: {
    pointer: viaLaneMenu('Crash'),
    keyboard: 'Select an event of the node, then press `X`.',
  },
  'crash for': {
    pointer: viaLaneMenu('More', `Crash ${BRIEFLY}`),
    keyboard: viaCommands(`crash ${BRIEFLY}`),
  },
  'pause for': {
    pointer: viaLaneMenu('More', `Pause ${BRIEFLY}`),
    keyboard: viaCommands(`pause ${BRIEFLY}`),
  },
  fire: { pointer: viaLaneMenu('Fire … now'), keyboard: viaCommands('fires at') },
  collide: {
    pointer: viaLaneMenu('More', 'Targeted faults', 'Fire … together'),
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

function viaMenu(target: string, ...items: readonly string[]): string {
  return `Click or tap ${target}, and choose *${items.join('*, then *')}*.`;
}

function viaLaneMenu(...items: readonly string[]): string {
  return viaMenu('a point on a lane', ...items);
}

function viaCommands(search: string): string {
  const keys = `press \`Ctrl K\`, type \`${search}\``;
  return `Select an event at that time, ${keys} and choose from the list.`;
}
