/** The words of a lesson's state column, for each family. */
import { expect, it } from 'vitest';
import { SCENARIOS } from '../../../../../scenarios/all.ts';
import { startLive, unwrap } from '../../../../../scenarios/shared/live/testing/play.ts';
import { readRows } from '../testing/lay-out.ts';

function findScenario(id: string) {
  return SCENARIOS.find(({ lesson }) => lesson.id === id);
}

it.each([
  ['store/replica-read', 'N2', 'copy of car = sedan'],
  ['store/one-copy', 'N1', 'down, on disk: | car = sedan'],
  ['kvs/lost-setroot', 'rank0', 'power.limit = 200'],
  ['kvs/blocked-reactor', 'rank1', 'jobs waits for rank2/nodes'],
  ['raft/election', 'S2', 'no-op | votedFor = S5'],
  ['rpc/call-cycle', 'A', 'waits for B | unread: g'],
  ['pubsub/slow-subscriber', 'B', 'got 1–6, 8–10, 18–20'],
  ['pubsub/slow-subscriber', 'P', 'dropped 8 for B | subscribers: A, B'],
  ['pubsub/slow-joiner', 'B', 'got 4–10 | subscribed'],
  ['locks/lease', 'Redis', 'lock is free'],
  ['ring/stale-ack', 'D', '9 | 14 | 21 | list = A, B, C, D'],
  ['locks/reentrant', 'process', 'A holds lock | A and B wait for lock'],
  ['queries/pool-deadlock', 'A', 'Q1 waits for D | 2 of 2 threads: Q1, Q2'],
  ['proxy/crossed-sends', 'A', 'waits for B | cached: question | peers: B'],
  ['classics/byzantine-generals', 'L2', 'traitor | heard = C: attack, L1: attack'],
])('%s ends with the state of %s', (id, node, text) => {
  const player = startLive(findScenario(id));
  const { ends } = unwrap(player.finish());
  expect(readRows(player, unwrap(player.look(ends)))[node]).toContain(text);
});

it.each([
  ['classics/paxos', 'proposes-its-own-value', 65, 'P1', 'ballot 1 | phase 2'],
  ['classics/paxos', 'proposes-its-own-value', 62, 'P2', 'ballot 2 | phase 1: 0 of 2 replies'],
  ['classics/paxos', 'proposes-its-own-value', 100, 'A1', 'promised 2 | accepted y in ballot 2'],
  ['classics/paxos', 'proposes-its-own-value', 900, 'learner', 'y is chosen | x is chosen'],
  ['classics/two-phase-commit', 'log-and-resend', 30, 'P1', 'in doubt | voted yes'],
  [
    'classics/two-phase-commit',
    'log-and-resend',
    41,
    'coordinator',
    'down, on disk: | log: no decision',
  ],
  ['classics/quorums', 'write-back', 14, 'R2', 'value = 1 | version 1'],
  ['classics/quorums', 'write-back', 14, 'writer', 'write 1 … | 1 of 2 replies'],
  ['locks/lease', 'all-checked', 140, 'Redis', 'B has the lock | last token = 2'],
  ['locks/lease', 'all-checked', 140, 'file', 'count = 0 | highest token = 2'],
  ['pubsub/slow-joiner', 'sleep', 200, 'B', 'got nothing | not subscribed | receive …'],
])('%s (%s) at %d ms shows %s as a textbook would', (id, variant, at, node, text) => {
  const player = startLive(findScenario(id), { variant });
  unwrap(player.advance(1000 * at));
  expect(readRows(player, unwrap(player.look(player.view.ends, 0)))[node]).toBe(text);
});

it('labels each node of a stream with its count', () => {
  const { rows } = unwrap(startLive(findScenario('pubsub/slow-subscriber')).finish()).status;
  expect(rows).toEqual({
    A: { label: 'received 20' },
    P: { label: 'published 20' },
    B: { label: 'received 12' },
  });
});

it('shows no holder or waiter once all have released the lock', () => {
  const player = startLive(findScenario('locks/double-promote'));
  expect(readRows(player, unwrap(player.finish())).process).not.toMatch(/hold|wait/);
});

it('shows no holder after a crash', () => {
  const player = startLive(findScenario('locks/lock-order'));
  unwrap(player.advance(player.setup.scriptEnds));
  expect(readRows(player, unwrap(player.act('crash process')))).toEqual({ process: 'down' });
});

it('shows the fields of a family that declares nothing', () => {
  const { lesson, family, ...rest } = findScenario('rpc/reconnect');
  const player = startLive({
    ...rest,
    lesson: { ...lesson, picture: {} },
    family: { ...family, guide: {} },
  });
  expect(readRows(player, unwrap(player.finish())).S).toContain('effects = 5');
});
