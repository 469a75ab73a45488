/**
 * The overview of operations and messages that are too many to draw one by one: the density of the
 * operations in place of their bars, and on top of it every failure, unknown outcome and loss.
 */
import type { Brush } from '../../../model/canvas/brush.ts';
import type { Palette } from '../../../model/canvas/palette.ts';
import { getActivity, TROUBLES, type Trouble } from '../../plot/activity.ts';
import type { Drawing } from '../../plot/drawing.ts';
import { COLUMN_WIDTH, type TroubleMark } from '../../plot/footer.ts';
import type { LegendEntry } from '../../plot/legend-entry.ts';
import { barBox } from '../../plot/row-layout.ts';
import { countOperations, divideView, findTroubles, toHeights } from '../../plot/profile.ts';
import { getArrowLayout } from '../placement/arrow-layout.ts';
import { hasTooManyBars } from '../bars.ts';

export interface OverviewMark {
  readonly left: number;
  /** For each row with operations, the height of each column from 0 to 1. */
  readonly densities: readonly { top: number; bottom: number; heights: readonly number[] }[];
  readonly troubles: readonly TroubleMark[];
}

interface Overview {
  readonly overview: OverviewMark | null;
}

const COLORS = { fail: 'fail', info: 'unknown', lost: 'bad' } as const;
/** The part of a bar's height that each outcome's ticks take, so that not only colour tells. */
const TICKS = { fail: [0, 0.35], info: [0.35, 0.7] } as const;
const LOSS_TICK = 9;

export const overview = {
  layOut(drawing: Drawing): OverviewMark | null {
    const { plot, traceIndex, furniture } = drawing;
    const omitsBars = hasTooManyBars(drawing);
    const { omitsMessages } = getArrowLayout(drawing);
    if (furniture === 'bare' || (!omitsBars && !omitsMessages)) return null;
    const activity = getActivity(traceIndex);
    const edges = divideView(plot.timeScale, plot.view, plot.area);
    const rows = plot.rows
      .filter(({ first, isOffscreen }) => first && !isOffscreen)
      .map((row) => {
        const lanes = [...new Set(row.tracks.map(({ lane }) => activity[lane]!))];
        return { row, lanes, ...barBox(plot, row, 0) };
      });
    const barRows = rows.filter(({ row }) => omitsBars && row.bars > 0);
    const heights = toHeights(barRows.map(({ lanes }) => countOperations(lanes, edges)));
    const troubles = TROUBLES.flatMap((kind) => {
      const marked = kind !== 'lost' ? barRows : omitsMessages ? rows : [];
      return marked.map(({ row, lanes, top, bottom }): TroubleMark => {
        const columns = findTroubles(lanes, kind, edges);
        if (kind === 'lost') return { kind, columns, top: row.y, bottom: row.y + LOSS_TICK };
        const [from = 0, until = 0] = TICKS[kind].map((part) => top + part * (bottom - top));
        return { kind, columns, top: from, bottom: until };
      });
    });
    return {
      left: plot.area.left,
      densities: barRows.map(({ top, bottom }, i) => ({ top, bottom, heights: heights[i]! })),
      troubles: troubles.filter(({ columns }) => columns.length > 0),
    };
  },

  paint(brush: Brush, { overview }: Overview, palette: Palette): void {
    if (!overview) return;
    brush.beginPath();
    for (const { top, bottom, heights } of overview.densities) {
      heights.forEach((height, column) => {
        if (height === 0) return;
        const peak = bottom - Math.max(2, height * (bottom - top));
        traceColumn(brush, overview.left, column, [peak, bottom]);
      });
    }
    brush.globalAlpha = 0.55;
    strokeColumns(brush, palette.ok);
    brush.globalAlpha = 1;
  },

  paintTroubles(brush: Brush, { overview }: Overview, palette: Palette): void {
    if (overview) paintTroubles(brush, overview, palette);
  },

  legend: [
    {
      kind: 'density',
      label: 'many calls',
      swatch: [{ path: 'M3 12V7M7 12V3M11 12V5M15 12V2M19 12V8M23 12V6', color: 'ok', width: 2 }],
      isPresent: ({ overview }) => overview !== null && overview.densities.length > 0,
    },
    describeTrouble('fail', 'failures', 'M6 1v5M10 1v5M19 1v5'),
    describeTrouble('info', 'unknown outcomes', 'M6 5v5M10 5v5M19 5v5'),
    describeTrouble('lost', 'losses', 'M6 5v9M10 5v9M19 5v9'),
  ] satisfies readonly LegendEntry<Overview>[],
};

export function paintTroubles(
  brush: Brush,
  { left, troubles }: Pick<OverviewMark, 'left' | 'troubles'>,
  palette: Palette,
): void {
  for (const { kind, columns, top, bottom } of troubles) {
    brush.beginPath();
    for (const column of columns) traceColumn(brush, left, column, [top, bottom]);
    strokeColumns(brush, palette[COLORS[kind]]);
  }
}

function describeTrouble(kind: Trouble, label: string, path: string): LegendEntry<Overview> {
  return {
    kind: `many ${kind}`,
    label,
    swatch: [{ path, color: COLORS[kind], width: 2 }],
    isPresent: ({ overview }) => overview?.troubles.some((one) => one.kind === kind) ?? false,
  };
}

function traceColumn(brush: Brush, left: number, column: number, [top, bottom]: [number, number]) {
  const x = Math.floor(left) + (column + 0.5) * COLUMN_WIDTH;
  brush.moveTo(x, top);
  brush.lineTo(x, bottom);
}

function strokeColumns(brush: Brush, color: string): void {
  brush.strokeStyle = color;
  brush.lineWidth = COLUMN_WIDTH;
  brush.setLineDash([]);
  brush.stroke();
}
