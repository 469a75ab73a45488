/** The verdict on a sketched history or, if it has blanks, the values that they can have. */
import { getItem } from '../../base/checked.ts';
import { formatAlternatives, formatList } from '../../base/text/format.ts';
import { err, ok, type Result } from '../../base/result.ts';
import { getChecker, nameVerdict } from '../../checkers/consistency.ts';
import { listCells } from '../notation/answer-key.ts';
import { nameCalls } from '../history/call-names.ts';
import { CONSISTENCIES } from '../notation/history.ts';
import { solveHistory } from '../history/solve.ts';
import { decide } from '../../formats/imports/history/decide.ts';
import { judgeCheckable, type HistoryVerdict } from '../../formats/imports/history/verdict.ts';
import type { JudgeInput } from '../../formats/open/judge-files.ts';
import type { ImportOptions } from '../../formats/imports/source.ts';
import {
  excuseUnseenWrites,
  importHistory,
  listTimeGaps,
  type SketchedHistory,
} from './history.ts';

export function toJudgeInput(sketch: SketchedHistory, options: ImportOptions): Result<JudgeInput> {
  const file = importHistory(sketch, options);
  if (!file.ok) return file;
  if (sketch.blanks.length > 0 && options.consistency === 'weak-causal')
    return err('The values of a “?” are listed for causal, but not for weak-causal.');
  const { summary } = file.value.origin;
  return ok({
    judge() {
      const doubted = {
        ...file.value,
        doubts: { gaps: listTimeGaps(sketch, options), guesses: [] },
      };
      const settings = excuseUnseenWrites(doubted, options);
      if (sketch.blanks.length === 0) return { ...judgeCheckable(doubted, settings), notices: [] };
      const { values, ...solved } = solveBlanks(sketch, options);
      const { outcome, reason, warnings } = decide(doubted, solved, settings);
      const result = reason
        ? ({ verdict: 'unknown', sentence: reason } as const)
        : values && { values };
      return { ...solved, ...result, outcome, summary, warnings, notices: [] };
    },
  });
}

/** The history satisfies the model if some values do. They are those of the sketch's screen. */
function solveBlanks(sketch: SketchedHistory, { consistency }: ImportOptions): HistoryVerdict {
  const model = CONSISTENCIES.find((one) => one === consistency) ?? 'linearizable';
  const key = solveHistory({ ...sketch, asked: [model] });
  const { answer, reason } = getItem(listCells(key), 0);
  const values = answer.is === 'set' ? answer.value : null;
  const outcome = values === null ? 'unknown' : values.length > 0 ? 'holds' : 'violated';
  const names = nameCalls(sketch);
  const calls = formatList(sketch.blanks.map((call) => getItem(names, call)));
  const definition = model === 'causal' ? ' under causal memory' : '';
  const sentences = {
    holds: `${calls} can return ${formatAlternatives(values ?? [])}${definition}.`,
    violated: `No value for ${calls} is possible${definition}. ${reason}`,
    unknown: reason,
  };
  return {
    outcome,
    verdict: nameVerdict(getChecker(model), outcome),
    operations: sketch.calls.length,
    sentence: sentences[outcome],
    witness: [],
    exercised: true,
    warnings: [],
    ...(values && { values }),
    ...(key.notes.length > 0 && { remark: key.notes.join(' ') }),
  };
}
