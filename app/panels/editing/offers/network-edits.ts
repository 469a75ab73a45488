/** Edits of the whole network. */
import { ratio } from '../../../../sim-core/base/random/integers.ts';
import { ms } from '../../../../sim-core/base/time.ts';
import type { RandomPartition, Intervention } from '../../../../sim-core/spec/spec.ts';
import { edit, faultEdit, conditionsEdit, type Edit, type EditGroup } from './edit.ts';
import { allNodes, formatSince, type EditContext } from './edit-context.ts';
import { listFaultEdits } from './fault-editors.ts';

export function networkGroup(context: EditContext): EditGroup {
  const name = `The whole network, ${formatSince(context)}`;
  return {
    about: 'network',
    name,
    sections: [listFaultEdits('network', context), randomPartitionEdits(context)],
  };
}

export function conditionsGroup(context: EditContext): EditGroup {
  const name = `Loss and latency, ${formatSince(context)}`;
  return { about: 'network', name, sections: [conditionsEdits(context)] };
}

export function randomFaultGroup(context: EditContext): EditGroup {
  const name = 'Random faults, whole run';
  return { about: 'network', name, sections: [randomFaultEdits(context)] };
}

const SHAPES: Readonly<Record<Exclude<RandomPartition['shape'], 'reaches'>, string>> = {
  isolate: 'Isolate a random node',
  halves: 'Split into random halves',
  bridge: 'Random split with one bridge node',
  majorityRing: 'Random ring of majorities',
};

/** Minimum number of nodes at which each shape differs from the simpler ones. */
const MIN_NODES = { isolate: 2, halves: 2, bridge: 3, majorityRing: 4 } as const;

function randomPartitionEdits({ run, at }: EditContext): readonly Edit[] {
  const of = allNodes(run);
  const shapes = (['isolate', 'halves', 'bridge', 'majorityRing'] as const).filter(
    (shape) => of.length >= MIN_NODES[shape],
  );
  const ring = { type: 'majorityRing', ring: of } as const;
  const [node] = of;
  return [
    ...shapes.map((shape) =>
      faultEdit(
        SHAPES[shape],
        at,
        { type: 'partition', wall: { type: 'drawn', shape, of } },
        `random partition ${shape}`,
      ),
    ),
    ...(of.length >= MIN_NODES.majorityRing
      ? [
          faultEdit(
            'Each node sees a different majority',
            at,
            { type: 'partition', wall: ring },
            'ring',
          ),
        ]
      : []),
    ...(node !== undefined && of.length > 1
      ? [
          faultEdit(
            `${node} reaches only a random subset`,
            at,
            { type: 'partition', wall: { type: 'drawn', shape: 'reaches', of, node } },
            'random partition reaches',
          ),
        ]
      : []),
  ];
}

function conditionsEdits({ run, at }: EditContext): readonly Edit[] {
  const chance = ratio(1, 5);
  const by = { low: 0, high: ms(50) };
  const slow = { shape: 'uniform', low: ms(20), high: ms(80) } as const;
  const tail = {
    shape: 'bimodal',
    usual: { low: ms(1), high: ms(5) },
    tail: { low: ms(50), high: ms(200) },
    chance: ratio(1, 10),
  } as const;
  const changed = run.spec.interventions.some(changesConditions);
  return [
    conditionsEdit('20% lost', at, { type: 'loss', chance }),
    conditionsEdit('20% duplicated', at, { type: 'duplication', chance }),
    conditionsEdit('20% reordered', at, { type: 'reordering', chance, by }),
    conditionsEdit('Latency: 20 to 80 ms', at, { type: 'latency', latency: slow }),
    conditionsEdit('Long tail: 10% delayed', at, { type: 'latency', latency: tail }),
    conditionsEdit('Uneven links: up to 50 ms apart', at, { type: 'offset', range: by }),
    conditionsEdit('Bandwidth: 10 kB/s', at, { type: 'bandwidth', bytesPerSecond: 10_000 }),
    conditionsEdit('Link capacity 2: drop the newest', at, {
      type: 'capacity',
      messages: 2,
      whenFull: 'drop newest',
    }),
    conditionsEdit('Connections time out after 20 ms', at, {
      type: 'connection',
      connect: { low: ms(1), high: ms(5) },
      patience: ms(20),
    }),
    ...(changed ? [conditionsEdit('Restore initial conditions', at)] : []),
  ];
}

function changesConditions(intervention: Intervention): boolean {
  return intervention.do === 'fault' && intervention.fault.type === 'weather';
}

type RandomFaultKind = Extract<Intervention, { readonly do: 'swarm' }>['kinds'][number];

const RANDOM_FAULT_LABELS: Readonly<Record<RandomFaultKind, string>> = {
  loss: 'losses',
  duplication: 'duplicates',
  reordering: 'reordering',
  slowness: 'slowness',
  clog: 'clogs',
  partition: 'partitions',
  crash: 'crashes',
  pause: 'pauses',
  clock: 'clocks',
  slowSync: 'slow disks',
};

/** Offers random faults of a random mix of kinds, and of each single kind. */
function randomFaultEdits({ run }: EditContext): readonly Edit[] {
  const kinds = Object.keys(RANDOM_FAULT_LABELS) as RandomFaultKind[];
  const until = Math.max(1, run.trace.ends);
  const offerKinds = (
    short: string,
    randomFaultKinds: readonly RandomFaultKind[],
    on: ReturnType<typeof ratio>,
  ) => edit('swarm', short, { do: 'swarm', kinds: randomFaultKinds, on, until });
  return [
    offerKinds('All kinds', kinds, ratio(1, 2)),
    ...kinds.map((kind) => offerKinds(`Only ${RANDOM_FAULT_LABELS[kind]}`, [kind], ratio(1, 1))),
  ];
}
