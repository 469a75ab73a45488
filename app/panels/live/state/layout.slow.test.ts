/** The state column on real runs. */
import { describe, expect, it } from 'vitest';
import { SCENARIOS } from '../../../../scenarios/live-scenarios.ts';
import { createDraw, playAtRandom } from '../../../../scenarios/shared/live/testing/play.ts';
import { Session } from '../../../../scenarios/shared/live/testing/session.ts';
import { BESIDE, layOut, PHONE, PRESENT } from './testing/lay-out.ts';

function start(id: string, changes = {}): Session {
  return new Session(
    SCENARIOS.find(({ lesson }) => lesson.id === `live/${id}`),
    changes,
  );
}

/** Returns each row as text. A dashed cell is in brackets. */
function read({ player }: Session): Record<string, string> {
  const rows = layOut(player).rows.map(({ name, heading, cells, note }) => {
    const texts = cells.map(({ text, brief = text, isDashed }) =>
      isDashed ? `[${brief}]` : brief,
    );
    return [name, [heading, ...texts, note].filter(Boolean).join(' | ')];
  });
  return Object.fromEntries(rows);
}

/** Lists the different texts of a row, millisecond by millisecond. */
function follow(session: Session, name: string, milliseconds: number): string[] {
  const texts = Array.from({ length: milliseconds }, () => {
    session.do('', 1);
    return read(session)[name];
  });
  return [...new Set(texts)];
}

describe('logs', () => {
  it('folds the common prefix and the copies of a retried write', () => {
    const session = start('raft');
    for (let value = 1; value <= 6; value++) session.do(`A write ${value}`, 200);
    session.do('partition S3 S4 A; A write 7; B write 8', 3000);
    expect(read(session).S1).toBe('1–6 | x=6 | no-op | x=8');
    expect(read(session).S4).toMatch(/^1–6 \| x=6 \| \[x=7\] \| \[x=7×\d+\]$/);
    session.do('heal', 200);
    expect(read(session).S4).not.toMatch(/×|matchIndex/);
  });

  it('shows the indexes only of a follower that the leader repairs', () => {
    const session = start('raft');
    session.do('crash S1; A write 1');
    expect(follow(session, 'S2', 250)).toEqual(['no-op', 'no-op | [x=1]', 'no-op | x=1']);
    session.do('A write 2; A write 3', 600);
    expect(read(session).S1).toBe('no-op');
    session.do('restart S1');
    expect(read(session).S1).toBe('no-op | matchIndex 1, nextIndex 2');
  });

  it('keeps an entry committed when every server has forgotten its commitIndex', () => {
    const session = start('raft');
    session.do('A write 1', 300);
    session.do('crash S1; crash S2; crash S3; crash S4; crash S5; restart S1', 20_000);
    expect(new Set(Object.values(read(session)))).toEqual(new Set(['no-op | x=1']));
  });

  it('folds a snapshot, and keeps an entry committed that only a crashed server still has', () => {
    const session = start('raft', { parameters: { snapshots: 1 } });
    session.do('A write 1', 300);
    session.do('crash S1; crash leader; A write 2; A write 3', 20_000);
    expect(read(session).S1).toBe('no-op | x=1');
    session.do('restart S1; restart S3', 400);
    expect(new Set(Object.values(read(session)))).toEqual(new Set(['snap | x=3']));
  });

  it('draws a partition on a phone only between two logs', () => {
    const session = start('raft');
    session.do('isolate A; isolate B; isolate S1');
    expect(layOut(session.player, PHONE).dividers).toHaveLength(1);
  });

  it('gives a phone’s height to the servers', () => {
    const { rows, pitch } = layOut(start('raft').player, PHONE);
    expect(rows).toHaveLength(5);
    expect(pitch).toBeGreaterThan(30);
  });
});

describe('a store', () => {
  it('shows the entry, its writer and both outcomes', () => {
    const session = start('store');
    session.do('A put car roadster; B update car sedan', 60);
    expect(read(session)).toEqual({
      A: 'rejected',
      server: 'car = sedan, by B',
      B: 'succeeded',
    });
  });

  it('shows a lost entry, and a call without a reply', () => {
    const session = start('store', { variant: 'no-disk' });
    session.do('A put car red', 60);
    session.do('crash server; restart server; B update bus blue; hold B server', 200);
    expect(read(session).server).toBe('[car is lost]');
    expect(read(session).B).toMatch(/^outcome unknown/);
  });
});

describe('the KVS', () => {
  it('counts a value as seen only when its notification has arrived', () => {
    const session = start('kvs');
    session.do('A chain; B launch', 178);
    expect(read(session).A).toBe('A’s watch saw 0 of 3');
    session.do('', 100);
    expect(read(session)).toEqual({
      rank0: 'rank0 stored 3 values | reserved | running | complete',
      A: 'A’s watch saw 2 of 3 | [missed] | running | complete',
    });
  });

  it('shows that the log’s follower misses nothing', () => {
    const session = start('kvs');
    session.do('A follow; B launch', 400);
    expect(read(session).A).toBe('A’s watch saw 3 of 3 | reserved | running | complete');
  });

  it('does not call a value missed if it is older than a plain watch', () => {
    const session = start('kvs');
    for (const line of ['B put cpu 1', 'B put cpu 2', 'A watch cpu']) session.do(line, 150);
    expect(read(session).A).toBe('A’s watch saw 1 of 2 | 2');
  });

  it('marks a commit that a restart has lost', () => {
    const session = start('kvs', { variant: 'no-sync' });
    for (const line of ['B put cpu 1', 'crash rank0; restart rank0', 'B put cpu 2'])
      session.do(line, 1000);
    expect(read(session).rank0).toContain('[1] | 2 |');
  });
});

it('shows an RPC server’s balance, call and queue', () => {
  const session = start('rpc');
  session.do('A deposit 10', 2000);
  session.do('B audit', 500);
  session.do('C balance', 500);
  expect(read(session)).toMatchObject({
    A: 'got 10',
    S: 'executes B’s audit | balance = 10 | 1 queued: C',
  });
  session.do('', 10_000);
  expect(read(session).S).toBe('balance = 10');
});

it('shows a ring’s jobs, moves and missed checks', () => {
  const session = start('ring');
  session.do('X batch 12; Y add D', 420);
  session.do('crash B', 400);
  expect(read(session)).toMatchObject({
    Master: '3 of 12 done | A B C becomes A B C D',
    B: '3 | 5 | 8 | 10 | missed 2 of 5 checks',
    D: '9 | job 9 moves from A',
  });
});

it.each(SCENARIOS)('fits random runs of $lesson.id, whatever the window', (scenario) => {
  const { player } = new Session(scenario);
  const draw = createDraw(7);
  const listCells = (span: number) =>
    Object.fromEntries(layOut(player, BESIDE, span).rows.map(({ name, cells }) => [name, cells]));
  for (let round = 0; round < 12; round++) {
    playAtRandom(player, draw, 3);
    expect(listCells(player.view.ends)).toMatchObject(listCells(0));
    for (const cell of [BESIDE, PRESENT, PHONE]) {
      const { shape, rows, pitch, columns } = layOut(player, cell);
      const widest = shape === 'fields' ? 1 : Math.max(...rows.map(({ cells }) => cells.length));
      expect(widest).toBeLessThanOrEqual(columns);
      expect(pitch).toBeGreaterThanOrEqual(17);
    }
  }
});
