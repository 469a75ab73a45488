/**
 * Random faults and edits that a user could add to a run: timed faults, event-triggered faults,
 * crashes between effects, random faults, and edits to messages and timers. Targets come from the
 * unedited run, so that most faults and edits take effect.
 */
import { ratio } from '../../../sim-core/base/random/integers.ts';
import type { NodeId } from '../../../sim-core/base/names.ts';
import { ms, type Micros } from '../../../sim-core/base/time.ts';
import { RANDOM_FAULT_KINDS } from '../../../sim-core/network/random-faults.ts';
import { FROZEN_CLOCK_PPM, THAT_NODE } from '../../../sim-core/network/faults.ts';
import type {
  Fault,
  Intervention,
  MessageName,
  Rule,
  TimerName,
  Partition,
} from '../../../sim-core/spec/spec.ts';
import type { Picker } from './pick.ts';

/** The possible targets in a run. */
export interface RunContents {
  readonly nodes: readonly NodeId[];
  readonly messages: readonly MessageName[];
  readonly timers: readonly TimerName[];
  /** Every part that took a step. */
  readonly parts: readonly { readonly node: NodeId; readonly part: string }[];
  /** The times of the events. */
  readonly moments: readonly Micros[];
  readonly ends: Micros;
}

type FaultGenerator = (contents: RunContents, pick: Picker) => readonly Intervention[];

/** Generates a few faults and edits. Each generator is used at most once, to avoid conflicts. */
export function randomFaults(contents: RunContents, pick: Picker): Intervention[] {
  const count = 1 + pick.below(MAX_KINDS);
  const kinds = Array.from({ length: count }, () => pick(GENERATORS));
  const generated = [...new Set(kinds)].flatMap((make) => make(contents, pick));
  return generated.toSorted((a, b) => getTime(a) - getTime(b));
}

const MAX_KINDS = 4;
const MAX_DELAY_MICROS = 1_000_000;
const EFFECTS = ['send', 'reply', 'persist', 'setTimer', 'broadcast'] as const;

const GENERATORS: readonly FaultGenerator[] = [
  editMessage,
  editMessage,
  editTimer,
  swarm,
  swarm,
  randomCrash,
  randomPause,
  randomPartition,
  randomClog,
  randomClockFaults,
  slowDisk,
  randomConditions,
  nemesis,
  crashAfterEffect,
  liveness,
];

function getTime(one: Intervention): Micros {
  return 'at' in one ? one.at : 0;
}

function editMessage({ messages, ends }: RunContents, pick: Picker): Intervention[] {
  if (messages.length === 0) return [];
  const message = pick(messages);
  return [
    pick<Intervention>([
      { do: 'drop', ...message },
      { do: 'delay', by: 1 + pick.below(MAX_DELAY_MICROS), ...message },
      { do: 'duplicate', ...message },
      { do: 'last', ...message },
      { do: 'deliver', at: pick.below(ends + 1), ...message },
      { do: 'loseReplies', ...pickInterval(ends, pick), to: message.to },
    ]),
  ];
}

function editTimer({ timers, ends }: RunContents, pick: Picker): Intervention[] {
  if (timers.length === 0) return [];
  const one = pick(timers);
  const other = pick(timers);
  const hurry: Intervention = { do: 'hurry', at: pick.below(ends + 1), ...one };
  const isSame = JSON.stringify(one) === JSON.stringify(other);
  return [isSame ? hurry : pick<Intervention>([hurry, { do: 'collide', timers: [one, other] }])];
}

function swarm({ ends }: RunContents, pick: Picker): Intervention[] {
  const subset = RANDOM_FAULT_KINDS.filter(() => pick([true, false]));
  const kinds = subset.length > 0 ? subset : [pick(RANDOM_FAULT_KINDS)];
  const on = ratio(1 + pick.below(4), 4);
  return [{ do: 'swarm', kinds, on, until: 1 + pick.below(ends + 1) }];
}

function randomCrash({ nodes, ends }: RunContents, pick: Picker): Intervention[] {
  const node = pick(nodes);
  const unsynced = pick(['lost', 'torn'] as const);
  // Empty disks are rare, because they void the guarantees (`guarantees.ts`).
  const disk = pick.below(4) === 0 ? ({ disk: 'empty' } as const) : {};
  return faultInterval(
    ends,
    pick,
    { type: 'crash', node, unsynced },
    { type: 'restart', node, ...disk },
  );
}

function randomPause({ nodes, ends }: RunContents, pick: Picker): Intervention[] {
  const node = pick(nodes);
  return faultInterval(ends, pick, { type: 'pause', node }, { type: 'resume', node });
}

function randomPartition({ nodes, ends }: RunContents, pick: Picker): Intervention[] {
  const [one, two, ...rest] = shuffle(nodes, pick);
  if (one === undefined || two === undefined) return [];
  const left = [one];
  const right = [two, ...rest];
  const ofThree: readonly Partition[] = [
    { type: 'bridge', node: one, sides: [[two], rest] },
    { type: 'majorityRing', ring: nodes },
  ];
  const partitions: readonly Partition[] = [
    { type: 'groups', groups: [left, right] },
    { type: 'oneWay', from: left, to: right },
    { type: 'isolate', node: one },
    ...(rest.length > 0 ? ofThree : []),
  ];
  return faultInterval(ends, pick, { type: 'partition', wall: pick(partitions) }, { type: 'heal' });
}

function randomClog({ nodes, ends }: RunContents, pick: Picker): Intervention[] {
  const from = pick(nodes);
  const to = pick(nodes);
  return pick([
    faultInterval(ends, pick, { type: 'clog', from }, { type: 'unclog', from }),
    faultInterval(ends, pick, { type: 'clog', from, to }, { type: 'unclog' }),
    [fault(pick.below(ends + 1), { type: 'swizzle', nodes, over: 1 + pick.below(ends) })],
    from === to ? [] : [fault(pick.below(ends + 1), { type: 'reset', between: [from, to] })],
  ]);
}

function randomClockFaults({ nodes, ends }: RunContents, pick: Picker): Intervention[] {
  const node = pick(nodes);
  const by = pick.below(ms(2000)) - ms(1000);
  const ppm = pick.below(4) === 0 ? FROZEN_CLOCK_PPM : pick.below(200_001) - 100_000;
  return [
    fault(pick.below(ends + 1), { type: 'clockStep', node, by }),
    fault(pick.below(ends + 1), { type: 'clockDrift', node, ppm }),
  ];
}

function slowDisk({ nodes, ends }: RunContents, pick: Picker): Intervention[] {
  const low = pick.below(ms(20));
  const range = { low, high: low + pick.below(ms(50)) };
  return [fault(pick.below(ends + 1), { type: 'slowSync', node: pick(nodes), range })];
}

function randomConditions({ ends }: RunContents, pick: Picker): Intervention[] {
  const by = { low: ms(1), high: ms(1) + pick.below(ms(100)) };
  const chance = ratio(pick.below(40), 100);
  const rules: readonly Rule[] = [
    { type: 'loss', chance },
    { type: 'duplication', chance },
    { type: 'reordering', chance, by },
    { type: 'offset', range: by },
    { type: 'bandwidth', bytesPerSecond: 1000 + pick.below(100_000) },
    { type: 'capacity', messages: 2 + pick.below(8), whenFull: pick(WHEN_FULL) },
    { type: 'latency', latency: { shape: 'bimodal', usual: by, tail: by, chance } },
  ];
  const subset = rules.filter(() => pick([true, false]));
  return faultInterval(
    ends,
    pick,
    { type: 'weather', rules: subset },
    { type: 'weather', rules: [] },
  );
}

const WHEN_FULL = ['drop newest', 'drop oldest', 'block sender'] as const;

/** Crashes a node on a certain kind of event, and restarts it. */
function nemesis({ messages, nodes }: RunContents, pick: Picker): Intervention[] {
  const type = messages.length === 0 ? 'nothing' : pick(messages).type;
  const kind = pick(['deliver', 'send', 'persist'] as const);
  const what = kind === 'persist' ? { kind } : { kind, type };
  const node = pick([THAT_NODE, pick(nodes)]);
  const times = 1 + pick.below(3);
  const after = pick.below(ms(20));
  const chance = ratio(1 + pick.below(10), 10);
  return [
    { do: 'when', when: what, fault: { type: 'crash', node }, after, chance, times },
    {
      do: 'when',
      when: { kind: 'crash' },
      fault: { type: 'restart', node: THAT_NODE },
      after: 1 + pick.below(ms(300)),
      times: times + 1,
    },
  ];
}

function crashAfterEffect({ parts }: RunContents, pick: Picker): Intervention[] {
  if (parts.length === 0) return [];
  const crashAfter = { ...pick(parts), effect: pick(EFFECTS), n: pick.below(10) };
  return [{ do: 'crashAfter', crashAfter, unsynced: pick(['lost', 'torn'] as const) }];
}

function liveness({ nodes, ends }: RunContents, pick: Picker): Intervention[] {
  const core = shuffle(nodes, pick).slice(0, (nodes.length >> 1) + 1);
  return [fault(pick.below(ends + 1), { type: 'liveness', core })];
}

function fault(at: Micros, what: Fault): Intervention {
  return { do: 'fault', at, fault: what };
}

function faultInterval(ends: Micros, pick: Picker, begins: Fault, over: Fault): Intervention[] {
  const { from, until } = pickInterval(ends, pick);
  return [fault(from, begins), fault(until, over)];
}

function pickInterval(
  ends: Micros,
  pick: Picker,
): { readonly from: Micros; readonly until: Micros } {
  const from = pick.below(ends + 1);
  return { from, until: from + 1 + pick.below(ends + 1) };
}

function shuffle<T>(items: readonly T[], pick: Picker): T[] {
  const rest = [...items];
  const order: T[] = [];
  while (rest.length > 0) order.push(...rest.splice(pick.below(rest.length), 1));
  return order;
}
