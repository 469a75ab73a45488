/** The kernel's rules and faults for a plan. No fault cuts off a client or a service. */
import { ratio } from '../../sim-core/base/random/integers.ts';
import type { Micros } from '../../sim-core/base/time.ts';
import { crash, heal, partition, pause, restart, resume } from '../../sim-core/network/faults.ts';
import type { Fault } from '../../sim-core/network/faults.ts';
import type { Latency, Rule } from '../../sim-core/network/rules.ts';
import type { PlannedFault } from '../setup/options.ts';
import type { Runtime } from '../process/runtime.ts';
import type { Settings } from './settings.ts';

/** Without any latency, a loop of retries would stop virtual time. */
const LEAST_LATENCY = { virtual: 250, real: 1 };
const CHANCE = ratio(1, 4);

/** As in Maelstrom, the latency does not apply to clients. */
export function listRules(
  { latency, latencyDist }: Settings,
  clients: readonly string[],
  time: Runtime['time'],
): Rule[] {
  const least = LEAST_LATENCY[time];
  const mean = Math.round(latency * 1000);
  const local: Latency = { shape: 'fixed', micros: least };
  return [
    ...clients.flatMap((name): Rule[] => [
      { type: 'latency', latency: local, from: name },
      { type: 'latency', latency: local, to: name },
    ]),
    { type: 'latency', latency: mean <= least ? local : toLatency(latencyDist, least, mean) },
  ];
}

/**
 * Returns the faults that start or repair a planned one.
 * @param active the planned faults that are in place afterwards
 */
export function toFaults(
  fault: PlannedFault,
  active: ReadonlySet<PlannedFault>,
  nodes: readonly string[],
): Fault[] {
  const isStart = active.has(fault);
  const targets = fault.nodes.flatMap((index) => nodes[index] ?? []);
  switch (fault.type) {
    case 'partition':
      return [
        isStart
          ? partition(
              targets,
              nodes.filter((one) => !targets.includes(one)),
            )
          : heal(),
      ];
    case 'ring':
      return [
        isStart ? { type: 'partition', wall: { type: 'majorityRing', ring: targets } } : heal(),
      ];
    case 'kill':
      return targets.map((node) => (isStart ? crash(node) : restart(node)));
    case 'pause':
      return targets.map(isStart ? pause : resume);
    case 'clock': {
      const by = (isStart ? 1 : -1) * (fault.by ?? 0);
      return targets.map((node) => ({ type: 'clockStep', node, by }));
    }
    default:
      return [{ type: 'weather', rules: [...active].flatMap((one) => listWeather(one, nodes)) }];
  }
}

function listWeather(fault: PlannedFault, nodes: readonly string[]): Rule[] {
  if (fault.type !== 'loss' && fault.type !== 'duplicate') return [];
  const type = fault.type === 'loss' ? 'loss' : 'duplication';
  return nodes.flatMap((from) =>
    nodes.flatMap((to): Rule[] => (from === to ? [] : [{ type, from, to, chance: CHANCE }])),
  );
}

function toLatency(distribution: Settings['latencyDist'], least: Micros, mean: Micros): Latency {
  if (distribution === 'constant') return { shape: 'fixed', micros: mean };
  if (distribution === 'uniform') return { shape: 'uniform', low: least, high: 2 * mean - least };
  return { shape: 'exponential', least, mean: mean - least };
}
