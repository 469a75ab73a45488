/** Untimed world for the model checker: the real kernel, but no time passes. */
import type { Choices } from '../../base/choices.ts';
import { keyedRng } from '../../base/rng.ts';
import { restoreConnection } from '../../kernel/connections.ts';
import { getLink } from '../../kernel/links.ts';
import { ACTION_CLASS, type ChosenOutcome } from '../../kernel/scheduler.ts';
import { perform, performWithOutcome, type PendingAction } from '../../kernel/perform.ts';
import type { Recorder } from '../../kernel/recorder.ts';
import { newWorld } from '../../kernel/run-world.ts';
import type { Stepper } from '../../kernel/stepper.ts';
import { BOUNDS, type Bounds, type World } from '../../kernel/world.ts';
import type { Cluster, MinimalModel } from '../../lesson/scenario.ts';
import type { Fault } from '../../spec/spec.ts';

export interface WorldOptions {
  readonly seed: number;
  readonly stepper: Stepper;
  readonly recorder: Recorder;
  readonly bounds?: Bounds;
}

/** Creates a world and starts its nodes in name order. */
export function createUntimedWorld(
  cluster: Cluster & Pick<MinimalModel, 'messages'>,
  options: WorldOptions,
): World {
  const { seed, stepper, recorder, bounds = BOUNDS } = options;
  const { nodes, network, script, disks } = cluster;
  const world = newWorld({
    nodes,
    network,
    script,
    ...(disks ? { disks } : {}),
    interventions: [],
    bounds,
    // An explicit end turns off the detection of repeating runs.
    ends: 0,
    choices: createRng(seed),
    stepper,
    recorder,
  });
  for (const entry of world.queue.pending()) {
    if (entry.class !== ACTION_CLASS.start || entry.action.happens !== 'start') continue;
    world.queue.remove(entry);
    perform(world, entry.action);
  }
  if (cluster.messages === 'queued') connectAll(world);
  return world;
}

/** Connects all nodes, as if each had sent a message to every other. */
function connectAll(world: World): void {
  for (const from of world.nodes) {
    for (const to of world.nodes.filter((one) => one !== from)) {
      getLink(world, from, to).sent ||= 1;
      restoreConnection(world, from, to);
    }
  }
}

/** Executes an action. A delivery is still subject to partitions, as in any run. */
export function executeAction(
  world: World,
  action: PendingAction,
  fate: ChosenOutcome = 'deliver',
): void {
  if (fate === 'deliver') perform(world, action);
  else performWithOutcome(world, action, fate);
}

export function toAction(fault: Fault): PendingAction {
  return { happens: 'fault', fault, cause: -1, by: null, name: '' };
}

/** Draws that decide only a duration or a random network fault. */
const IGNORED_DOMAINS: ReadonlySet<string> = new Set([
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
export function affectsBehaviour(domain: string): boolean {
  return !IGNORED_DOMAINS.has(domain);
}

/** Ignored domains always draw the maximum, so no probabilistic fault occurs. */
function createRng(seed: number): Choices {
  const rng = keyedRng(seed);
  return {
    u32: (domain, key, n) => (affectsBehaviour(domain) ? rng.u32(domain, key, n) : 0xffff_ffff),
  };
}
