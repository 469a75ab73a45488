/** Layout of a lesson's state column. Logs and jobs look as they do in the live systems. */
import type { Moment } from '../../../../../sim-core/trace/moment.ts';
import type { OpenRecording } from '../../../../model/run/open-run.ts';
import type { RowPlaces } from '../../../../model/run/row-places.ts';
import { getPartFields } from '../../../../model/shapes/shape.ts';
import { findLogPart } from '../../../../model/trace-index/logs/log-parts.ts';
import { findStoredData } from '../../../../session/tabs.ts';
import type { Size } from '../../../../ui/page/use-size.ts';
import { describeState, layOutState, type ColumnCell, type StateLayout } from '../layout.ts';
import { describeLogs } from '../logs.ts';
import type { StateSheet } from '../sheet.ts';
import { fitItems, measureText } from './fit.ts';
import { listItems, listSources } from './items.ts';
import type { NodeSource } from './source.ts';
import { listDeclaredValues } from './values.ts';

export function layOutLesson(run: OpenRecording, places: RowPlaces, cell: ColumnCell): StateLayout {
  const layout = layOutState(run, places, cell, describeLesson);
  if (layout.shape !== 'items') return layout;
  const room = { width: layout.rowWidth, height: layout.pitch };
  return {
    ...layout,
    rows: layout.rows.map((row) => ({ ...row, cells: fitItems(row.cells, room) })),
  };
}

function describeLesson(
  run: OpenRecording,
  moment: Moment,
  lanes: readonly number[],
  room: Size,
): StateSheet {
  const sources = listSources(run, moment);
  if (findStoredData(run.trace)?.shape === 'ring')
    return addValues(describeState(run, moment, lanes, room), sources, room);
  // Any protocol may call a list `log`, but only a log with terms is Raft's.
  if (moment.nodes.some(({ state }) => 'currentTerm' in getPartFields(findLogPart(state))))
    return addValues(fitLogs(run, moment, lanes, room), sources, room);
  const rows = sources.map((source) => ({ lane: source.lane, cells: listItems(source) }));
  return { shape: 'items', title: '', rows };
}

/** The narrowest column of a log, and the room that a column needs besides its text. */
const MIN_COLUMN = 60;
const MARGIN = 5;

/** A log with long commands has fewer columns. */
function fitLogs(
  { trace }: OpenRecording,
  moment: Moment,
  lanes: readonly number[],
  { width }: Size,
): StateSheet {
  for (let columns = Math.max(2, Math.floor(width / MIN_COLUMN)); ; columns--) {
    const sheet = describeLogs(trace, moment, lanes, columns);
    const texts = sheet.rows
      .flatMap(({ cells }) => cells)
      .flatMap(({ text, detail = '', brief = '' }) => [text, detail, brief]);
    if (columns === 2 || texts.every((text) => measureText(text) + MARGIN <= width / columns))
      return { ...sheet, columns };
  }
}

/** Puts the lesson's values before each row's note, as far as they fit on one line. */
function addValues(sheet: StateSheet, sources: readonly NodeSource[], { width }: Size): StateSheet {
  const rows = sheet.rows.map((row) => {
    const source = sources[row.lane];
    if (!source || row.isAlarming) return row;
    const texts = [...listDeclaredValues(source).map(({ text }) => text), row.note].filter(Boolean);
    while (texts.length > 1 && measureText(texts.join('; ')) > width) texts.pop();
    return { ...row, note: texts.join('; ') };
  });
  return { ...sheet, rows };
}
