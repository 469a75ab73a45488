/** The verdict on a sketched history, which must be the same in every editor. */
import { ok, type Result } from '../../base/result.ts';
import { judgeInput, type InputVerdict, type JudgeInput } from '../../formats/open/judge-files.ts';
import type { ImportOptions } from '../../formats/imports/source.ts';
import type { SketchedHistory } from './history.ts';
import { toJudgeInput } from './judge.ts';

/** The verdict is unknown if it depends on the width of a tab or a character. */
export function judgeInEveryEditor(
  sketch: SketchedHistory,
  options: ImportOptions,
): Result<JudgeInput> {
  const input = toJudgeInput(sketch, options);
  if (!input.ok) return input;
  return ok({
    judge(): InputVerdict {
      const judged = judgeInput(input.value, options);
      const sentence = describeDoubt(sketch, options);
      if (sentence === null) return judged;
      const { operations, exercised, summary, warnings, notices } = judged;
      const kept = { operations, exercised, warnings, notices, ...(summary && { summary }) };
      return { outcome: 'unknown', verdict: 'unknown', sentence, witness: [], ...kept };
    },
  });
}

/** Names the cause and the edit, if another editor shows a history with another verdict. */
export function describeDoubt(sketch: SketchedHistory, options: ImportOptions): string | null {
  if (sketch.otherViews.length === 0) return null;
  const decide = (view: SketchedHistory): string => {
    const input = toJudgeInput(view, options);
    if (!input.ok) return '';
    const { outcome, values } = judgeInput(input.value, options);
    return JSON.stringify([outcome, values]);
  };
  const usual = decide(sketch);
  const other = sketch.otherViews.find(
    ({ history }) => decide({ ...sketch, ...history }) !== usual,
  );
  return other?.problem.error ?? null;
}
