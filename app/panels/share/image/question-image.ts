/**
 * Image of an open question. It draws the truncated run, which has no outcome. It names neither the
 * variant nor the seed, because either could reveal the answer.
 */
import { getTimeScale } from '../../../model/axis/time-scale.ts';
import type { QuestionState } from '../../../model/run/question-state.ts';
import { stripMarkup } from '../../../../sim-core/base/text/strip-markup.ts';
import { arriveAtQuestion } from '../../../session/asking.ts';
import { EDGE, layOutText } from './image-text.ts';
import { layOutLegend, layOutRun, stackParts, toImage } from './image.ts';
import type { ImageOptions, RunImage } from './image.ts';
import { describeSetting } from '../../../../sim-core/lesson/lesson.ts';

export function createQuestionImage(asking: QuestionState, choice: ImageOptions): RunImage {
  const { lesson, variant, trace } = asking.whole;
  const { text, order, choices } = asking.question;
  const { width } = choice;
  const { run, player } = arriveAtQuestion(asking, true);
  const questionScale = getTimeScale(trace, player.axis);
  const options = { ...choice, of: 'screen', title: false, steps: false, questionScale } as const;
  const { figure, notes, legend } = layOutRun(run, player, options, null);
  const heading = [
    layOutText(lesson.title, 'title', width),
    layOutText(stripMarkup(describeSetting(lesson, variant)), 'note', width),
    layOutText(stripMarkup(text), 'sentence', width),
    ...order.map((one, place) =>
      layOutText(`${place + 1}. ${stripMarkup(choices[one]!.text)}`, 'note', width),
    ),
  ];
  return toImage(lesson.title, width, [
    stackParts(choice.title ? heading : [], EDGE / 2),
    figure,
    notes,
    layOutLegend(legend, width),
  ]);
}
