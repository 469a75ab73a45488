/**
 * Cross-checks for the model checker. Two methods that share only the kernel count all runs of a
 * model: one counts paths through the state graph, and the other executes every run. Random walks
 * also compare model checker states with a real run.
 */
import { canonical } from '../base/json.ts';
import { keyedLuck } from '../base/luck.ts';
import { limitsOf } from '../explore/limits.ts';
import { isJudged } from '../explore/states/findings.ts';
import { runAlong } from '../explore/states/along.ts';
import { textOf, type Move } from '../explore/states/moves.ts';
import { newRow, type Row } from '../explore/states/rows.ts';
import { newPossible, Space } from '../explore/states/space.ts';
import { everyLink, underwayOn } from '../kernel/links.ts';
import { CLASS, type Chosen, type Order, type Pending } from '../kernel/order.ts';
import { everyOrder } from '../kernel/orders.ts';
import { remembered } from '../kernel/remembered.ts';
import { describeNode } from '../kernel/saved/describe-node.ts';
import { ownerOf } from '../kernel/saved/node.ts';
import { describeSurroundings, isOfSurroundings } from '../kernel/saved/surroundings.ts';
import { standardStepper } from '../kernel/stepper.ts';
import { NO_FAULTS, type Budgets } from '../run/budgets.ts';
import { runBuilt } from '../run/run.ts';
import type { Smallest } from '../run/scenario.ts';

/** The number of runs, and the number that violate each claim. */
export type Counts = { runs: number; violated: Record<string, number> };

function claimsOf({ claims }: Smallest) {
  return claims.filter((claim) => isJudged(claim) && claim.memory !== undefined);
}

function spaceOf(config: Smallest, claims = claimsOf(config)): Space {
  const budgets = { ...NO_FAULTS, ...config.budgets };
  return new Space(config, { budgets, limits: limitsOf(config), claims, seed: 0 });
}

function successors(space: Space, row: Row): { move: Move; row: () => Row }[] {
  const possible = newPossible();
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

export function countPaths(config: Smallest): Counts {
  const claims = claimsOf(config);
  const space = spaceOf(config);
  const known = new Map<string, number[]>();
  const from = (row: Row): number[] => {
    const key = row.values.subarray(0, row.length).join();
    if (known.has(key)) return known.get(key)!;
    const next = successors(space, row).map((one) => from(one.row()));
    const isViolated = (place: number) => {
      return space.memories.atRest(space.closed(row), place) === 'violated' ? 1 : 0;
    };
    const counts =
      next.length === 0
        ? [1, ...claims.map((_, place) => isViolated(place))]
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
export function countOrders(config: Smallest, most: number): Counts | null {
  const claims = claimsOf(config);
  const violated = Object.fromEntries(claims.map(({ name }) => [name, 0]));
  const stepper = remembered(standardStepper());
  const spec = { scenario: '', variant: '', parameters: {}, seed: 0, interventions: [] };
  const { orders, complete } = everyOrder(
    (plain) => {
      const order = withFaults(plain, config);
      const { verdicts } = runBuilt({ ...config, claims }, spec, {
        order,
        stepper,
        skipFingerprint: true,
      });
      for (const { claim, outcome } of verdicts) if (outcome === 'violated') violated[claim]!++;
    },
    { ...limitsOf(config), maxRuns: most },
  );
  return complete ? { runs: orders, violated } : null;
}

/** Adds the faults that the budgets allow as choices, and hides timers whose budget is used up. */
function withFaults(order: Order, config: Smallest): Order {
  const left: Budgets = { ...NO_FAULTS, ...config.budgets };
  const spent = new Map<string, number>();
  const dead = new Set<string>();
  const mortal = left.crashes > 0 ? (left.mortal ?? config.nodes.map(({ name }) => name)) : [];
  const offer = (name: string, chosen: Chosen, account = '', most = Infinity) =>
    (spent.get(account) ?? 0) < most ? [{ name, chosen, account }] : [];
  const offersOf = ({ name }: Pending, entry: number, all: readonly Pending[]) => {
    // Calls between the threads of a node stay in order.
    const call = /^call \S+ /.exec(name)?.[0];
    if (call && all.findIndex((one) => one.name.startsWith(call)) < entry) return [];
    const [, node, timer] = /^([^/ ]+)\/([^@]+)@/.exec(name) ?? [];
    if (timer)
      return offer(name, entry, `${node} ${timer}`, left.timeouts[timer] ?? left.timeouts['*']);
    if (!/#\d+~\d+$/.test(name)) return offer(name, entry);
    const doubles = config.network.links === 'ordered' ? 0 : left.duplicates;
    return [
      ...offer(name, entry),
      ...offer('', { entry, fate: 'lose' }, 'losses', left.losses),
      ...offer('', { entry, fate: 'duplicate' }, 'duplicates', doubles),
    ];
  };
  return {
    next(pending) {
      if (pending.some(({ name }) => name.startsWith('start '))) return order.next(pending);
      const offers = [
        ...pending.flatMap(offersOf),
        ...mortal.flatMap((node) =>
          dead.has(node)
            ? offer('', { fault: { type: 'restart', node } })
            : offer('', { fault: { type: 'crash', node } }, 'crashes', left.crashes),
        ),
      ];
      const place = order.next(offers.map(({ name }) => ({ name, at: 0, class: CLASS.timer })));
      if (place === null) return null;
      const { chosen, account } = offers[place as number]!;
      spent.set(account, (spent.get(account) ?? 0) + 1);
      if (typeof chosen === 'object' && 'fault' in chosen && 'node' in chosen.fault) {
        if (!dead.delete(chosen.fault.node)) dead.add(chosen.fault.node);
      }
      return chosen;
    },
  };
}

/**
 * Takes many random walks through the states, so that most steps are memoized. Yields, as text, the
 * last state of each walk and the state of a real run along the same path.
 */
export function* walksBesideRuns(config: Smallest, walks: number, longest: number) {
  const space = spaceOf(config, []);
  const stepper = remembered(standardStepper());
  for (let walk = 0; walk < walks; walk++) {
    const luck = keyedLuck(walk);
    const path: Move[] = [];
    let row = newRow();
    space.first(row);
    for (let length = luck.u32('length', '', 0) % longest; length >= 0; length--) {
      const next = successors(space, row);
      const chosen = next[luck.u32('move', '', length) % next.length];
      if (!chosen) break;
      path.push(chosen.move);
      row = chosen.row();
    }
    const texts = [...row.values.subarray(0, row.length)].map((one) => space.values.textOf(one));
    const { world } = runAlong(config, path, { seed: 0, stepper });
    const pending = world.queue.pending();
    const nodes = world.nodes.map((node) => {
      return describeNode(
        world,
        node,
        pending.filter(({ action }) => ownerOf(action) === node),
      );
    });
    const planned = pending.filter(({ action }) => isOfSurroundings(action));
    const inOrder = (all: string[]) => (space.isOrdered ? all : all.sort());
    yield {
      searched: [
        ...texts.slice(0, space.surroundings + 1),
        ...inOrder(texts.slice(space.messages)),
      ],
      real: [
        ...[...nodes, describeSurroundings(world, planned)].map(canonical),
        ...inOrder(everyLink(world).flatMap(underwayOn).map(textOf)),
      ],
    };
  }
}
