/**
 * One random edit, as a user makes it on the page: a fault together with its repair, if any. Half
 * of the edits are the most common ones, and the rest cover the page's other menus.
 */
import { ratio } from '../../../sim-core/base/random/integers.ts';
import type { NodeId } from '../../../sim-core/base/names.ts';
import { ms, type Micros } from '../../../sim-core/base/time.ts';
import type { TimedFault } from '../../../sim-core/kernel/schedule/script.ts';
import {
  clockDrift,
  crash,
  heal,
  isolate,
  oneWay,
  partition,
  pause,
  restart,
  resume,
} from '../../../sim-core/network/faults.ts';
import { RANDOM_FAULT_KINDS } from '../../../sim-core/network/random-faults.ts';
import type { Fault, Intervention, MessageName, Rule } from '../../../sim-core/spec/spec.ts';
import { getDescriptor } from '../../../sim-core/trace/faults/descriptors.ts';
import type { Picker } from './pick.ts';
import type { RunContents } from './random-faults.ts';

type Edit = readonly Intervention[];

/** The time, duration and node that an edit uses, if it needs them. */
interface Target {
  readonly at: Micros;
  readonly by: Micros;
  readonly node: NodeId;
}

const DURATIONS = [1, 10, 50, 200, 600, 3000].map(ms);

export function drawEdit(contents: RunContents, pick: Picker): Edit {
  const { nodes, messages, moments } = contents;
  const span = Math.max(1, moments.at(-1) ?? 0);
  const at = 1 + pick([pick(moments), pick.below(span)]);
  const by = pick([pick(DURATIONS), 1 + pick.below(Math.min(span, ms(10_000)))]);
  const target = { at, by, node: pick(nodes) };
  const reboot = inject(target, crash(target.node), restart(target.node));
  const common = [reboot, reboot, inject(target, pause(target.node), resume(target.node))];
  const others = listNodeEdits(contents, target, pick);
  if (messages.length > 0) {
    const message = drawMessage(messages, pick);
    common.push(
      [{ do: 'drop', ...message }],
      [{ do: 'duplicate', ...message }],
      [{ do: 'delay', by, ...message }],
      inject(target, isolate(target.node), heal()),
    );
    others.push(...listLinkEdits(message, target, pick), ...listNetworkEdits(nodes, target, pick));
  }
  return pick(pick([common, others]));
}

/** Pauses or isolates a node for good. */
export function drawOutage({ nodes, moments }: RunContents, pick: Picker): Edit {
  return [{ do: 'fault', at: 1 + pick(moments), fault: pick([pause, isolate])(pick(nodes)) }];
}

/** Ends one of a run's lasting faults early. Returns nothing if the run has no such fault. */
export function drawRepair(faults: readonly TimedFault[], ends: Micros, pick: Picker): Edit {
  const edits = faults.flatMap(({ at, fault }, index): Edit[] => {
    const repair = findRepair(fault);
    if (repair === null) return [];
    const isEnd = (later: TimedFault) => getDescriptor(fault).isEndedBy?.(fault, later.fault);
    const span = Math.max(1, (faults.slice(index + 1).find(isEnd)?.at ?? ends) - at);
    const after = 1 + pick.below(Math.min(span, pick([span, pick(DURATIONS)])));
    return [[{ do: 'fault', at: at + after, fault: repair }]];
  });
  return edits.length > 0 ? pick(edits) : [];
}

function findRepair(fault: Fault): Fault | null {
  if (fault.type === 'partition') return heal();
  if (fault.type === 'crash') return restart(fault.node);
  if (fault.type === 'pause') return resume(fault.node);
  if (fault.type === 'clog') return { ...fault, type: 'unclog' };
  return fault.type === 'weather' && fault.rules.length > 0 ? { type: 'weather', rules: [] } : null;
}

/** Injects the first fault at the target's time, and the second after its duration. */
function inject({ at, by }: Target, ...faults: readonly Fault[]): Edit {
  return faults.map((fault, index) => ({ do: 'fault', at: at + index * by, fault }));
}

/** Draws the type first, so that heartbeats do not crowd out the rare messages. */
function drawMessage(messages: readonly MessageName[], pick: Picker): MessageName {
  const type = pick([...new Set(messages.map((one) => one.type))]);
  return pick(messages.filter((one) => one.type === type));
}

function listNodeEdits({ timers, parts }: RunContents, target: Target, pick: Picker): Edit[] {
  const { at, by, node } = target;
  const sync = pick([ms(1), ms(10), by]);
  const slowDisk: Fault = { type: 'slowSync', node, range: { low: sync, high: sync } };
  const edits = [
    inject(target, crash(node)),
    inject(target, crash(node), restart(node, 'empty')),
    inject(target, { type: 'clockStep', node, by: pick([by, -by]) }),
    inject(target, clockDrift(node, pick.below(200_001) - 100_000)),
    inject(target, slowDisk),
    // Only a slow disk has unsynced writes to lose.
    [
      ...inject({ ...target, at: 0 }, slowDisk),
      ...inject(target, crash(node, pick(['lost', 'torn'] as const)), restart(node)),
    ],
  ];
  if (timers.length > 0) edits.push([{ do: 'hurry', at, ...pick(timers) }]);
  if (timers.length > 1) edits.push([{ do: 'collide', timers: [pick(timers), pick(timers)] }]);
  if (parts.length > 0) {
    const effect = pick(['persist', 'send', 'setTimer'] as const);
    const crashAfter = { ...pick(parts), effect, n: pick.below(3) };
    edits.push([{ do: 'crashAfter', crashAfter }, ...mayRestart(crashAfter.node, by, pick)]);
  }
  return edits;
}

function listLinkEdits(message: MessageName, target: Target, pick: Picker): Edit[] {
  const { at, by } = target;
  const { from, to, type, n } = message;
  const crashAt = (kind: 'send' | 'deliver', node: NodeId): Edit => [
    { do: 'when', when: { kind, node, type, nth: n + 1 }, fault: crash(node) },
    ...mayRestart(node, by, pick),
  ];
  return [
    [{ do: 'last', ...message }],
    [{ do: 'deliver', at, ...message }],
    [{ do: 'loseReplies', from: at, until: at + by, to }],
    inject(target, { type: 'clog', from, to }, { type: 'unclog', from, to }),
    inject(target, { type: 'reset', between: [from, to] }),
    crashAt('send', from),
    crashAt('deliver', to),
  ];
}

function mayRestart(node: NodeId, after: Micros, pick: Picker): Edit {
  if (pick.below(3) === 0) return [];
  return [{ do: 'when', when: { kind: 'crash', node }, fault: restart(node), after }];
}

function listNetworkEdits(nodes: readonly NodeId[], target: Target, pick: Picker): Edit[] {
  const { at, by, node } = target;
  const side = nodes.filter((other) => other === node || pick.below(3) === 0);
  const rest = nodes.filter((other) => !side.includes(other));
  const shape = pick(['halves', 'bridge', 'majorityRing'] as const);
  const conditions: Fault = { type: 'weather', rules: [pick(CONDITIONS)] };
  return [
    inject(target, isolate(node)),
    inject(target, partition(side, rest), heal()),
    inject(target, oneWay(side, rest), heal()),
    inject(target, { type: 'partition', wall: { type: 'drawn', shape, of: nodes } }, heal()),
    inject(target, { type: 'swizzle', nodes, over: by }),
    inject(target, conditions),
    inject(target, conditions, { type: 'weather', rules: [] }),
    [{ do: 'swarm', kinds: [pick(RANDOM_FAULT_KINDS)], on: ratio(1, 1), until: at + by }],
  ];
}

const CHANCE = ratio(1, 5);
const JITTER = { low: 0, high: ms(50) };

const CONDITIONS: readonly Rule[] = [
  { type: 'loss', chance: CHANCE },
  { type: 'duplication', chance: CHANCE },
  { type: 'reordering', chance: CHANCE, by: JITTER },
  { type: 'latency', latency: { shape: 'uniform', low: ms(20), high: ms(80) } },
  { type: 'offset', range: JITTER },
  { type: 'bandwidth', bytesPerSecond: 10_000 },
  { type: 'capacity', messages: 2, whenFull: 'drop newest' },
  { type: 'connection', connect: { low: ms(1), high: ms(5) }, patience: ms(20) },
];
