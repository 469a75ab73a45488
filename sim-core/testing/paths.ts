/**
 * Cross-checks for the model checker. Two methods that share only the kernel count all runs of a
 * model: one counts paths through the state graph, and the other executes every run. Random walks
 * also compare model checker states with a real run.
 */
import { canonical } from '../base/json.ts';
import { keyedRng } from '../base/random/rng.ts';
import { getLimits } from '../explore/states/limits.ts';
import { isModelCheckable } from '../explore/states/findings.ts';
import { replayPath } from '../explore/states/replay-path.ts';
import { identifyAction, type Move } from '../explore/states/moves.ts';
import { newRow, type Row } from '../explore/states/rows.ts';
import { createMoveList, StateSpace } from '../explore/states/space.ts';
import { listLinks, listInFlight } from '../kernel/world/links.ts';
import {
  ACTION_CLASS,
  type SchedulerChoice,
  type Scheduler,
  type PendingEntry,
} from '../kernel/schedule/scheduler.ts';
import { enumerateInterleavings } from '../kernel/schedule/enumerate-interleavings.ts';
import { memoizeStepper } from '../kernel/parts/memoized-stepper.ts';
import { describeSearchedNode } from '../kernel/saved/timer-order.ts';
import { getOwner } from '../kernel/saved/node.ts';
import { describeEnvironment, isEnvironmentAction } from '../kernel/saved/environment.ts';
import { standardStepper } from '../kernel/parts/stepper.ts';
import { NO_FAULTS, type Budgets } from '../lesson/budgets.ts';
import { runCluster } from '../run/run.ts';
import type { MinimalModel } from '../lesson/scenario.ts';

/** The number of runs, and the number that violate each claim. */
export type Counts = { runs: number; violated: Record<string, number> };

function selectClaims({ claims }: MinimalModel) {
  return claims.filter((claim) => isModelCheckable(claim) && claim.memory !== undefined);
}

function createSpace(config: MinimalModel, claims = selectClaims(config)): StateSpace {
  const budgets = { ...NO_FAULTS, ...config.budgets };
  return new StateSpace(config, { budgets, limits: getLimits(config), claims, seed: 0 });
}

function successors(space: StateSpace, row: Row): { move: Move; row: () => Row }[] {
  const possible = createMoveList();
  space.listMoves(row, possible);
  return possible.moves.slice(0, possible.count).map((move, i) => ({
    move,
    row() {
      space.take(row, move, possible.positions[i]!, SCRATCH);
      return { values: SCRATCH.values.slice(0, SCRATCH.length), length: SCRATCH.length };
    },
  }));
}

const SCRATCH = newRow();

export function countPaths(config: MinimalModel): Counts {
  const claims = selectClaims(config);
  const space = createSpace(config);
  const known = new Map<string, number[]>();
  const from = (row: Row): number[] => {
    const key = row.values.subarray(0, row.length).join();
    if (known.has(key)) return known.get(key)!;
    const next = successors(space, row).map((one) => from(one.row()));
    const isViolated = (index: number) => {
      return space.memories.atRest(space.closed(row), index) === 'violated' ? 1 : 0;
    };
    const counts =
      next.length === 0
        ? [1, ...claims.map((_, index) => isViolated(index))]
        : next.reduce((sums, one) => sums.map((sum, i) => sum + one[i]!));
    known.set(key, counts);
    return counts;
  };
  const first = newRow();
  space.first(first);
  const [runs, ...violated] = from(first);
  return {
    runs: runs!,
    violated: Object.fromEntries(claims.map((c, i) => [c.name, violated[i]!])),
  };
}

/** Counts by executing every run. Returns null if there are more than `max`. */
export function countOrders(config: MinimalModel, max: number): Counts | null {
  const claims = selectClaims(config);
  const violated = Object.fromEntries(claims.map(({ name }) => [name, 0]));
  const stepper = memoizeStepper(standardStepper());
  const spec = { scenario: '', variant: '', parameters: {}, seed: 0, interventions: [] };
  const { orders, complete } = enumerateInterleavings(
    (scheduler) => {
      const order = withFaults(scheduler, config);
      const { verdicts } = runCluster({ ...config, claims }, spec, {
        order,
        stepper,
        skipFingerprint: true,
        skipPayloadText: true,
        skipsUnreadEvents: true,
        outcomesOnly: true,
      });
      for (const { claim, outcome } of verdicts) if (outcome === 'violated') violated[claim]!++;
    },
    { ...getLimits(config), maxRuns: max },
  );
  return complete ? { runs: orders, violated } : null;
}

/** Adds the faults that the budgets allow as choices, and hides timers whose budget is used up. */
function withFaults(order: Scheduler, config: MinimalModel): Scheduler {
  const budgets: Budgets = { ...NO_FAULTS, ...config.budgets };
  const spent = new Map<string, number>();
  const crashed = new Set<string>();
  const crashable =
    budgets.crashes > 0 ? (budgets.mortal ?? config.nodes.map(({ name }) => name)) : [];
  const offer = (name: string, chosen: SchedulerChoice, account = '', max = Infinity) =>
    (spent.get(account) ?? 0) < max ? [{ name, chosen, account }] : [];
  const listOffers = ({ name }: PendingEntry, entry: number, all: readonly PendingEntry[]) => {
    // Calls between the threads of a node stay in order.
    const call = /^call \S+ /.exec(name)?.[0];
    if (call && all.findIndex((one) => one.name.startsWith(call)) < entry) return [];
    const [, node, timer] = /^([^/ ]+)\/([^@]+)@/.exec(name) ?? [];
    if (timer)
      return offer(
        name,
        entry,
        `${node} ${timer}`,
        budgets.timeouts[timer] ?? budgets.timeouts['*'],
      );
    if (!/#\d+~\d+$/.test(name)) return offer(name, entry);
    const copies = config.network.links === 'ordered' ? 0 : budgets.duplicates;
    return [
      ...offer(name, entry),
      ...offer('', { entry, fate: 'lose' }, 'losses', budgets.losses),
      ...offer('', { entry, fate: 'duplicate' }, 'duplicates', copies),
    ];
  };
  const { crashes, losses, duplicates, timeouts } = budgets;
  const hasBudgets = crashes + losses + duplicates + Object.keys(timeouts).length > 0;
  return {
    next(pending) {
      if (pending.some(({ name }) => name.startsWith('start '))) return order.next(pending);
      // Usually there is nothing to add or to hide.
      if (!hasBudgets && !pending.some(({ name }) => name.startsWith('call ')))
        return order.next(pending);
      const offers = [
        ...pending.flatMap(listOffers),
        ...crashable.flatMap((node) =>
          crashed.has(node)
            ? offer('', { fault: { type: 'restart', node } })
            : offer('', { fault: { type: 'crash', node } }, 'crashes', budgets.crashes),
        ),
      ];
      const index = order.next(
        offers.map(({ name }) => ({ name, at: 0, class: ACTION_CLASS.timer })),
      );
      if (index === null) return null;
      const { chosen, account } = offers[index as number]!;
      spent.set(account, (spent.get(account) ?? 0) + 1);
      if (typeof chosen === 'object' && 'fault' in chosen && 'node' in chosen.fault) {
        if (!crashed.delete(chosen.fault.node)) crashed.add(chosen.fault.node);
      }
      return chosen;
    },
  };
}

/**
 * Takes many random walks through the states, so that most steps are memoized. Yields, as text, the
 * last state of each walk and the state of a real run along the same path.
 */
export function* compareWalksWithRuns(config: MinimalModel, walks: number, longest: number) {
  const space = createSpace(config, []);
  const stepper = memoizeStepper(standardStepper());
  for (let walk = 0; walk < walks; walk++) {
    const rng = keyedRng(walk);
    const path: Move[] = [];
    let row = newRow();
    space.first(row);
    for (let length = rng.u32('length', '', 0) % longest; length >= 0; length--) {
      const next = successors(space, row);
      const chosen = next[rng.u32('move', '', length) % next.length];
      if (!chosen) break;
      path.push(chosen.move);
      row = chosen.row();
    }
    const texts = [...row.values.subarray(0, row.length)].map((one) => space.values.textOf(one));
    const { world } = replayPath(config, path, { seed: 0, stepper });
    const pending = world.queue.pending();
    const nodes = world.nodes.map((node) => {
      return describeSearchedNode(
        world,
        node,
        pending.filter(({ action }) => getOwner(action) === node),
      );
    });
    const planned = pending.filter(({ action }) => isEnvironmentAction(action));
    const inOrder = (all: string[]) => (space.isOrdered ? all : all.sort());
    yield {
      searched: [
        ...texts.slice(0, space.surroundings + 1),
        ...inOrder(texts.slice(space.messages)),
      ],
      real: [
        ...[...nodes, describeEnvironment(world, planned)].map(canonical),
        ...inOrder(listLinks(world).flatMap(listInFlight).map(identifyAction)),
      ],
    };
  }
}
