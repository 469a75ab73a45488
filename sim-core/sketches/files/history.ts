/** A sketched history as an imported one. Its lines are the sketch's rows. */
import { getItem } from '../../base/checked.ts';
import { count } from '../../base/text/format.ts';
import { err, ok, type Result } from '../../base/result.ts';
import { getChecker } from '../../checkers/consistency.ts';
import { advise } from '../../checkers/claims/remedies.ts';
import { toHistoryFile } from '../history/convert.ts';
import { listGivens } from '../history/givens.ts';
import type { History } from '../notation/history.ts';
import { isProcessRow } from '../history/read.ts';
import { warnOfSharedColumns } from '../history/shared-columns.ts';
import { splitRows } from '../notation/rows.ts';
import type { Sketch } from '../notation/sketch.ts';
import type { HistoryFile, HistoryOrigin } from '../../formats/exchange/history-file.ts';
import { isNeverUpdated } from '../../formats/exchange/history-warnings.ts';
import type { Gap } from '../../formats/imports/checkable.ts';
import { findUnsupported } from '../../formats/imports/history/verdict.ts';
import { NO_MODEL, type ImportOptions } from '../../formats/imports/source.ts';

export type SketchedHistory = History & Sketch;

export type SketchedFile = HistoryFile & { readonly origin: HistoryOrigin };

/** Returns an error if the options do not apply to the sketch. */
export function importHistory(
  sketch: SketchedHistory,
  options: ImportOptions,
): Result<SketchedFile> {
  const { model = NO_MODEL, initial, initialByKey, consistency } = options;
  if (model !== NO_MODEL) return err('A sketch’s calls decide its model. Omit the model.');
  if (initial !== undefined || initialByKey !== undefined) {
    return err('A sketch has its own initial values. Add a row such as “initial: x=1” to it.');
  }
  const plain = toHistoryFile(sketch);
  const split = splitRows(sketch.text);
  const rows = split.ok ? split.value.rows.filter(isProcessRow) : [];
  const lines = new Map<number, number>();
  for (const { process, begun, ended } of plain.operations) {
    for (const event of [begun, ended]) lines.set(event, getItem(rows, process).line);
  }
  const size = `${count(sketch.calls.length, 'call')} in ${count(rows.length, 'row')}`;
  const origin = {
    // Without questions, the givens do not say which causal consistency the sketch's screen uses.
    summary: [`Sketched history: ${size}.`, ...listGivens({ ...sketch, asked: [] })].join(' '),
    operations: sketch.calls.length,
    lineOf: (event: number) => lines.get(event) ?? 0,
  };
  const file = { ...plain, origin };
  const unsupported = findUnsupported(file, consistency);
  return unsupported === null ? ok(file) : err(unsupported);
}

/**
 * A sketch's warnings say that its columns may not be meant as real times. Only linearizability
 * depends on those, and no times can rescue a history that is not sequentially consistent.
 */
export function listTimeGaps(sketch: SketchedHistory, options: ImportOptions): Gap[] {
  const { consistency = 'linearizable', budget } = options;
  const isUnasked = consistency === 'linearizable' && !sketch.asked.includes(consistency);
  const warnings = isUnasked ? warnOfUnasked(sketch) : sketch.warnings;
  if (warnings.length === 0) return [];
  const { model, operations, initial } = toHistoryFile(sketch);
  const isHopeless = (): boolean =>
    sketch.blanks.length === 0 &&
    getChecker('sequential').judge(model, operations, { initial, budget }).outcome === 'violated';
  const undermines = consistency === 'linearizable' && !isHopeless() ? 'both' : undefined;
  return warnings.map((sentence) => ({ sentence, undermines, settledBy: ['drawn-times'] }));
}

/** A sketch that does not ask about linearizability has no warnings about its times. */
function warnOfUnasked(sketch: SketchedHistory): string[] {
  if (sketch.hasBars) return warnOfSharedColumns({ ...sketch, asked: ['linearizable'] });
  return [
    'The sketch has no bars and does not ask about linearizability, so its columns may not be ' +
      `times. Draw bars, or ${advise('ignoreColumns')}.`,
  ];
}

/** A sketch is an exercise and tests no store, so its reads need not see a write. */
export function excuseUnseenWrites(file: HistoryFile, options: ImportOptions): ImportOptions {
  const { assume = [] } = options;
  return isNeverUpdated(file) ? { ...options, assume: [...assume, 'stored-writes'] } : options;
}
