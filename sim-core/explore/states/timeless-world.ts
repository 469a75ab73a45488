/** Untimed world for the model checker: the real kernel, but no time passes. */
import type { Choices } from '../../base/choices.ts';
import { keyedLuck } from '../../base/luck.ts';
import { putConnection } from '../../kernel/connections.ts';
import { linkBetween } from '../../kernel/links.ts';
import { CLASS, type ChosenFate } from '../../kernel/order.ts';
import { perform, performWithFate, type PendingAction } from '../../kernel/perform.ts';
import type { Recorder } from '../../kernel/recorder.ts';
import { newWorld } from '../../kernel/run-world.ts';
import type { Stepper } from '../../kernel/stepper.ts';
import { BOUNDS, type Bounds, type World } from '../../kernel/world.ts';
import type { Built, Smallest } from '../../run/scenario.ts';
import type { Fault } from '../../run/spec.ts';

export interface Setting {
  readonly seed: number;
  readonly stepper: Stepper;
  readonly recorder: Recorder;
  readonly bounds?: Bounds;
}

/** Creates a world and starts its nodes in name order. */
export function timelessWorld(built: Built & Pick<Smallest, 'messages'>, setting: Setting): World {
  const { seed, stepper, recorder, bounds = BOUNDS } = setting;
  const { nodes, network, script, disks } = built;
  const world = newWorld({
    nodes,
    network,
    script,
    ...(disks ? { disks } : {}),
    interventions: [],
    bounds,
    // A run with an explicit end is not checked for repetition.
    ends: 0,
    choices: luckOf(seed),
    stepper,
    recorder,
  });
  for (const entry of world.queue.pending()) {
    if (entry.class !== CLASS.start || entry.action.happens !== 'start') continue;
    world.queue.remove(entry);
    perform(world, entry.action);
  }
  if (built.messages === 'queued') connectAll(world);
  return world;
}

/** Connects all nodes, as if each had sent a message to every other. */
function connectAll(world: World): void {
  for (const from of world.nodes) {
    for (const to of world.nodes.filter((one) => one !== from)) {
      linkBetween(world, from, to).sent ||= 1;
      putConnection(world, from, to);
    }
  }
}

/** Executes an action. A delivery is still subject to partitions, as in any run. */
export function happen(world: World, what: PendingAction, fate: ChosenFate = 'deliver'): void {
  if (fate === 'deliver') perform(world, what);
  else performWithFate(world, what, fate);
}

export function asEntry(fault: Fault): PendingAction {
  return { happens: 'fault', fault, cause: -1, by: null, name: '' };
}

/** Draws that decide only a duration or a random network fault. */
const OF_NO_ACCOUNT: ReadonlySet<string> = new Set([
  'latency',
  'tail',
  'offset',
  'reordering',
  'overtaken',
  'loss',
  'duplication',
  'timer',
  'service',
  'sync',
  'connect',
]);

/** True if a draw in this domain can change what a node does, and not only when. */
export function isOfAccount(domain: string): boolean {
  return !OF_NO_ACCOUNT.has(domain);
}

/** Ignored domains always draw the maximum, so no probabilistic fault occurs. */
function luckOf(seed: number): Choices {
  const luck = keyedLuck(seed);
  return {
    u32: (domain, key, n) => (isOfAccount(domain) ? luck.u32(domain, key, n) : 0xffff_ffff),
  };
}
