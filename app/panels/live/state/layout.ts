/** Layout of the state column: the sheet of a run, how much of it fits, and its rows. */
import type { Moment } from '../../../../sim-core/trace/moment.ts';
import { getWindow } from '../../../model/axis/window.ts';
import { textWidth } from '../../../model/canvas/label-placer.ts';
import type { OpenRecording } from '../../../model/run/open-run.ts';
import type { RowPlaces } from '../../../model/run/row-places.ts';
import { findLogPart } from '../../../model/trace-index/logs/log-parts.ts';
import { findStoredData } from '../../../session/tabs.ts';
import type { Size } from '../../../ui/page/use-size.ts';
import { computeJobRing } from '../../systems/ring/job-ring.ts';
import { describeEntries, describeFields } from './fields.ts';
import { describeJobs } from './jobs.ts';
import { describeLogs, describeTerms, hasGivenLogs } from './logs.ts';
import type { StateRow, StateSheet } from './sheet.ts';
import { describeValues } from './values.ts';

export interface StateLayout extends StateSheet {
  /** From the top. */
  readonly rows: readonly PlacedRow[];
  readonly dividers: readonly number[];
  readonly height: number;
  /** The width and the height that each row may fill. */
  readonly rowWidth: number;
  readonly pitch: number;
  /** Number of cells that fit side by side. */
  readonly columns: number;
  /** 0 if the rows have no visible names. */
  readonly nameWidth: number;
}

export interface PlacedRow extends StateRow {
  readonly name: string;
  readonly isDown: boolean;
  /** The row's centre. */
  readonly y: number;
}

export interface ColumnCell extends Size {
  /** True if no timeline beside the column names the rows. */
  readonly hasNames: boolean;
}

/** Sizes in CSS pixels, as in the style sheet. A cell's width includes its gap. */
const CELL_WIDTHS = { logs: 60, values: 80, jobs: 40, terms: 24 };
const PADDING = 24;
const LINE = 32;
const NOTE = 20;
const DIVIDER = 12;
const NAME_SIZE = 16;
const NAME_GAP = 13;
export const TITLE_HEIGHT = 26;
/** A lower column is below the cluster, so its partitions need not meet the cluster's. */
const MIN_ALIGNED_HEIGHT = 260;

export function layOutState(
  run: OpenRecording,
  places: RowPlaces,
  { width, height, hasNames }: ColumnCell,
  describe = describeState,
): StateLayout {
  const moment = run.momentAt(run.trace.length - 1);
  const lanes = [...places.rows.keys()];
  const names = lanes.map((lane) => textWidth(moment.nodes[lane]?.name ?? '', 'value', NAME_SIZE));
  const nameWidth = hasNames
    ? Math.min(0.4 * width, Math.ceil(Math.max(0, ...names)) + NAME_GAP)
    : 0;
  const room = { width: width - PADDING - nameWidth, height: findPitch(places, height) };
  const sheet = describe(run, moment, lanes, room);
  // A client's row appears with its first call, which must not move the others.
  const keepsPlaces = !hasNames || (sheet.shape === 'fields' && height >= MIN_ALIGNED_HEIGHT);
  const own = keepsPlaces ? places : spreadRows(sheet, places, height);
  const rows = sheet.rows.flatMap((row) => {
    const y = own.rows.get(row.lane);
    const node = moment.nodes[row.lane];
    return y === undefined || !node ? [] : { ...row, y, name: node.name, isDown: node.down };
  });
  return {
    ...sheet,
    rows: rows.sort((a, b) => a.y - b.y),
    dividers: own.dividers,
    height,
    pitch: findPitch(own, height),
    rowWidth: room.width,
    columns: sheet.columns ?? countColumns(sheet.shape, room),
    nameWidth,
  };
}

export function describeState(
  run: OpenRecording,
  moment: Moment,
  lanes: readonly number[],
  room: Size,
): StateSheet {
  const { trace } = run;
  const table = findStoredData(trace);
  const lines = Math.max(1, Math.floor((room.height - NOTE) / LINE));
  const ring = table?.shape === 'ring' && computeJobRing(trace, moment, table);
  if (ring)
    return describeJobs(ring, countColumns('jobs', room), getWindow(trace)?.maxMissedChecks);
  if (table?.shape === 'entries') return describeEntries(run, table.part, lines);
  if (table?.shape === 'tree')
    return describeValues(run, moment, table.part, countColumns('values', room));
  if (hasGivenLogs(moment)) return describeTerms(trace, moment, lanes, countColumns('terms', room));
  if (!table && moment.nodes.some(({ state }) => findLogPart(state)))
    return describeLogs(trace, moment, lanes, countColumns('logs', room));
  return describeFields(run, moment, lines);
}

function countColumns(shape: StateSheet['shape'] | 'terms', { width }: Size): number {
  return shape === 'fields' || shape === 'items'
    ? 1
    : Math.max(2, Math.floor(width / CELL_WIDTHS[shape]));
}

/** Returns the greatest height at which no row touches another row, a partition or an edge. */
function findPitch({ rows, dividers }: RowPlaces, height: number): number {
  const centres = [...rows.values()].sort((a, b) => a - b);
  const limits = centres.flatMap((y, index) => [
    (centres[index + 1] ?? Infinity) - y,
    2 * Math.min(y, height - y),
    ...dividers.map((divider) => 2 * Math.abs(divider - y) - DIVIDER),
  ]);
  return Math.floor(Math.min(height, ...limits));
}

/**
 * Shares the height among the nodes that have a state. Each stays on its side of the partitions.
 */
function spreadRows(sheet: StateSheet, places: RowPlaces, height: number): RowPlaces {
  const shown = [...places.rows]
    .filter(([lane]) => sheet.rows.some((row) => row.lane === lane))
    .sort(([, a], [, b]) => a - b);
  const isAligned = height >= MIN_ALIGNED_HEIGHT;
  let top = (sheet.title === '' ? 0 : TITLE_HEIGHT) + (isAligned && sheet.heads ? NOTE : 0);
  const sides = [...places.dividers, height]
    .map((divider, side) => ({
      divider,
      members: shown.filter(([, y]) => places.dividers.filter((one) => one < y).length === side),
    }))
    .filter(({ members }) => isAligned || members.length > 0);
  const pitch = (height - top - (sides.length - 1) * DIVIDER) / Math.max(1, shown.length);
  const rows = new Map<number, number>();
  const dividers = sides.map(({ divider, members }) => {
    const room = isAligned ? divider - DIVIDER / 2 - top : members.length * pitch;
    for (const [index, [lane]] of members.entries())
      rows.set(lane, Math.round(top + ((index + 0.5) * room) / members.length));
    top += room + DIVIDER;
    return Math.round(top - DIVIDER / 2);
  });
  return { rows, dividers: dividers.slice(0, -1) };
}
