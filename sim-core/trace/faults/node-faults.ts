/** Descriptors of the faults of nodes: their processes, clocks and disks. */
import { getFields } from '../../base/text/fields.ts';
import { formatList } from '../../base/text/format.ts';
import { canonical, type Json } from '../../base/json.ts';
import type { NodeId } from '../../base/names.ts';
import { formatRoundedTime, formatTime } from '../../base/time.ts';
import { readCrash } from '../../kernel/events/event.ts';
import { formatRange } from '../../network/describe-rule.ts';
import { FROZEN_CLOCK_PPM, type Fault, type FaultOfType } from '../../network/faults.ts';
import { describeSkipped } from '../user-events.ts';
import { assembleFault, type FaultDescriptors, type FaultEventDescriptor } from './descriptor.ts';
import type { Harm } from './harm.ts';
import { describeUnsynced, formatCommand } from './phrases.ts';

const CLOCK_EVENT = {
  kind: 'clock',
  required: ['node', 'data'],
  toFault: ({ node, data }) =>
    assembleFault({ type: 'by' in getFields(data) ? 'clockStep' : 'clockDrift', node }, data),
  summarise: ({ node }) => `the clock of ${node} changes`,
  transcribe: ({ data, text }) => {
    const { by, timers } = getFields(data);
    if (typeof by !== 'number') return `clock ${text}`;
    return `clock ${timers ? 'and timers ' : ''}${by < 0 ? '-' : '+'}${formatTime(Math.abs(by))}`;
  },
  sequenceDiagram: 'with data',
} satisfies FaultEventDescriptor;

export const NODE_FAULTS = {
  crash: {
    describe(fault, { nameNodes, isPast, isBrief }) {
      const subject = nameNodes([fault.node]);
      // Only a fault that was read from an event can be an exit.
      if ('exit' in fault) return `${subject} ${isPast ? 'exited' : 'exits'}`;
      const details = isBrief ? '' : describeUnsynced(fault.unsynced);
      return `${subject} ${isPast ? 'crashed' : 'crashes'}${details}`;
    },
    explain: () => 'It lost its memory, and handles nothing until it restarts.',
    mark: '',
    describeAction: ({ node, unsynced }) => ({
      action: `crash ${node}`,
      details: unsynced === 'torn' ? ', tearing any unsynced writes' : '',
      namesRole: true,
    }),
    describeStanding: ({ node }) => `${node} is down`,
    listHarms: ({ node }) => [
      { kinds: ['crash'], node, action: `crashed ${node}`, lastsUntilEnd: true },
    ],
    interrupts: true,
    listNodes: listOwnNode,
    isEndedBy: onSameNode('restart'),
    event: {
      kind: 'crash',
      required: ['node'],
      toFault: ({ node, data }) => assembleFault({ type: 'crash', node }, data),
      transcribe: ({ data }) => `✕ ${formatCrash(data)}`,
    },
  },

  restart: {
    describe: ({ node, disk }, { nameNodes, isPast, isBrief }) =>
      `${nameNodes([node])} ${isPast ? 'restarted' : 'restarts'}${isBrief ? '' : tellDisk(disk)}`,
    explain: ({ disk }) =>
      disk ? 'It lost its disk.' : 'It kept only what it had written to disk.',
    mark: 'restarts',
    describeAction: ({ node, disk }) => ({ action: `restart ${node}`, details: tellDisk(disk) }),
    listHarms({ node, disk }) {
      const action = `restarted ${node}${tellDisk(disk)}`;
      return [{ kinds: disk ? ['restart', 'disk-loss'] : ['restart'], node, action }];
    },
    listNodes: listOwnNode,
    event: {
      kind: 'restart',
      required: ['node'],
      toFault: ({ node, data }) => assembleFault({ type: 'restart', node }, data),
      transcribe: ({ data }) => `↻ restart${data === null ? '' : ', disk empty'}`,
    },
  },

  pause: {
    describe: ({ node }, { nameNodes }) => `${nameNodes([node])} is paused`,
    explain: () => 'Its messages and timers wait until it resumes.',
    mark: '',
    describeAction: ({ node }) => ({ action: `pause ${node}`, namesRole: true }),
    describeStanding: ({ node }) => `${node} is paused`,
    listHarms: ({ node }, isEndless) => [
      {
        kinds: isEndless ? ['pause', 'crash'] : ['pause'],
        node,
        action: `paused ${node}`,
        lastsUntilEnd: true,
      },
    ],
    interrupts: true,
    listNodes: listOwnNode,
    isEndedBy: onSameNode('resume', 'crash'),
    event: {
      kind: 'pause',
      required: ['node'],
      toFault: ({ node }) => ({ type: 'pause', node }),
      transcribe: () => '‖ pause',
    },
  },

  resume: {
    describe: ({ node }, { nameNodes, isPast }) =>
      `${nameNodes([node])} ${isPast ? 'resumed' : 'resumes'}`,
    explain: () => 'It kept its memory during the pause.',
    mark: 'resumes',
    describeAction: ({ node }) => ({ action: `resume ${node}` }),
    listHarms: () => [],
    listNodes: listOwnNode,
    event: {
      kind: 'resume',
      required: ['node'],
      toFault: ({ node }) => ({ type: 'resume', node }),
      transcribe: () => '▸ resume',
    },
  },

  clockStep: {
    describe({ node, by, timers }, { nameNodes }) {
      const direction = by < 0 ? 'back' : 'forward';
      const what = timers ? 'clock and timers jump' : 'clock jumps';
      return `${nameNodes([node])}’s ${what} ${direction} by ${formatTime(Math.abs(by))}`;
    },
    describeAction: ({ node, by, timers }) => ({
      action: `move ${node}’s clock${timers ? ' and timers' : ''}`,
      details: ` ${by < 0 ? 'back' : 'forward'} by ${formatRoundedTime(Math.abs(by))}`,
    }),
    listHarms: listClockHarms,
    listNodes: listOwnNode,
    event: CLOCK_EVENT,
  },

  clockDrift: {
    describe({ node, ppm }, { nameNodes }) {
      const clock = `${nameNodes([node])}’s clock`;
      if (ppm === 0) return `${clock} stops drifting`;
      if (ppm === FROZEN_CLOCK_PPM) return `${clock} stops`;
      return `${clock} ${ppm < 0 ? 'loses' : 'gains'} ${Math.abs(ppm)} µs per second`;
    },
    describeAction({ node, ppm }) {
      const clock = `${node}’s clock`;
      if (ppm === FROZEN_CLOCK_PPM) return { action: `stop ${clock}` };
      if (ppm === 0) return { action: `end the drift of ${clock}` };
      const action = `${ppm < 0 ? 'slow down' : 'speed up'} ${clock}`;
      return { action, details: ` by ${Number((Math.abs(ppm) / 10_000).toPrecision(3))}%` };
    },
    listHarms: listClockHarms,
    listNodes: listOwnNode,
    isEndedBy: onSameNode('clockDrift'),
    event: CLOCK_EVENT,
  },

  slowSync: {
    describe: ({ node, range }, { nameNodes }) =>
      `${nameNodes([node])}’s disk takes ${formatRange(range)} to sync`,
    describeAction: ({ node, range }) => ({
      action: `change ${node}’s disk`,
      details: `: a sync now takes ${formatRange(range)}`,
    }),
    listHarms: ({ node, range }, isEndless) =>
      range.high === 0
        ? []
        : [{ kinds: ['delay'], node, action: `slowed ${node}’s disk`, lastsUntilEnd: isEndless }],
    listNodes: listOwnNode,
    isEndedBy: onSameNode('slowSync'),
    event: {
      kind: 'slowSync',
      required: ['node', 'data'],
      toFault: ({ node, data }) => assembleFault({ type: 'slowSync', node }, { range: data }),
      summarise: ({ node }) => `the disk of ${node} changes speed`,
      transcribe: ({ text }) => `disk ${text}`,
      sequenceDiagram: 'omitted',
    },
  },

  command: {
    describe: (command, { nameNodes }) =>
      `${nameNodes([command.node])} runs “${formatCommand(command)}”`,
    describeAction(command) {
      const label = `run “${formatCommand(command)}”`;
      return { action: `${label} on ${command.node}`, label };
    },
    listHarms: () => [],
    listNodes: listOwnNode,
    event: {
      kind: 'command',
      required: ['node', 'data'],
      toFault: ({ node, data }) => assembleFault({ type: 'command', node }, data),
      summarise: ({ node, data }) => `${node} runs “${formatCommandData(data)}”`,
      transcribe: ({ data }) => `command ${formatCommandData(data)}`,
    },
  },

  liveness: {
    describe: ({ core }, { nameNodes }) =>
      `${nameNodes(core) || 'none'} recover, and all other faults become permanent`,
    describeAction: ({ core }) => ({
      action: `repair ${formatList(core)}`,
      details: ', and make all other faults permanent',
    }),
    listHarms: () => [],
    listNodes: ({ core }) => core,
    event: {
      kind: 'liveness',
      required: ['data'],
      toFault: ({ data }) => assembleFault({ type: 'liveness' }, data),
      summarise: () => 'the core nodes recover, and all other faults become permanent',
      transcribe: ({ text }) => `liveness ${text}`,
      sequenceDiagram: 'omitted',
    },
  },
} satisfies Partial<FaultDescriptors>;

function listClockHarms({ node }: { readonly node: NodeId }): Harm[] {
  return [{ kinds: ['clock'], node, action: `changed ${node}’s clock` }];
}

/** A recording's data is validated like a fault. */
function formatCommandData(data: Json): string {
  return data === null ? '' : formatCommand(data as Pick<FaultOfType<'command'>, 'name' | 'args'>);
}

function tellDisk(disk: 'empty' | undefined): string {
  return disk ? ' with an empty disk' : '';
}

function listOwnNode({ node }: { readonly node: NodeId }): readonly NodeId[] {
  return [node];
}

function onSameNode(...types: Fault['type'][]) {
  return ({ node }: { readonly node: NodeId }, later: Fault): boolean =>
    types.includes(later.type) && 'node' in later && later.node === node;
}

/** Describes a crash, including a mid-step crash point or torn writes. */
function formatCrash(data: Json): string {
  const { after, exit, unsynced } = readCrash(data);
  if (exit !== undefined) return `exit ${exit}`;
  const torn = unsynced === 'torn' ? ', unsynced writes torn' : '';
  const when = after === undefined ? describeSkipped(data) : ` after ${canonical(after)}`;
  return `crash${when}${torn}`;
}
