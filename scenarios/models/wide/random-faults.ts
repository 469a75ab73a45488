/**
 * Random faults for long timed runs. A run is a series of windows. Each window is either a fault
 * profile (`network/random-faults.ts`) or a period in which single links fail and recover in quick
 * succession.
 */
import type { Choices } from '../../../sim-core/base/random/choices.ts';
import { ratio, uniformBelow } from '../../../sim-core/base/random/integers.ts';
import type { NodeId } from '../../../sim-core/base/names.ts';
import type { Micros } from '../../../sim-core/base/time.ts';
import { at, type FaultDrawer, type TimedFault } from '../../../sim-core/kernel/schedule/script.ts';
import { crash, heal, oneWay, restart, type Fault } from '../../../sim-core/network/faults.ts';
import type { Rule } from '../../../sim-core/network/rules.ts';
import { drawFaultProfile, type RandomFaultKind } from '../../../sim-core/network/random-faults.ts';

type Link = readonly [NodeId, NodeId];

export interface FaultPlan {
  /** The nodes whose links fail, and the nodes that crash. */
  readonly nodes: readonly NodeId[];
  readonly mortal: readonly NodeId[];
  readonly windows: number;
  /** The length of one window. Every fault ends with its window. */
  readonly window: Micros;
}

const NETWORK_FAULTS: readonly RandomFaultKind[] = [
  'loss',
  'duplication',
  'reordering',
  'slowness',
  'clog',
  'partition',
];

export function randomFaults(plan: FaultPlan): FaultDrawer {
  return (choices) =>
    Array.from({ length: plan.windows }, (_, n) => n).flatMap((n) => {
      const own: Choices = { u32: (domain, key, i) => choices.u32(domain, `${n} ${key}`, i) };
      const isRandom = uniformBelow(2, own.u32('swarm', 'window', 0)) === 0;
      const faults = isRandom ? drawProfileWindow(plan, own) : drawFlappingLinks(plan, own);
      return faults.map((one) => at(n * plan.window + one.at, one.fault));
    });
}

function drawProfileWindow(plan: FaultPlan, choices: Choices): readonly TimedFault[] {
  const { nodes, mortal } = plan;
  const common = { on: ratio(1, 3), until: plan.window - 1 };
  const network = drawFaultProfile({ ...common, kinds: NETWORK_FAULTS }, choices, nodes);
  return [
    at(0, { type: 'weather', rules: network.rules.flatMap((rule) => onFailingLinks(plan, rule)) }),
    ...network.faults,
    ...drawFaultProfile({ ...common, kinds: ['crash'] }, choices, mortal).faults,
    at(common.until, { type: 'weather', rules: [] }),
  ];
}

/** Limits a rule to the links that may fail. */
function onFailingLinks(plan: FaultPlan, rule: Rule): Rule[] {
  return listFailingLinks(plan).flatMap(([one, other]) => [
    { ...rule, from: one, to: other },
    { ...rule, from: other, to: one },
  ]);
}

function listFailingLinks({ nodes }: FaultPlan): Link[] {
  return nodes.flatMap((one, n) => nodes.slice(n + 1).map((other): Link => [one, other]));
}

/** A window with flapping links has this many phases. Each has its own set of failed links. */
const PHASES = 4;

/** In each phase, a third of the links lose or hold their messages, and a node may reboot. */
function drawFlappingLinks(plan: FaultPlan, choices: Choices): TimedFault[] {
  const { mortal, window } = plan;
  const length = Math.floor(window / PHASES);
  const pairs = listFailingLinks(plan);
  return Array.from({ length: PHASES }, (_, phase) => phase).flatMap((phase) => {
    const draw = (key: string, below: number): number =>
      uniformBelow(below, choices.u32('swarm', `flapping ${key}`, phase));
    const failures = pairs
      .filter((pair) => draw(`fails ${pair.join(' ')}`, 3) === 0)
      .flatMap(([one, other]) => {
        const fail = draw(`holds ${one} ${other}`, 3) === 0 ? clog : cut;
        const there = fail(one, other);
        const back = fail(other, one);
        return [[there], [back]][draw(`way ${one} ${other}`, 6)] ?? [there, back];
      });
    const start = phase * length;
    const end = (phase + 1) * length - 1;
    const victim = mortal[draw('victim', Math.max(1, 3 * mortal.length))];
    const crashesAt = start + draw('crash', length - 2);
    return [
      ...failures.map((fault) => at(start, fault)),
      ...(victim ? [at(crashesAt, crash(victim)), at(crashesAt + 1, restart(victim))] : []),
      at(end, heal()),
      at(end, { type: 'unclog' }),
    ];
  });
}

function cut(from: NodeId, to: NodeId): Fault {
  return oneWay([from], [to]);
}

function clog(from: NodeId, to: NodeId): Fault {
  return { type: 'clog', from, to };
}
