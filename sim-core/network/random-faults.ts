/**
 * Random faults, which links store as the intervention `swarm`. They follow a random profile, after
 * TigerBeetle's simulator, the VOPR. For each kind of fault, one draw decides whether it is enabled
 * in this run and further draws decide its intensity. The result is plain data, like a script: a
 * list of rules and timed faults.
 *
 * The VOPR's rates are per tick of an endless run. Our runs are short, so our rates are per run. An
 * enabled kind hits a node (or the network) up to about `MAX_FREQUENCY` times before `until`.
 */
import type { Choices } from '../base/random/choices.ts';
import { exponential } from '../base/random/exponential.ts';
import {
  uniformBelow,
  uniformBetween,
  isDrawHit,
  ratio,
  type Ratio,
} from '../base/random/integers.ts';
import { compareNames, type NodeId } from '../base/names.ts';
import { ms, type Micros } from '../base/time.ts';
import { drawPartition } from './random-partition.ts';
import type { Fault } from './faults.ts';
import type { Rule } from './rules.ts';
import type { RandomPartition } from './partitions.ts';

export const RANDOM_FAULT_KINDS = [
  'loss',
  'duplication',
  'reordering',
  'slowness',
  'clog',
  'partition',
  'crash',
  'pause',
  'clock',
  'slowSync',
] as const;

export type RandomFaultKind = (typeof RANDOM_FAULT_KINDS)[number];

export interface RandomFaults {
  /** The kinds that may be enabled. */
  readonly kinds: readonly RandomFaultKind[];
  /** Probability that each kind is enabled. */
  readonly on: Ratio;
  /** Nodes that may be crashed, paused or partitioned. Defaults to all. */
  readonly nodes?: readonly NodeId[];
  /** Faults end at this time, when everything is healed, restarted and resumed. */
  readonly until: Micros;
}

export interface FaultProfile {
  readonly rules: readonly Rule[];
  /** Sorted by time. */
  readonly faults: readonly TimedFault[];
}

interface TimedFault {
  readonly at: Micros;
  readonly fault: Fault;
}

/**
 * Maximum target number of fault episodes per enabled kind. The target is drawn from 1 to this
 * value.
 */
const MAX_FREQUENCY = 6;

/** Draws the rules and the timed faults for these nodes. */
export function drawFaultProfile(
  asked: RandomFaults,
  choices: Choices,
  nodes: readonly NodeId[],
): FaultProfile {
  const draw: Draw = (key, n) => choices.u32('swarm', key, n);
  const on = new Set(
    RANDOM_FAULT_KINDS.filter(
      (kind) => asked.kinds.includes(kind) && isDrawHit(asked.on, draw(kind, 0)),
    ),
  );
  const names = [...(asked.nodes ?? nodes)].sort(compareNames);
  const plan: RandomFaultContext = { asked, draw, on, names };
  const faults = [
    ...(on.has('partition') ? partitions(plan, choices) : []),
    ...(on.has('clog') ? names.flatMap((node) => clogs(plan, node)) : []),
    ...names.flatMap((node) => crashesAndPauses(plan, node)),
    ...(on.has('clock') ? names.flatMap((node) => clocks(plan, node)) : []),
    ...(on.has('slowSync') ? names.flatMap((node) => slowDisk(plan, node)) : []),
  ];
  return { rules: networkRules(plan), faults: faults.sort((a, b) => a.at - b.at) };
}

type Draw = (key: string, n: number) => number;

interface RandomFaultContext {
  readonly asked: RandomFaults;
  readonly draw: Draw;
  readonly on: ReadonlySet<RandomFaultKind>;
  readonly names: readonly NodeId[];
}

/**
 * Intensities follow the VOPR's network: up to a third lost, up to half duplicated, and a mean
 * latency of 30 to 100 ms.
 */
function networkRules({ on, draw }: RandomFaultContext): Rule[] {
  const percent = (kind: RandomFaultKind, max: number) =>
    ratio(1 + uniformBelow(max, draw(kind, 1)), 100);
  const rules: Rule[] = [];
  if (on.has('loss')) rules.push({ type: 'loss', chance: percent('loss', 30) });
  if (on.has('duplication')) {
    rules.push({ type: 'duplication', chance: percent('duplication', 50) });
  }
  if (on.has('reordering')) {
    const by = { low: 0, high: ms(1 + uniformBelow(100, draw('reordering', 2))) };
    rules.push({ type: 'reordering', chance: percent('reordering', 30), by });
  }
  if (on.has('slowness')) {
    const least = uniformBetween({ low: 0, high: ms(30) }, draw('slowness', 1));
    const mean = uniformBetween({ low: ms(30), high: ms(100) }, draw('slowness', 2));
    rules.push({ type: 'latency', latency: { shape: 'exponential', least, mean } });
  }
  return rules;
}

interface Episode {
  readonly n: number;
  readonly from: Micros;
  readonly until: Micros;
}

/**
 * Draws consecutive fault episodes. Their mean frequency and duration are drawn first. The last
 * episode ends no later than the random faults.
 */
function drawEpisodes({ draw, asked: { until } }: RandomFaultContext, key: string): Episode[] {
  const frequency = 1 + uniformBelow(MAX_FREQUENCY, draw(`${key} often`, 0));
  const gap = Math.floor(until / (frequency + 1));
  const meanDuration = Math.floor((gap * (1 + uniformBelow(4, draw(`${key} lasts`, 0)))) / 4);
  const episodes: Episode[] = [];
  let now = 0;
  for (let n = 0; n < 2 * MAX_FREQUENCY; n++) {
    const from = now + 1 + exponential(gap, draw(`${key} begins`, n));
    if (from >= until) break;
    now = Math.min(until, from + 1 + exponential(meanDuration, draw(`${key} ends`, n)));
    episodes.push({ n, from, until: now });
  }
  return episodes;
}

/** Converts each episode into a fault at its start and a fault at its end. */
function toTimedFaults(
  episodes: readonly Episode[],
  createFaults: (episode: Episode) => [Fault, Fault],
): TimedFault[] {
  return episodes.flatMap((episode) => {
    const [begins, ends] = createFaults(episode);
    return [
      { at: episode.from, fault: begins },
      { at: episode.until, fault: ends },
    ];
  });
}

function partitions(plan: RandomFaultContext, choices: Choices): TimedFault[] {
  const { names, draw } = plan;
  const shapes = shapesFor(names.length);
  if (shapes.length === 0) return [];
  return toTimedFaults(drawEpisodes(plan, 'partition'), ({ n }) => {
    const shape = shapes[uniformBelow(shapes.length, draw('partition shape', n))] ?? 'isolate';
    const drawn: RandomPartition = { type: 'drawn', shape, of: names };
    const from = names[uniformBelow(names.length, draw('partition from', n))] ?? '';
    const partition = shape === 'reaches' ? { ...drawn, node: from } : drawn;
    return [
      { type: 'partition', wall: drawPartition(partition, choices, 'swarm', n) },
      { type: 'heal' },
    ];
  });
}

/** A majority ring needs four nodes. With three, every node would still reach all the others. */
function shapesFor(nodes: number): RandomPartition['shape'][] {
  if (nodes < 2) return [];
  if (nodes === 2) return ['isolate', 'reaches'];
  const small: RandomPartition['shape'][] = ['isolate', 'reaches', 'halves', 'bridge'];
  return nodes === 3 ? small : [...small, 'majorityRing'];
}

function clogs(plan: RandomFaultContext, node: NodeId): TimedFault[] {
  return toTimedFaults(drawEpisodes(plan, `clog ${node}`), ({ n }) => {
    const out = uniformBelow(2, plan.draw(`clog ${node} way`, n)) === 0;
    const link = out ? { from: node } : { to: node };
    return [
      { type: 'clog', ...link },
      { type: 'unclog', ...link },
    ];
  });
}

/** Crashes and pauses share a node's episodes, because a crashed process cannot be paused. */
function crashesAndPauses(plan: RandomFaultContext, node: NodeId): TimedFault[] {
  const { on, draw } = plan;
  const canCrash = on.has('crash');
  const canPause = on.has('pause');
  if (!canCrash && !canPause) return [];
  return toTimedFaults(drawEpisodes(plan, `process ${node}`), ({ n }) => {
    const crashes =
      canCrash && (!canPause || uniformBelow(2, draw(`process ${node} which`, n)) === 0);
    if (!crashes)
      return [
        { type: 'pause', node },
        { type: 'resume', node },
      ];
    const unsynced = uniformBelow(2, draw(`crash ${node} torn`, n)) === 0 ? 'torn' : 'lost';
    return [
      { type: 'crash', node, unsynced },
      { type: 'restart', node },
    ];
  });
}

/**
 * Draws an initial offset of up to 0.5 s, and a drift of up to 500 ppm until the random faults end.
 */
function clocks({ draw, asked: { until } }: RandomFaultContext, node: NodeId): TimedFault[] {
  const by = uniformBelow(ms(1000) + 1, draw(`clock ${node}`, 0)) - ms(500);
  const ppm = uniformBelow(1001, draw(`clock ${node}`, 1)) - 500;
  return [
    { at: 0, fault: { type: 'clockStep', node, by } },
    { at: 0, fault: { type: 'clockDrift', node, ppm } },
    { at: until, fault: { type: 'clockDrift', node, ppm: 0 } },
  ];
}

function slowDisk({ draw, asked: { until } }: RandomFaultContext, node: NodeId): TimedFault[] {
  const low = uniformBetween({ low: 0, high: ms(5) }, draw(`slowSync ${node}`, 0));
  const more = uniformBetween({ low: 0, high: ms(45) }, draw(`slowSync ${node}`, 1));
  return [
    { at: 0, fault: { type: 'slowSync', node, range: { low, high: low + more } } },
    { at: until, fault: { type: 'slowSync', node, range: { low: 0, high: 0 } } },
  ];
}
