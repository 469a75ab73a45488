/** Rank rows: lag while a rank receives no new roots, and marks for changes. */
import { expect, it } from 'vitest';
import { at } from '../../../../sim-core/kernel/schedule/script.ts';
import { ms } from '../../../../sim-core/base/time.ts';
import { crash, restart } from '../../../../sim-core/network/faults.ts';
import { kvs } from '../../../../scenarios/kvs/protocol/index.ts';
import { computeRanks, type RankRow } from './ranks.ts';
import { kvsRun } from './testing/instance.ts';
import { computeStoreStep } from '../shared/store-step.ts';

/** Rank 0's messages to rank 1 are held from 20 ms to 60 ms. */
const run = kvsRun({
  size: 2,
  clients: {
    A: [0, { 10: put('1'), 30: put('2'), 40: put('3') }],
    C: [1, { 42: kvs.waitVersion(3) }],
  },
  script: [
    at(ms(20), { type: 'clog', from: 'rank0', to: 'rank1' }),
    at(ms(60), { type: 'unclog', from: 'rank0', to: 'rank1' }),
    at(ms(80), crash('rank0')),
    at(ms(90), restart('rank0')),
  ],
});

function put(value: string) {
  return kvs.commit([kvs.put('car', value)]);
}

it.each([
  [0, '0 leader', '0'],
  [35, '2 leader', '1, 1 behind'],
  [50, '3 leader', '1, 2 behind, 1 client waiting for a version'],
  [70, '3 leader', '3'],
  [85, 'none down', '3'],
  // There was no checkpoint, so rank 0 loses its state and rank 1 has to restart.
  [95, '0 leader', 'none down'],
])('at %i ms, rank 0 shows "%s" and rank 1 shows "%s"', (time, first, second) => {
  expect(rowsAt(run.by(time)).map(formatRow)).toEqual([first, second]);
});

it('marks a new root at the event that delivered it, and links to that event', () => {
  const [leader, follower] = rowsAt(run.by(70));
  expect(run.trace.event(leader?.adopted ?? -1).node).toBe('rank0');
  const adopted = follower?.adopted ?? -1;
  const data = { version: 3 };
  expect(run.trace.event(adopted)).toMatchObject({ type: 'adopted', node: 'rank1', data });
  expect(rowsAt(adopted).map(({ changed }) => changed.version)).toEqual([false, true]);
  expect(rowsAt(run.by(70)).map(({ changed }) => changed.version)).toEqual([false, false]);
});

it('does not compare a restarted rank with its state before the crash', () => {
  const { trace } = run;
  const events = Array.from({ length: trace.length }, (_, event) => event);
  const [leader] = rowsAt(events.find((event) => trace.kind(event) === 'restart')!);
  expect(leader).toMatchObject({ version: 0, adopted: null, changed: { version: false } });
});

function rowsAt(event: number): readonly RankRow[] {
  return computeRanks(run.trace, computeStoreStep(run, event, 'kvs'));
}

function formatRow({ version, standing, behind, waits }: RankRow): string {
  const root = `${version ?? 'none'}${standing && ` ${standing}`}`;
  return [root, ...(behind > 0 ? [`${behind} behind`] : []), ...waits].join(', ');
}
