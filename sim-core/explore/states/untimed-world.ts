/** Untimed world for the model checker: the real kernel, but no time passes. */
import type { Choices } from '../../base/random/choices.ts';
import { keyedRng } from '../../base/random/rng.ts';
import { restoreConnection } from '../../kernel/world/connections.ts';
import { giveDecisions, type SearchDecisions } from '../../kernel/world/decisions.ts';
import { getLink } from '../../kernel/world/links.ts';
import type { ChosenOutcome } from '../../kernel/schedule/scheduler.ts';
import { deliverLinkInput } from '../../kernel/world/inbox.ts';
import { runWokenThreads } from '../../kernel/world/reactor.ts';
import type { LinkInputType, NodeState } from '../../kernel/world/world.ts';
import {
  finishAction,
  perform,
  performWithOutcome,
  type PendingAction,
} from '../../kernel/world/perform.ts';
import type { Recorder } from '../../kernel/events/recorder.ts';
import { newWorld } from '../../kernel/run-world.ts';
import type { Stepper } from '../../kernel/parts/stepper.ts';
import { BOUNDS, type Bounds, type World, type WorldSpec } from '../../kernel/world/world.ts';
import type { Cluster, MinimalModel } from '../../lesson/scenario.ts';
import type { Fault } from '../../spec/spec.ts';

export interface WorldOptions {
  readonly seed: number;
  readonly stepper: Stepper;
  readonly recorder: Recorder;
  readonly bounds?: Bounds;
  /** Nodes whose start stays in the queue, because it has decisions and so must be a move. */
  readonly lateStarts?: readonly string[];
  readonly postponesLinkInput?: NonNullable<WorldSpec['postponesLinkInput']>;
}

/** Creates a world and starts its nodes in name order. */
export function createUntimedWorld(
  cluster: Cluster & Pick<MinimalModel, 'messages'>,
  options: WorldOptions,
): World {
  const world = createUnstartedWorld(cluster, options);
  startNodes(world, (node) => !options.lateStarts?.includes(node));
  if (cluster.messages === 'queued') connectAll(world);
  return world;
}

/** Returns the nodes that make a choice when they start, or that could crash while they do. */
export function findLateStarts(
  cluster: Cluster,
  options: Pick<WorldOptions, 'seed' | 'stepper'>,
  mayCrash: (node: string) => boolean,
): string[] {
  if (!cluster.nodes.some(({ parts }) => parts.some(({ crashPoints }) => crashPoints))) return [];
  const world = createUnstartedWorld(cluster, { ...options, recorder: { event() {} } });
  return world.peers.filter((name) => {
    startNodes(world, (node) => node === name);
    const { choices, crashPoints } = world.decisions;
    return choices.length > 0 || (crashPoints > 0 && mayCrash(name));
  });
}

function startNodes(world: World, isIncluded: (node: string) => boolean): void {
  for (const entry of world.queue.pending()) {
    if (entry.action.happens !== 'start' || !isIncluded(entry.action.node.name)) continue;
    world.queue.remove(entry);
    executeAction(world, entry.action);
  }
}

function createUnstartedWorld(cluster: Cluster, options: WorldOptions): World {
  const { seed, stepper, recorder, bounds = BOUNDS, postponesLinkInput } = options;
  const { nodes, network, script, disks } = cluster;
  return newWorld({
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
    ...(postponesLinkInput && { postponesLinkInput }),
  });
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
  decisions: SearchDecisions = {},
): void {
  giveDecisions(world, decisions, true);
  if (fate === 'deliver') perform(world, action);
  else performWithOutcome(world, action, fate);
}

/**
 * Delivers a postponed link input. Returns false if the node's threads woke each other, because
 * other nodes' threads would have run in between.
 */
export function executeLinkInput(
  world: World,
  node: NodeState,
  type: LinkInputType,
  peer: string,
): boolean {
  giveDecisions(world, {}, true);
  deliverLinkInput(world, node, type, { peer, cause: -1 });
  runWokenThreads(world, world.awake.length);
  const { events } = world;
  finishAction(world);
  return world.events === events;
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
