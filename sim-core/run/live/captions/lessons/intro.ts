/** The opening caption of a lesson or a protocol: its setting, which never states the outcome. */
import { stripMarkup } from '../../../../base/text/strip-markup.ts';
import type { PreparedRun } from '../../../prepare.ts';
import type { CaptionText } from '../caption.ts';
import { breakLines, fitLines } from './lines.ts';

/** @param generic has the title, and says what to click */
export function introduceLesson(
  { scenario, spec }: PreparedRun,
  generic: CaptionText,
): CaptionText {
  const { setting, parameters } = scenario.lesson;
  // The setting names the nodes and the durations of the usual parameters.
  const isUsual = parameters.every(({ name, usual }) => (spec.parameters[name] ?? usual) === usual);
  if (!setting || !isUsual) return fitLines(generic);
  const { text, reason } = breakLines(`${stripMarkup(setting)} ${generic.reason}`);
  return { text, reason: text.endsWith('.') && reason.endsWith('…') ? generic.reason : reason };
}
