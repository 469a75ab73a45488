/** Search plans. A plan depends only on the model, the swarm's seed and the search's number. */
import { uniformBelow } from '../../base/random/integers.ts';
import { keyedRng } from '../../base/random/rng.ts';
import { FAULT_BUDGETS, type Budgets } from '../../lesson/budgets.ts';
import type { MinimalModel } from '../../lesson/scenario.ts';
import type { SearchPlan, SwarmOptions } from '../../reports/swarm.ts';
import { type SwarmLimits } from './limits.ts';

/** Returns a number below `count` that depends only on the search and the purpose. */
export type Draw = (purpose: string, count: number) => number;

const DEPTHS = [30, 40, 50, 60, 70, 80, 100, 160] as const;

export function createDraw(swarmSeed: number, search: number): Draw {
  const rng = keyedRng(swarmSeed);
  return (purpose, count) => uniformBelow(count, rng.u32('swarm', purpose, search));
}

export function planSearch(
  { nodes, disabled }: MinimalModel,
  limits: SwarmLimits,
  options: Pick<SwarmOptions, 'swarmSeed' | 'depth' | 'steps'>,
  search: number,
): SearchPlan {
  const draw = createDraw(options.swarmSeed, search);
  const strategy = draw('strategy', 5) === 0 ? 'depth-first' : 'random walks';
  const depth = DEPTHS[draw('depth', DEPTHS.length)] ?? DEPTHS[0];
  // Narrow models find more, so most searches enable few of the disabled entries, or none.
  const quarters = draw('enabled', 4);
  return {
    search,
    strategy,
    // A walk's steps are more often new to the kernel, so they cost several times as much.
    maxSteps: strategy === 'depth-first' ? options.steps : Math.ceil(options.steps / 4),
    depth: options.depth === undefined ? depth : scaleDepth(options.depth, draw),
    budgets: drawBudgets(limits, draw),
    cutLinks:
      strategy === 'depth-first'
        ? []
        : drawCutLinks(
            nodes.map(({ name }) => name),
            draw,
          ),
    enabled: disabled.filter((entry) => draw(`enable ${entry}`, 4) < quarters),
  };
}

/** Half of the searches use the whole of a depth limit, and the others at least half of it. */
function scaleDepth(max: number, draw: Draw): number {
  return Math.min(max, Math.ceil(max / 2) + draw('scaled depth', max + 1));
}

/** A timer keeps at least the model's budget, because the protocol may need it to start. */
function drawBudgets({ own, budgets }: SwarmLimits, draw: Draw): Budgets {
  const timeouts = Object.entries(budgets.timeouts).map(([timer, max]) => {
    const min = Math.min(max, own.timeouts[timer] ?? max);
    return [timer, Math.min(max, min + draw(`timeouts ${timer}`, max - min + 2))] as const;
  });
  const faults = FAULT_BUDGETS.flatMap((fault) => {
    const max = budgets[fault] ?? 0;
    return max === 0 ? [] : [[fault, Math.min(max, draw(fault, max + 2))] as const];
  });
  return { ...budgets, ...Object.fromEntries(faults), timeouts: Object.fromEntries(timeouts) };
}

/** A quarter of the searches with random walks cut one link, in one direction or in both. */
function drawCutLinks(nodes: readonly string[], draw: Draw): string[] {
  const links = nodes.flatMap((from) =>
    nodes.filter((to) => to !== from).map((to) => [`${from}>${to}`, `${to}>${from}`]),
  );
  if (nodes.length < 3 || draw('cuts', 4) > 0) return [];
  return links[draw('cut link', links.length)]?.slice(0, 1 + draw('cut directions', 2)) ?? [];
}
