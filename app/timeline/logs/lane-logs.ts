/**
 * Layout of the replicated logs at one point in time. All logs share the same columns, up to the
 * last entry that any server has.
 */
import type { Trace } from '../../../sim-core/trace/trace.ts';
import { getLogLosses, type LogLoss } from '../../model/trace-index/logs/losses.ts';
import {
  logTableAt,
  type LogCell,
  type LogRow,
  type RowSnapshot,
} from '../../model/trace-index/logs/log-table.ts';
import { snapshotName } from '../../model/trace-index/logs/snapshots.ts';
import type { Row } from '../plot/row-layout.ts';
import { textWidth } from '../../model/canvas/label-placer.ts';

export interface LaneLogs {
  readonly columns: readonly LogColumn[];
  /** Number of entries before the first column. */
  readonly before: number;
  readonly logs: readonly LaneLog[];
}

export interface LogColumn {
  readonly index: number;
  /** The log index (`#6`), or a range (`#1–5`) if every server has compacted these entries. */
  readonly label: string;
  /** Width in CSS pixels. Fits the column's longest name, within limits. */
  readonly width: number;
}

export interface LaneLog {
  readonly lane: number;
  readonly name: string;
  readonly down: boolean;
  /**
   * The snapshot that replaces the first entries. Its `columns` counts only the visible columns.
   */
  readonly snapshot: LaneSnapshot | null;
  /** Entries by column, or null where the log has none. */
  readonly cells: readonly (LogCell | null)[];
  /** Says where the log ends, if all of it lies before the first column. */
  readonly ending: string | null;
  /** Entries that the server has lost, newest last. */
  readonly lost: readonly LogLoss[];
}

export interface LaneSnapshot extends RowSnapshot {
  /** In CSS pixels. */
  readonly width: number;
}

/** Widths in CSS pixels: of an entry, of the gap between entries, and of the left margin. */
const ENTRY = { least: 40, most: 116, padding: 10 } as const;
export const GAP = 3;
export const LEFT_MARGIN = 10;
/** Maximum number of lost entries shown after a log. */
const MAX_LOST = 2;
const LOST_PADDING = 9;

/** @param width total width available to a log */
export function layOutLaneLogs(trace: Trace, event: number, width: number): LaneLogs {
  const { columns: indices, packed, rows } = logTableAt(trace, event);
  const lastColumn = indices.findLastIndex((_, position) => {
    return rows.some(
      ({ cells, snapshot }) => cells[position] || position < (snapshot?.columns ?? 0),
    );
  });
  const columns: LogColumn[] = [];
  const losses = rows.map((row) => findLostEntries(trace, event, row, indices[0] ?? 1));
  let remaining = width - LEFT_MARGIN - Math.max(0, ...losses.map(lossesWidth));
  for (let position = lastColumn; position >= 0; position--) {
    const own = entryWidth(rows, position);
    remaining -= own + GAP;
    if (remaining < 0 && position < lastColumn) break;
    const index = indices[position] ?? 0;
    const label = `#${index === packed ? snapshotName(index) : index}`;
    columns.unshift({ index, label, width: own });
  }
  const first = lastColumn + 1 - columns.length;
  const logs = rows.map(({ lane, name, isDown, cells, snapshot }, row): LaneLog => {
    const shown = cells.slice(first, lastColumn + 1);
    const last = Math.max(snapshot?.last ?? 0, indices[cells.findLastIndex(Boolean)] ?? 0);
    const isBehind = last > 0 && first > 0 && last < indices[first]!;
    return {
      ending: isBehind ? `ends at #${last}` : null,
      lane,
      name,
      down: isDown,
      cells: shown,
      snapshot: snapshot && clipSnapshot(snapshot, columns, first),
      lost: losses[row] ?? [],
    };
  });
  const before = first === 0 && packed > 0 ? 0 : (columns[0]?.index ?? 1) - 1;
  return { columns, before, logs };
}

/** Entry height, which shrinks when lanes are close, and the gap between logs. In CSS pixels. */
const ROW = { height: 26, gap: 2 } as const;

export interface PlacedLogs {
  readonly placed: readonly { readonly log: LaneLog; readonly y: number }[];
  /** The y of the highest log. */
  readonly top: number;
  readonly entryHeight: number;
}

/** Places each log on its lane. Omits the logs of hidden and folded lanes. */
export function placeLaneLogs(logs: readonly LaneLog[], rows: readonly Row[]): PlacedLogs {
  const placed = logs.flatMap((log) => {
    const row = rows.find(({ lane, first, folded }) => lane === log.lane && first && !folded);
    return row ? [{ log, y: row.y }] : [];
  });
  const down = placed.map(({ y }) => y).sort((a, b) => a - b);
  const gaps = down.slice(1).map((y, position) => y - (down[position] ?? 0) - ROW.gap);
  return { placed, top: down[0] ?? 0, entryHeight: Math.min(ROW.height, ...gaps) };
}

function clipSnapshot(
  snapshot: RowSnapshot,
  columns: readonly LogColumn[],
  first: number,
): LaneSnapshot | null {
  const own = columns.slice(0, Math.max(0, snapshot.columns - first));
  if (own.length === 0) return null;
  const width = own.reduce((sum, column) => sum + column.width + GAP, -GAP);
  return { ...snapshot, columns: own.length, width };
}

function entryWidth(rows: readonly LogRow[], position: number): number {
  const widths = rows.map(({ cells, snapshot }) => {
    const cell = cells[position];
    // The snapshot's last column may be its only visible one, and its border is wider.
    if (position + 1 === snapshot?.columns)
      return textWidth(`#${snapshotName(snapshot.last)}`, 'value') + ENTRY.padding;
    return cell ? textWidth(`t${cell.term} ${cell.label}`, 'value') : 0;
  });
  const width = Math.ceil(Math.max(...widths)) + ENTRY.padding;
  return Math.min(ENTRY.most, Math.max(ENTRY.least, width));
}

/** @param first the index of a log's first cell */
function findLostEntries(
  trace: Trace,
  event: number,
  { lane, cells }: LogRow,
  first: number,
): readonly LogLoss[] {
  const lost = getLogLosses(trace).filter((loss) => {
    return (
      loss.lane === lane && loss.step <= event && !isSameEntry(cells[loss.index - first], loss)
    );
  });
  return newestPerIndex(lost).slice(-MAX_LOST);
}

function lossesWidth(losses: readonly LogLoss[]): number {
  return losses.reduce((sum, { label }) => sum + textWidth(label, 'value') + LOST_PADDING, 0);
}

function isSameEntry(cell: LogCell | null | undefined, { term, name }: LogLoss): boolean {
  return cell?.term === term && cell.name === name;
}

/** Keeps only the newest loss at each index. */
function newestPerIndex(losses: readonly LogLoss[]): readonly LogLoss[] {
  return losses.filter(({ index }, position) => {
    return losses.findLastIndex((other) => other.index === index) === position;
  });
}
