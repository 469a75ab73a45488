/** The outcome of a stage's run, in one sentence. */
import { isBugHidden } from '../../../sim-core/lesson/bug.ts';
import type { QuestionState } from '../../model/run/question-state.ts';
import { findSearchedOutcome } from '../../model/run/stage.ts';
import { describeVerdict } from '../../model/text/claim-text.ts';

/** Without a question about the run, this is the variant's summary. */
export function describeOutcome(asking: QuestionState): string {
  const { question, whole } = asking.example ?? asking;
  if (question) return question.answer.happened;
  const searched = asking.question.choices[findSearchedOutcome(asking) ?? -1];
  if (searched) return `The outcome is “${searched.text.replace(/\.$/, '')}”.`;
  const { lesson, variant, verdicts } = whole;
  if (isBugHidden(lesson, variant, verdicts)) return 'This run does not show the bug.';
  // These two words are the summary of a user's variant that gives none.
  if (lesson.code === undefined || !['holds', 'violated'].includes(variant.ends))
    return `This variant’s outcome: ${variant.ends}.`;
  const failed = verdicts.find(({ outcome }) => outcome !== 'holds');
  return failed ? describeVerdict(failed) : 'Every claim holds in this run.';
}
