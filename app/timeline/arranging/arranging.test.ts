import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import {
  plainArrangement,
  readArrangement,
  writeArrangement,
} from '../../model/run/arrangement.ts';
import { showAllLanes, moveLane, moveLaneBefore } from './arranging.ts';
import { findDrop } from '../use-lane-drag.ts';
import { buildTrace } from '../testing/build-trace.ts';
import type { Row } from '../plot/row-layout.ts';
import { listLaneEdits } from './lane-edits.ts';

const trace = buildTrace(['A', 'B', 'S1'], [], ['raft', 'jobs']);

it('moves a lane past the next visible lane, within its pinned or unpinned group', () => {
  expect(move('0-1-2', 0, 1)).toBe('1-0-2');
  expect(move('0-1h-2', 0, 1)).toBe('2-0-1h');
  expect(move('0-1h-2', 2, -1)).toBe('2-0-1h');
  expect(move('0p-1-2', 1, -1)).toBeNull();
  expect(move('1-2p-0p', 0, -1)).toBe('1-0p-2p');
  expect(move('0-1-2', 2, 1)).toBeNull();
});

it('moves a lane before another or to the end, and loses no lane', async () => {
  await fc.assert(
    fc.property(fc.nat(4), fc.option(fc.nat(4)), (lane, before) => {
      const lanes = moveLaneBefore(plainArrangement(5), lane, before).lanes.map((one) => one.lane);
      expect([...lanes].sort()).toEqual([0, 1, 2, 3, 4]);
      if (before === null) expect(lanes.at(-1)).toBe(lane);
      else if (before !== lane) expect(lanes.indexOf(lane)).toBe(lanes.indexOf(before) - 1);
    }),
  );
});

it('offers only the available edits, and keeps the last lane visible', () => {
  const offered = (text: string, lane: number) =>
    listLaneEdits(readArrangement(text, 3), lane, trace).map(({ id, next }) => [id, next !== null]);
  expect(offered('0-1-2', 0)).toEqual([
    ['fold', true],
    ['unfold', true],
    ['pin', true],
    ['up', false],
    ['down', true],
    ['hide', true],
  ]);
  expect(offered('0-1h-2h', 0)).toContainEqual(['hide', false]);
  expect(offered('0f-1-2', 0)).toContainEqual(['unfold', false]);
});

it('unhides all lanes and keeps their other flags', () => {
  expect(writeArrangement(showAllLanes(readArrangement('2h-0p-1hf', 3)))).toBe('2-0p-1f');
});

it('drops a lane into the nearest gap of its group', () => {
  const rows = [row(0, 50), row(1, 100), row(1, 130, false), row(2, 200)];
  expect(findDrop(rows, rows[2]!, 40).before).toBe(0);
  expect(findDrop(rows, rows[0]!, 90).before).toBe(1);
  expect(findDrop(rows, rows[0]!, 160)).toEqual({ line: 165, before: 2 });
  expect(findDrop(rows, rows[0]!, 400).before).toBeNull();
});

function move(text: string, lane: number, by: -1 | 1): string | null {
  const next = moveLane(readArrangement(text, 3), lane, by);
  return next && writeArrangement(next);
}

function row(lane: number, y: number, first = true): Row {
  return { lane, y, first, pinned: false } as Row;
}
