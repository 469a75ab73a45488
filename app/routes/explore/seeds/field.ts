/**
 * Layout of the seed dots, in CSS pixels. Every dot has the same area, so areas show proportions.
 * Groups are side by side, or stacked on a phone, and fill column by column.
 */
import type { Point } from '../../../model/canvas/geometry.ts';
import type { Group } from './groups.ts';

export interface Field {
  /** Distance between neighbouring dots. */
  readonly pitch: number;
  readonly height: number;
  readonly blocks: readonly Block[];
}

interface Block {
  readonly group: Group;
  readonly left: number;
  /** Top of the dots. The title is above it. */
  readonly top: number;
  readonly rows: number;
}

/** Address of a run: the index of its block and its index in that block. */
export interface Dot {
  readonly block: number;
  readonly index: number;
}

/** Height and minimum width of a title, and the gap between blocks. */
export const TITLE = { height: 42, width: 118, gap: 20 } as const;
/** Total height of the dots, the minimum number of rows, and the minimum and maximum pitch. */
const DOTS = { height: 190, rows: 5, least: 3, most: 11 } as const;

/** @param runs the expected total, so that dots keep their size while results arrive */
export function layOutField(groups: readonly Group[], width: number, runs: number): Field {
  const fair = Math.floor(Math.sqrt((width * DOTS.height) / Math.max(runs, 1)));
  const pitch = Math.max(DOTS.least, Math.min(DOTS.most, fair));
  const top = groups.some(({ title }) => title !== '') ? TITLE.height : 0;
  const isWide = width >= 1.25 * groups.length * (TITLE.width + TITLE.gap);
  const blocks = (isWide ? layOutRow : layOutColumn)(groups, { width, pitch, top, runs });
  const last = blocks.at(-1);
  return { pitch, blocks, height: last ? last.top + last.rows * pitch : 0 };
}

export function getCentre({ blocks, pitch }: Field, { block, index }: Dot): Point {
  const { left = 0, top = 0, rows = 1 } = blocks[block] ?? {};
  const column = Math.floor(index / rows);
  const row = index % rows;
  return { x: left + (column + 0.5) * pitch, y: top + (row + 0.5) * pitch };
}

/** Returns the dot at a point, or null. */
export function findDot({ blocks, pitch }: Field, { x, y }: Point): Dot | null {
  for (const [block, { group, left, top, rows }] of blocks.entries()) {
    const column = Math.floor((x - left) / pitch);
    const row = Math.floor((y - top) / pitch);
    const place = column * rows + row;
    if (column >= 0 && row >= 0 && row < rows && place < group.runs.length)
      return { block, index: place };
  }
  return null;
}

/** Returns the dot that a key moves to, crossing into the next block. Null for other keys. */
export function moveDot({ blocks }: Field, { block, index }: Dot, key: string): Dot | null {
  const lastOf = (one: number): Dot => {
    return { block: one, index: (blocks[one]?.group.runs.length ?? 1) - 1 };
  };
  if (key === 'Home') return { block: 0, index: 0 };
  if (key === 'End') return lastOf(blocks.length - 1);
  const rows = blocks[block]?.rows ?? 1;
  const by = { ArrowUp: -1, ArrowDown: 1, ArrowLeft: -rows, ArrowRight: rows }[key];
  if (by === undefined) return null;
  if (index + by < 0) return block > 0 ? lastOf(block - 1) : { block, index: 0 };
  if (index + by <= lastOf(block).index) return { block, index: index + by };
  return block + 1 < blocks.length ? { block: block + 1, index: 0 } : lastOf(block);
}

interface Bounds {
  readonly width: number;
  readonly pitch: number;
  readonly top: number;
  readonly runs: number;
}

/** Lays out blocks side by side, with the fewest rows that fit. */
function layOutRow(groups: readonly Group[], { width, pitch, top, runs }: Bounds): Block[] {
  const widthOf = (group: Group, rows: number): number =>
    Math.max(top > 0 ? TITLE.width : 0, Math.ceil(group.runs.length / rows) * pitch) + TITLE.gap;
  const needed = (rows: number) => groups.reduce((sum, group) => sum + widthOf(group, rows), 0);
  let rows = Math.max(DOTS.rows, Math.ceil(runs / Math.floor(width / pitch)));
  while (needed(rows) > width + TITLE.gap && rows < runs) rows++;
  let next = 0;
  return groups.map((group) => {
    const left = next;
    next += widthOf(group, rows);
    return { group, left, top, rows };
  });
}

function layOutColumn(groups: readonly Group[], { width, pitch, top: title }: Bounds): Block[] {
  let next = 0;
  return groups.map((group) => {
    const rows = Math.ceil(group.runs.length / Math.max(1, Math.floor(width / pitch)));
    const top = next + title;
    next = top + rows * pitch + TITLE.gap / 2;
    return { group, left: 0, top, rows };
  });
}
