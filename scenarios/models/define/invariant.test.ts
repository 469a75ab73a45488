/** The models' invariants stay true to their names when a node crashes. */
import { expect, it } from 'vitest';
import type { Json } from '../../../sim-core/base/json.ts';
import { event, judgeEvents } from '../../../sim-core/testing/events/event-builder.ts';
import { changRoberts } from '../chang-roberts.ts';
import { lamportMutex } from '../lamport-mutex.ts';
import { paxos } from '../paxos.ts';
import { twoPhase } from '../two-phase.ts';

const has = (node: string, value: Json) =>
  event('fact', { node, type: 'believes', data: { about: node, value } });
const crashes = (node: string) => event('crash', { node });
const V1 = { 'v1 in ballot 0': 'v1' };
const V2 = { 'v2 in ballot 1': 'v2' };

it.each([
  [
    'a chosen value stays chosen',
    paxos,
    [has('a1', V1), has('a2', V1), crashes('a2'), has('a2', V2), has('a3', V2)],
    'violated',
  ],
  [
    'an acceptor counts once',
    paxos,
    [has('a1', V1), crashes('a1'), has('a1', V1), has('a2', V2), has('a3', V2)],
    'holds',
  ],
  [
    'a commit is final',
    twoPhase,
    [has('r1', 'committed'), crashes('r1'), has('r1', 'aborted')],
    'violated',
  ],
  [
    'a crashed process is outside',
    lamportMutex,
    [has('p1', true), crashes('p1'), has('p2', true)],
    'holds',
  ],
  [
    'a crashed node is no candidate',
    changRoberts,
    [has('n1', { id: 1, state: 'cand' }), crashes('n1'), has('n2', { id: 2, state: 'won' })],
    'holds',
  ],
])('%s', (_, model, trace, outcome) => {
  const [claim] = model.build(model.variants[0].id).claims;
  expect(judgeEvents(claim, trace).outcome).toBe(outcome);
});
