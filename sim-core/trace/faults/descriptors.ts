/**
 * Fault descriptors. Transcripts, recordings, exports, script validation, shrinking and the page
 * all read this table, so they need no case for a new fault.
 *
 * A fault's behaviour (`kernel/inject-fault.ts`) and its schema (`spec/fault-schema.ts`) are not
 * here, because the page must not load the kernel, and it parses a link before it loads this table.
 */
import { getFields } from '../../base/fields.ts';
import { formatList } from '../../base/format.ts';
import { canonical, type Json } from '../../base/json.ts';
import type { NodeId } from '../../base/names.ts';
import { formatTime } from '../../base/time.ts';
import { readCrash, type EventKind, type TraceEvent } from '../../kernel/event.ts';
import { describeRule, formatRange } from '../../network/describe-rule.ts';
import {
  FROZEN_CLOCK_PPM,
  isUncloggedBy,
  type Fault,
  type FaultOfType,
} from '../../network/faults.ts';
import { listPartitionNodes } from '../../network/partitions.ts';
import type { LinkFilter } from '../../network/rules.ts';
import { describeSkipped } from '../user-events.ts';
import type { FaultDescriptor, FaultEventDescriptor } from './descriptor.ts';
import {
  describeLinks,
  describeNode,
  describePartition,
  describeUnsynced,
  formatCommand,
} from './phrases.ts';

export type FaultEventKind = (typeof FAULTS)[Fault['type']]['event']['kind'];

/** A table with an entry for each kind of event that no descriptor covers. */
export type ByOtherKind<Entry> = Readonly<Record<Exclude<EventKind, FaultEventKind>, Entry>>;

export function getDescriptor({ type }: Fault): FaultDescriptor {
  const descriptors: Descriptors = FAULTS;
  return descriptors[type];
}

export function isFaultEvent(kind: EventKind): kind is FaultEventKind {
  return Object.hasOwn(FAULT_EVENTS, kind);
}

/** Returns the fault that an event records, or null for any other event. */
export function readFault(event: TraceEvent): Fault | null {
  return isFaultEvent(event.kind) ? FAULT_EVENTS[event.kind].toFault(event) : null;
}

type Descriptors = { readonly [Type in Fault['type']]: FaultDescriptor<FaultOfType<Type>> };

const CLOG_EVENT = {
  kind: 'clog',
  required: ['data'],
  toFault: ({ data }) => assemble({ type: 'clog' }, data),
  summarise: () => 'links are clogged',
  transcribe: ({ text }) => `clog ${text}`,
  sequenceDiagram: 'with data',
} satisfies FaultEventDescriptor;

const CLOCK_EVENT = {
  kind: 'clock',
  required: ['node', 'data'],
  toFault: ({ node, data }) =>
    assemble({ type: 'by' in getFields(data) ? 'clockStep' : 'clockDrift', node }, data),
  summarise: ({ node }) => `the clock of ${node} changes`,
  transcribe: ({ data, text }) => {
    const { by, timers } = getFields(data);
    if (typeof by !== 'number') return `clock ${text}`;
    return `clock ${timers ? 'and timers ' : ''}${by < 0 ? '-' : '+'}${formatTime(Math.abs(by))}`;
  },
  sequenceDiagram: 'with data',
} satisfies FaultEventDescriptor;

const FAULTS = {
  partition: {
    describe: ({ wall }) => describePartition(wall),
    listNodes: ({ wall }) => listPartitionNodes(wall),
    isEndedBy: (_, { type }) => type === 'heal',
    event: {
      kind: 'partition',
      required: ['data'],
      toFault: ({ data }) => assemble({ type: 'partition' }, { wall: data }),
      summarise: () => 'a partition starts',
      transcribe: ({ text }) => `partition ${text}`,
    },
  },

  heal: {
    describe: () => 'all partitions heal',
    listNodes: () => [],
    releasesMessages: true,
    event: {
      kind: 'heal',
      required: [],
      toFault: () => ({ type: 'heal' }),
      summarise: () => 'all partitions heal',
      // Only a recording can heal a single partition.
      transcribe: ({ text }) => (text === '' ? 'all partitions heal' : `partition heals ${text}`),
    },
  },

  clog: {
    describe: (links) => `${describeLinks(links)} are held`,
    listNodes: listEndpoints,
    isEndedBy: (links, later) => later.type === 'unclog' && isUncloggedBy(links, later),
    releasesMessages: true,
    event: CLOG_EVENT,
  },

  unclog: {
    describe: (links) => `${describeLinks(links)} are released`,
    listNodes: listEndpoints,
    releasesMessages: true,
    event: {
      kind: 'unclog',
      required: ['data'],
      toFault: ({ data }) => assemble({ type: 'unclog' }, data),
      summarise: () => 'links are unclogged',
      transcribe: ({ text }) => `unclog ${text}`,
      sequenceDiagram: 'with data',
    },
  },

  swizzle: {
    describe: ({ nodes, over }) =>
      `${formatList(nodes) || 'none'} are clogged in turn, within ${formatTime(over)}`,
    listNodes: ({ nodes }) => nodes,
    event: CLOG_EVENT,
  },

  reset: {
    describe: ({ between }) =>
      `the connection between ${between.map(describeNode).join(' and ')} breaks`,
    listNodes: ({ between }) => between,
    event: {
      kind: 'linkDown',
      required: ['node', 'peer'],
      toFault: ({ node, peer }) => ({ type: 'reset', between: [node, peer] }),
      summarise: ({ node, peer }) => `the connection between ${node} and ${peer} breaks`,
      transcribe: () => '✕ connection broken',
    },
  },

  weather: {
    describe: ({ rules }) =>
      rules.length === 0
        ? 'the network returns to its initial conditions'
        : `the network changes: ${rules.map(describeRule).join(', ')}`,
    listNodes: ({ rules }) => rules.flatMap(listEndpoints),
    isEndedBy: (_, { type }) => type === 'weather',
    event: {
      kind: 'weather',
      required: ['data'],
      toFault: ({ data }) => assemble({ type: 'weather' }, data),
      summarise: () => 'the network conditions change',
      transcribe: ({ text }) => `network ${text}`,
      sequenceDiagram: 'omitted',
    },
  },

  crash: {
    describe: ({ node, unsynced }) => `${describeNode(node)} crashes${describeUnsynced(unsynced)}`,
    listNodes: listOwnNode,
    isEndedBy: onSameNode('restart'),
    event: {
      kind: 'crash',
      required: ['node'],
      toFault: ({ node, data }) => assemble({ type: 'crash', node }, data),
      summarise: ({ node }) => `${node} crashes`,
      transcribe: ({ data }) => `✕ ${formatCrash(data)}`,
    },
  },

  restart: {
    describe: ({ node, disk }) =>
      `${describeNode(node)} restarts${disk ? ' with an empty disk' : ''}`,
    listNodes: listOwnNode,
    event: {
      kind: 'restart',
      required: ['node'],
      toFault: ({ node, data }) => assemble({ type: 'restart', node }, data),
      summarise: ({ node }) => `${node} restarts`,
      transcribe: ({ data }) => `↻ restart${data === null ? '' : ', disk empty'}`,
    },
  },

  pause: {
    describe: ({ node }) => `${describeNode(node)} is paused`,
    listNodes: listOwnNode,
    isEndedBy: onSameNode('resume', 'crash'),
    event: {
      kind: 'pause',
      required: ['node'],
      toFault: ({ node }) => ({ type: 'pause', node }),
      summarise: ({ node }) => `${node} is paused`,
      transcribe: () => '‖ pause',
    },
  },

  resume: {
    describe: ({ node }) => `${describeNode(node)} resumes`,
    listNodes: listOwnNode,
    event: {
      kind: 'resume',
      required: ['node'],
      toFault: ({ node }) => ({ type: 'resume', node }),
      summarise: ({ node }) => `${node} resumes`,
      transcribe: () => '▸ resume',
    },
  },

  clockStep: {
    describe({ node, by, timers }) {
      const direction = by < 0 ? 'back' : 'forward';
      const what = timers ? 'clock and timers jump' : 'clock jumps';
      return `${describeNode(node)}’s ${what} ${direction} by ${formatTime(Math.abs(by))}`;
    },
    listNodes: listOwnNode,
    event: CLOCK_EVENT,
  },

  clockDrift: {
    describe({ node, ppm }) {
      const clock = `${describeNode(node)}’s clock`;
      if (ppm === 0) return `${clock} stops drifting`;
      if (ppm === FROZEN_CLOCK_PPM) return `${clock} stops`;
      return `${clock} ${ppm < 0 ? 'loses' : 'gains'} ${Math.abs(ppm)} µs per second`;
    },
    listNodes: listOwnNode,
    isEndedBy: onSameNode('clockDrift'),
    event: CLOCK_EVENT,
  },

  slowSync: {
    describe: ({ node, range }) =>
      `${describeNode(node)}’s disk takes ${formatRange(range)} to sync`,
    listNodes: listOwnNode,
    isEndedBy: onSameNode('slowSync'),
    event: {
      kind: 'slowSync',
      required: ['node', 'data'],
      toFault: ({ node, data }) => assemble({ type: 'slowSync', node }, { range: data }),
      summarise: ({ node }) => `the disk of ${node} changes speed`,
      transcribe: ({ text }) => `disk ${text}`,
      sequenceDiagram: 'omitted',
    },
  },

  command: {
    describe: (command) => `${describeNode(command.node)} runs “${formatCommand(command)}”`,
    listNodes: listOwnNode,
    event: {
      kind: 'command',
      required: ['node', 'data'],
      toFault: ({ node, data }) => assemble({ type: 'command', node }, data),
      summarise: ({ node, data }) => `${node} runs “${formatCommandData(data)}”`,
      transcribe: ({ data }) => `command ${formatCommandData(data)}`,
    },
  },

  liveness: {
    describe: ({ core }) =>
      `${formatList(core.map(describeNode)) || 'none'} recover, and all other faults become ` +
      'permanent',
    listNodes: ({ core }) => core,
    event: {
      kind: 'liveness',
      required: ['data'],
      toFault: ({ data }) => assemble({ type: 'liveness' }, data),
      summarise: () => 'the core nodes recover, and all other faults become permanent',
      transcribe: ({ text }) => `liveness ${text}`,
      sequenceDiagram: 'omitted',
    },
  },
} satisfies Descriptors;

/** The descriptors of events, by kind. The cast restores the keys that `fromEntries` loses. */
export const FAULT_EVENTS = Object.fromEntries(
  Object.values<Pick<FaultDescriptor, 'event'>>(FAULTS).map(({ event }) => [event.kind, event]),
) as Readonly<Record<FaultEventKind, FaultEventDescriptor>>;

/**
 * Adds an event's data to a fault. The kernel wrote that data from such a fault, or a recording's
 * reader validates the result. The given fields come first, and the data cannot replace them.
 */
function assemble(given: { type: Fault['type']; node?: NodeId }, data: Json): Fault {
  return { ...given, ...getFields(data), ...given } as Fault;
}

/** A recording's data is validated like a fault. */
function formatCommandData(data: Json): string {
  return data === null ? '' : formatCommand(data as Pick<FaultOfType<'command'>, 'name' | 'args'>);
}

function listEndpoints({ from, to }: LinkFilter): readonly NodeId[] {
  return [from, to].filter((name) => name !== undefined);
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
