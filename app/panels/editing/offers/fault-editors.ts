/**
 * The page's fault descriptors: what each fault adds to the edit menus, and which numbers the
 * user can change. A section of a menu lists its faults in the order of this table. Partitions and
 * network conditions also have whole menus of their own (`link-edits.ts`, `network-edits.ts`).
 */
import type { NodeId } from '../../../../sim-core/base/names.ts';
import { formatTime, ms, type Micros } from '../../../../sim-core/base/time.ts';
import type { Fault, FaultOfType } from '../../../../sim-core/spec/spec.ts';
import { allNodes, type EditContext } from './edit-context.ts';
import { conditionsEdit, FAULT_DURATION, faultEdit, type Edit } from './edit.ts';
import { MAX_DRIFT, MAX_RANGE, MAX_TIME, timeField, type NumberField } from './number-field.ts';

/** Returns the edits of all faults for one section of a menu. */
export function listFaultEdits<Section extends keyof Targets>(
  section: Section,
  target: Targets[Section],
): Edit[] {
  return Object.entries<FaultEditor>(EDITORS).flatMap(([type, editor]) => {
    const offers: Offers<Fault> = editor;
    // The table's type ensures that the fields belong to this type of fault.
    const offer: Offer<Fault> = (short, fields, id) =>
      faultEdit(short, target.at, { type, ...fields } as Fault, id);
    return offers[section]?.(offer, target).filter((edit) => edit !== false) ?? [];
  });
}

export function listFaultNumbers(fault: Fault): readonly NumberField<Fault>[] {
  const editor: FaultEditor = EDITORS[fault.type];
  return editor.numbers?.(fault) ?? [];
}

export interface NodeTarget extends EditContext {
  readonly node: NodeId;
  readonly down: boolean;
  readonly paused: boolean;
}

/** The sections of the menus, each with the target of its edits. */
interface Targets {
  process: NodeTarget;
  temporary: NodeTarget;
  dataLoss: NodeTarget;
  messages: NodeTarget;
  clock: NodeTarget;
  disk: NodeTarget;
  link: EditContext & { readonly from: NodeId; readonly to: NodeId };
  network: EditContext;
}

/** Creates an edit that injects the descriptor's own fault at the target's time. */
type Offer<Own> = (short: string, fields: Omit<Own, 'type'>, id?: string) => Edit;

/** An entry is false if the edit does not apply to the target. */
type Offers<Own> = {
  readonly [Section in keyof Targets]?: (
    offer: Offer<Own>,
    target: Targets[Section],
  ) => (Edit | false)[];
};

interface FaultEditor<Own = Fault> extends Offers<Own> {
  numbers?(fault: Own): readonly NumberField<Own>[];
}

const EDITORS: { readonly [Type in Fault['type']]: FaultEditor<FaultOfType<Type>> } = {
  partition: {
    messages(offer, { run, node }) {
      const others = allNodes(run).filter((name) => name !== node);
      const half = Math.ceil(others.length / 2);
      const sides = [others.slice(0, half), others.slice(half)] as const;
      return [
        offer('Isolate', { wall: { type: 'isolate', node } }, 'isolate'),
        offer('Block outgoing', { wall: { type: 'oneWay', from: [node], to: others } }, 'mute'),
        offer('Block incoming', { wall: { type: 'oneWay', from: others, to: [node] } }, 'deaf'),
        others.length > 1 &&
          offer('Make it the only bridge', { wall: { type: 'bridge', node, sides } }, 'bridge'),
      ];
    },
  },

  heal: {
    network: (offer, { moment }) => [
      moment.partitions.length > 0 && offer('Heal all partitions', {}),
    ],
  },

  unclog: {
    network: (offer, { moment }) => [
      moment.intervals.some(({ kind }) => kind === 'clogged') && offer('Release held messages', {}),
    ],
  },

  clog: {
    messages: (offer, { node }) => [
      offer('Hold outgoing', { from: node }, 'clog out'),
      offer('Hold incoming', { to: node }, 'clog in'),
    ],
    link: (offer, { from, to }) => [
      offer(`Hold messages from ${from} to ${to}`, { from, to }),
      offer(`Hold messages from ${to} to ${from}`, { from: to, to: from }),
    ],
    network: (offer) => [offer('Hold every message', {})],
  },

  swizzle: {
    network: (offer, { run }) => [
      offer('Hold and release each node in turn', { nodes: allNodes(run), over: ms(100) }),
    ],
    numbers: (fault) => [timeField('within', fault.over, (over) => ({ ...fault, over }))],
  },

  reset: {
    link: (offer, { run, from, to }) => [
      run.links === 'ordered' && offer('Reset the connection', { between: [from, to] }),
    ],
  },

  weather: {
    link: (_, { at, from, to }) => [
      conditionsEdit(`Latency from ${from} to ${to}: 50 ms`, at, {
        type: 'latency',
        latency: { shape: 'fixed', micros: ms(50) },
        from,
        to,
      }),
      conditionsEdit(`Bandwidth from ${from} to ${to}: 10 kB/s`, at, {
        type: 'bandwidth',
        bytesPerSecond: 10_000,
        from,
        to,
      }),
    ],
  },

  crash: {
    process: (offer, { node, down }) => [!down && offer('Crash', { node })],
    temporary: (_, target) => [!target.down && temporaryEdit('Crash', 'crash', 'restart', target)],
    dataLoss: (offer, { node, down }) =>
      (['lost', 'torn'] as const).map(
        (unsynced) =>
          !down &&
          offer(`Crash, unsynced writes ${unsynced}`, { node, unsynced }, `crash ${unsynced}`),
      ),
  },

  restart: {
    process: (offer, { node, down }) => [down && offer('Restart', { node })],
    dataLoss: (offer, { node, down }) => [
      down && offer('Restart with an empty disk', { node, disk: 'empty' }, 'restart empty'),
    ],
  },

  pause: {
    process: (offer, { node, down, paused }) => [!down && !paused && offer('Pause', { node })],
    temporary: (_, target) => [
      !target.down && !target.paused && temporaryEdit('Pause', 'pause', 'resume', target),
    ],
  },

  resume: {
    process: (offer, { node, paused }) => [paused && offer('Resume', { node })],
  },

  clockStep: {
    clock: (offer, { node }) => [
      offer('Clock jumps 100 ms forward', { node, by: ms(100) }, 'clock'),
      offer('Clock jumps 100 ms back', { node, by: -ms(100) }, 'clock'),
    ],
    numbers: (fault) => [timeField('by', fault.by, (by) => ({ ...fault, by }), -MAX_TIME)],
  },

  clockDrift: {
    clock: (offer, { node }) => [
      offer('Clock runs 10% fast', { node, ppm: 100_000 }, 'drift'),
      offer('Clock runs 10% slow', { node, ppm: -100_000 }, 'drift'),
      offer('Clock stops drifting', { node, ppm: 0 }, 'drift'),
    ],
    numbers: (fault) => [
      {
        name: 'drift',
        unit: 'ppm',
        value: fault.ppm,
        least: -MAX_DRIFT,
        most: MAX_DRIFT,
        with: (ppm) => ({ ...fault, ppm }),
      },
    ],
  },

  slowSync: {
    disk: (offer, { node }) => [
      offer('Slow disk: 10 ms to sync', { node, range: { low: ms(10), high: ms(10) } }),
      offer('Disk syncs instantly', { node, range: { low: 0, high: 0 } }),
    ],
    numbers(fault) {
      const { low, high } = fault.range;
      const range = (low: Micros, high: Micros) => ({ ...fault, range: { low, high } });
      return [
        { ...timeField('at least', low, (least) => range(least, high)), most: high },
        { ...timeField('at most', high, (most) => range(low, most), low), most: low + MAX_RANGE },
      ];
    },
  },

  // The live screen offers commands.
  command: {},

  liveness: {
    network: (offer, { run }) => [
      offer('Heal permanently and require convergence', { core: allNodes(run) }),
    ],
  },
};

function temporaryEdit(
  verb: string,
  type: 'crash' | 'pause',
  repair: 'restart' | 'resume',
  { node, at }: NodeTarget,
): Edit {
  return {
    id: `${type} for a while`,
    short: `${verb} for ${formatTime(FAULT_DURATION)}`,
    title: `${verb} ${node} at ${formatTime(at)} for ${formatTime(FAULT_DURATION)}`,
    interventions: [
      { do: 'fault', at, fault: { type, node } },
      { do: 'fault', at: at + FAULT_DURATION, fault: { type: repair, node } },
    ],
  };
}
