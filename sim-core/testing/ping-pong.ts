/** Ping-pong: two nodes send one ball back and forth, for a simple run of any length. */
import { defineMachine, fact, note, reply, send, update, when } from '../kernel/parts/machine.ts';
import { defineNode, definePart } from '../kernel/parts/part.ts';
import type { Rule } from '../network/rules.ts';
import type { TinyWorld } from './tiny.ts';

type Player = { readonly hits: number };
type Ball = { readonly type: 'ball'; readonly spin: number };

const player = defineMachine<Player, Ball>()();

export interface PingPongOptions {
  /** The ball's payload. */
  readonly spin?: number;
  /** Reports a fact and logs a note at every hit. */
  readonly talks?: boolean;
}

/**
 * A serves, and each player returns `hits` times. An exchange is two sends, deliveries and steps.
 */
export function pingPong(
  hits: number,
  { spin = 0, talks = false }: PingPongOptions = {},
): TinyWorld {
  const reports = talks
    ? [fact(() => ({ fact: 'executed', request: 'hit' }) as const), note(() => 'mine!')]
    : [];
  const hit = {
    guard: when(({ hits: done }: Player) => done < hits),
    actions: [
      ...reports,
      reply((_: Player, ball: Ball) => ({ type: 'ball', payload: { spin: ball.spin } })),
      update(({ hits: done }: Player) => ({ hits: done + 1 })),
    ],
  };
  const serve = send(() => ({ to: 'B/racket', type: 'ball', payload: { spin } }));
  const returns = { context: { hits: 0 }, on: { ball: hit } };
  const a = player.createMachine({ ...returns, entry: serve });
  const b = player.createMachine(returns);
  const nodes = Object.entries({ A: a, B: b }).map(([name, machine]) =>
    defineNode(name, 'players', [definePart({ name: 'racket', machine, timers: {}, durable: [] })]),
  );
  return { nodes, network: { links: 'unordered', rules: [flight(2000)] } };
}

/** A latency rule with this upper bound. */
export function flight(high: number): Rule {
  return { type: 'latency', latency: { shape: 'uniform', low: 500, high } };
}
