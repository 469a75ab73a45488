/**
 * Layout of the logs at several story steps, side by side, as in Figure 8 of the Raft paper (Ongaro
 * and Ousterhout, 2014). Each grid has a row per server and a column per log index.
 */
import { openTrace, type Trace } from '../../../sim-core/trace/trace.ts';
import {
  describeStepLogs,
  readStepLogs,
  type StepLogs,
} from '../../model/trace-index/logs/step-logs.ts';
import type { InsetScene } from './inset-scene.ts';
import { GRID, tileGrids, type LogsInset } from './inset.ts';
import { paintGrid, paintKey, type LogGrid } from './paint-log-grids.ts';
import { measure, wrap } from './text.ts';

/** Limits of a column's width, and the space between grids. In CSS pixels. */
const COLUMN = { least: 23, most: 58 } as const;
const GAP = 10;
/** Space beside a server's name, for the cross that marks a crash. */
const NAME_PADDING = 18;

export function layOutLogGrids(trace: Trace, inset: LogsInset, width: number): InsetScene {
  const tiling = tileGrids(inset, width);
  const steps = inset.steps.map(({ step, caption, elsewhere }) => {
    const logs = elsewhere
      ? readStepLogs(openTrace(elsewhere.trace), elsewhere.event)
      : readStepLogs(trace, step.event);
    return { step, caption, logs, isElsewhere: elsewhere !== undefined };
  });
  const names = steps.flatMap(({ logs }) => logs.servers.map(({ name }) => measure(name, 'value')));
  const nameWidth = Math.max(0, ...names) + NAME_PADDING;
  const room = tiling.width - GAP - nameWidth;
  const longest = Math.max(...steps.map(({ logs }) => logs.headings.length));
  const columns = Math.max(1, Math.min(longest, Math.floor(room / COLUMN.least)));
  const columnWidth = Math.min(COLUMN.most, Math.floor(room / columns));
  const margin = (width - tiling.perLine * tiling.width) / 2;
  const grids = steps.map(({ step, caption, logs, isElsewhere }, position) => {
    const { event, number } = step;
    const left = Math.round(margin + (position % tiling.perLine) * tiling.width);
    const top = Math.floor(position / tiling.perLine) * tiling.height;
    const grid: LogGrid = {
      origin: { x: left + GAP / 2, y: top },
      step: isElsewhere ? null : step,
      caption: wrap(
        isElsewhere ? `${caption} (another run)` : caption,
        'words',
        tiling.width - GAP,
      ),
      logs,
      first: findFirstColumn(logs, columns),
      columns,
      nameWidth,
      columnWidth,
      rowHeight: GRID.row,
      isPlain: false,
    };
    const box = { left, top, right: left + tiling.width, bottom: top + tiling.height };
    const title = isElsewhere ? `Another run, after step ${number}` : `Step ${number}`;
    return { grid, box, event, text: `${title}: ${caption}. ${describeStepLogs(logs)}` };
  });
  const keyOrigin = { x: margin + GAP / 2, y: tiling.lines * tiling.height + GRID.key / 2 - 2 };
  return {
    title: 'Logs at each step',
    width,
    regions: grids,
    paint(brush, palette) {
      for (const { grid } of grids) paintGrid(brush, grid, palette);
      paintKey(brush, keyOrigin, width, palette);
    },
  };
}

/** Shows the end of the logs, unless that would hide the step's own entry. */
function findFirstColumn({ headings, focus }: StepLogs, columns: number): number {
  return Math.max(0, Math.min(focus, headings.length - columns));
}
