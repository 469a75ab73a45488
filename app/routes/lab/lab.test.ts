/** Grid row geometry and playhead time formatting. */
import { expect, it } from 'vitest';
import { formatPosition } from './transport/position.ts';
import {
  bodyHeight,
  ROW,
  rowAfterKey,
  visibleRows,
  scrollTo,
  rowTop,
} from '../../ui/controls/grid/rows.ts';

it.each([
  [40_400, 60_000, '40.4 / 60.0 ms'],
  [0, 60_000, '0.0 / 60.0 ms'],
  [73_823, 60_073_823, '73.8 ms / 60.1 s'],
  [30_000_000, 60_000_000, '30.0 / 60.0 s'],
  [1_200_000, 1_500_000, '1200.0 / 1500.0 ms'],
])('formats %i of %i µs as “%s”', (at, ends, text) => {
  expect(formatPosition(at, ends)).toBe(text);
});

it.each([
  ['ArrowDown', 5],
  ['ArrowUp', 3],
  ['PageDown', 9],
  ['PageUp', 0],
  ['Home', 0],
  ['End', 9],
])('moves from row 4 of 10 with %s to row %i', (key, row) => {
  expect(rowAfterKey(key, 4, { count: 10, page: 6 })).toBe(row);
});

it('ignores other keys, and all keys in an empty table', () => {
  expect(rowAfterKey('x', 4, { count: 10, page: 6 })).toBeNull();
  expect(rowAfterKey('ArrowDown', -1, { count: 0, page: 6 })).toBeNull();
});

it('renders only the visible rows and a small margin', () => {
  expect(visibleRows(0, 200, { count: 100_000, each: ROW })).toEqual({ first: 0, last: 14 });
  expect(visibleRows(280, 200, { count: 100_000, each: ROW })).toEqual({ first: 4, last: 24 });
  expect(visibleRows(280, 200, { count: 12, each: ROW })).toEqual({ first: 4, last: 12 });
  expect(visibleRows(0, 0, { count: 0, each: ROW })).toEqual({ first: 0, last: 0 });
});

it('scrolls as little as needed to show a row below the header', () => {
  expect(scrollTo(3, 0, 196, { each: ROW })).toBe(0);
  expect(scrollTo(6, 0, 196, { each: ROW })).toBe(28);
  expect(scrollTo(2, 280, 196, { each: ROW })).toBe(56);
});

it.each([150, 168, 195])('scrolls by whole rows in a container of height %i', (height) => {
  const whole = Math.floor(height / ROW) - 1;
  const lowest = bodyHeight({ count: 100, each: ROW }, height) + ROW - height;
  expect(scrollTo(99, 0, height, { each: ROW })).toBe(lowest);
  expect(scrollTo(50, 0, height, { each: ROW })).toBe((51 - whole) * ROW);
  expect(lowest % ROW).toBe(0);
});

it('adds no padding if the table fits or the container is shorter than a row', () => {
  expect(bodyHeight({ count: 3, each: ROW }, 150)).toBe(3 * ROW);
  expect(bodyHeight({ count: 100, each: ROW }, 20)).toBe(100 * ROW);
});

it('scrolls by whole rows when rows are taller than the header', () => {
  const each = 62;
  const lowest = bodyHeight({ count: 8, each }, 160) + ROW - 160;
  expect(scrollTo(7, 0, 160, { each })).toBe(lowest);
  expect(lowest).toBe(6 * each);
  expect(visibleRows(2 * each, 132, { count: 100, each })).toEqual({ first: 0, last: 11 });
});

it('makes room for the expanded row and scrolls all of it into view', () => {
  const rows = { count: 100, each: ROW, open: { row: 4, extra: 40 } };
  expect(rowTop(4, rows)).toBe(4 * ROW);
  expect(rowTop(5, rows)).toBe(5 * ROW + 40);
  expect(scrollTo(4, 0, 168, rows)).toBe(40);
  expect(scrollTo(9, 0, 168, rows)).toBe(5 * ROW + 40);
  expect(visibleRows(7 * ROW, 200, rows).first).toBe(0);
  expect(bodyHeight(rows, 168)).toBe(100 * ROW + 40);
});
