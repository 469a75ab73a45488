/** Test helpers that play a live cluster, by hand or at random. */
import { assert } from '../../../../sim-core/base/assert.ts';
import type { Result } from '../../../../sim-core/base/result.ts';
import { keyedRng } from '../../../../sim-core/base/random/rng.ts';
import type { Scenario } from '../../../../sim-core/lesson/scenario.ts';
import type { LiveAction } from '../../../../sim-core/run/live/actions.ts';
import { LivePlayer } from '../../../../sim-core/run/live/player.ts';
import type { LiveStatus } from '../../../../sim-core/run/live/view.ts';
import type { RunSpec } from '../../../../sim-core/spec/spec.ts';

export function unwrap<Value>(result: Result<Value>): Value {
  assert(result.ok, result.ok ? '' : result.error);
  return result.value;
}

export function startLive(scenario: Scenario, changes: Partial<RunSpec> = {}): LivePlayer {
  const { id, seed, variants, code } = scenario.lesson;
  const spec = {
    scenario: id,
    variant: variants[0]?.id ?? '',
    seed,
    parameters: {},
    ...(code && { code }),
  };
  return unwrap(LivePlayer.start([scenario], { ...spec, interventions: [], ...changes }));
}

/** Returns a number from 0 to `limit - 1`. */
export type Draw = (limit: number) => number;

export function createDraw(seed: number): Draw {
  const rng = keyedRng(seed);
  let n = 0;
  return (limit) => rng.u32('live', 'action', n++) % limit;
}

/** Draws a live system's size, and switches each of its features on or off. */
export function drawParameters({ lesson }: Scenario, draw: Draw): RunSpec['parameters'] {
  const values = lesson.parameters.flatMap((one) => {
    if (one.unit === 'text') return [];
    return [[one.name, one.least + draw(one.most - one.least + 1)] as const];
  });
  return Object.fromEntries(values);
}

/** The types of action that start a fault. */
export const FAULT_TYPES: readonly LiveAction['type'][] = [
  'crash',
  'pause',
  'timeout',
  'partition',
  'drop',
  'hold',
  'network',
];

const MAX_BURST = 20;

/** Performs random actions, some of them together. A refused action changes nothing. */
export function playAtRandom(
  player: LivePlayer,
  draw: Draw,
  length: number,
  isAllowed: (action: LiveAction) => boolean = () => true,
): void {
  const { pace, settles } = player.setup;
  for (let n = 0; n < length; n++) {
    let action = drawAction(player.view.status, draw, n, pace);
    while (!isAllowed(action)) action = drawAction(player.view.status, draw, n, pace);
    const done = player.act(action);
    assert(done.ok || !done.error.includes('matched nothing'), `${action.type} applies`);
    const burst = action.type === 'command' && draw(30) === 0 ? draw(MAX_BURST) : 0;
    for (let repeat = 0; repeat < burst; repeat++) player.act(action);
    const longest = [0, pace, pace, 4 * pace, Math.floor(settles / 3)][draw(5)] ?? 0;
    if (longest > 0) unwrap(player.advance(draw(longest)));
  }
}

/** Ends every lasting fault, so that the cluster can make progress. */
export function repairAll(player: LivePlayer): void {
  const { nodes, messages, isPartitioned, network } = player.view.status;
  if (isPartitioned) unwrap(player.act('heal'));
  if (network.loss > 0) unwrap(player.act('loss 0'));
  if (network.latency) unwrap(player.act('latency default'));
  for (const { name: node, is } of nodes)
    if (is !== 'up') player.act({ type: is === 'down' ? 'restart' : 'resume', node });
  for (const { from, to, isHeld } of messages)
    if (isHeld) player.act({ type: 'release', from, to });
}

function drawAction(status: LiveStatus, draw: Draw, n: number, pace: number): LiveAction {
  const pick = <Item>(items: readonly Item[]): Item | undefined => items[draw(items.length || 1)];
  const kind = draw(20);
  const offer = pick(status.offers);
  const spec = pick(status.commands);
  const message = pick(status.messages);
  if (kind < 2 && offer) return { type: 'command', ...offer.command };
  if (kind < 9 && spec) {
    const args = spec.args.map(({ choices, example = 'x' }) => {
      return pick(choices ?? []) ?? example.replace('#', String(draw(3) === 0 ? draw(3) : n));
    });
    return { type: 'command', node: spec.node, name: spec.name, args };
  }
  if (kind < 12 && message) {
    const { from, to, isHeld } = pick(status.messages.filter((one) => one.isHeld)) ?? message;
    return { type: isHeld ? 'release' : draw(2) === 0 ? 'drop' : 'hold', from, to };
  }
  const names = status.nodes.map(({ name }) => name);
  if (kind === 12 && draw(2) === 0) {
    const low = 1 + draw(pace);
    return { type: 'network', latency: draw(4) === 0 ? null : { low, high: low + draw(2 * pace) } };
  }
  if (kind === 12) return { type: 'network', loss: pick([0, 0, 5, 30]) ?? 0 };
  if (kind < 15) {
    const side = names.filter(() => draw(3) === 0);
    return status.isPartitioned && draw(4) > 0
      ? { type: 'heal' }
      : { type: 'partition', groups: [side] };
  }
  const stopped = status.nodes.filter(({ is }) => is !== 'up');
  const target = (draw(2) === 0 && pick(stopped)) || pick(status.nodes);
  const verbs = {
    up: ['crash', 'pause', 'timeout'],
    down: ['restart'],
    paused: ['resume', 'resume', 'crash'],
  } as const;
  return { type: pick(verbs[target?.is ?? 'up']) ?? 'crash', node: target?.name ?? '' };
}
