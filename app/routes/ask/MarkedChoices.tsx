/** An answered question's choices. A possible outcome opens a run, and the others say why not. */
import { formatNumber } from '../../../sim-core/base/text/format.ts';
import type { Coverage } from '../../../sim-core/lesson/coverage.ts';
import { listCorrectChoices } from '../../../sim-core/lesson/question.ts';
import { CloseIcon, HoldsIcon } from '../../ui/controls/icons.tsx';
import { Prose } from '../../panels/story/Prose.tsx';
import type { QuestionState } from '../../model/run/question-state.ts';
import { showsExample } from '../../model/run/stage.ts';
import { stripMarkup } from '../../../sim-core/base/text/strip-markup.ts';
import { Button } from '../../ui/controls/Button.tsx';
import styles from './answer.module.css';
import { showOutcome } from './stages.ts';
import { describeCoverageLimits } from '../../../sim-core/lesson/words/describe-budgets.ts';

export function MarkedChoices({ asking }: { readonly asking: QuestionState }) {
  const { question, given } = asking;
  const correct = listCorrectChoices(question);
  return (
    <ol className={styles['choices']} aria-label="Choices">
      {question.order.map((choice, position) => {
        const isTrue = correct.includes(choice);
        const isPicked = given?.picked.includes(choice) ?? false;
        const remark = given ? describePick(asking, isPicked, isTrue) : null;
        return (
          <li key={choice} data-true={isTrue || undefined}>
            {isTrue ? <HoldsIcon /> : <CloseIcon />}
            <strong data-number={position + 1}>
              <Prose text={question.choices[choice]?.text ?? ''} />
            </strong>
            <small>
              <Evidence asking={asking} choice={choice} />{' '}
              {remark && <b data-mistake={isPicked !== isTrue || undefined}>{remark}</b>}
            </small>
          </li>
        );
      })}
    </ol>
  );
}

function describePick(
  { question }: QuestionState,
  isPicked: boolean,
  isTrue: boolean,
): string | null {
  if (!question.possibilities) return isPicked ? 'You chose this.' : null;
  if (isPicked) return 'You ticked this.';
  return isTrue ? 'You missed this.' : null;
}

function Evidence({ asking, choice }: { readonly asking: QuestionState; readonly choice: number }) {
  const { question } = asking;
  const possibility = question.possibilities?.[choice];
  const { text = '', whyNot = '' } = question.choices[choice] ?? {};
  if (!possibility) return choice === question.answer.right ? <span>This happened.</span> : null;
  if (!possibility.isPossible) {
    return (
      <>
        {isUnproved(asking, possibility.coverage, whyNot) ? 'Not found.' : 'Cannot happen.'}{' '}
        <Prose text={whyNot} />{' '}
        <i title={describeCoverageLimits(possibility.coverage)}>
          {describeCoverage(possibility.coverage, asking.whole.spec.code !== undefined)}
        </i>
      </>
    );
  }
  const isShown = showsExample(asking, possibility);
  const label = isShown ? 'Shown below' : 'Show a run';
  return (
    <>
      {possibility.interventions ? 'Can happen, though no sampled run has it.' : 'Can happen.'}{' '}
      <Button
        look="link"
        aria-label={`${label}: ${stripMarkup(text)}`}
        aria-pressed={isShown}
        onClick={() => showOutcome(asking, possibility)}
      >
        {label}
      </Button>
    </>
  );
}

/** A sample alone does not show that an outcome is impossible. It needs its author's reason. */
function isUnproved({ whole }: QuestionState, coverage: Coverage, whyNot: string): boolean {
  return whole.spec.code !== undefined && coverage.on !== 'all states' && whyNot === '';
}

/** No test has checked the key of a user's question, so its limits are part of the text. */
function describeCoverage(coverage: Coverage, isUsers: boolean): string {
  const limits = isUsers ? ` ${describeCoverageLimits(coverage)}` : '';
  if (coverage.on === 'seeds')
    return `Sampled: 0 of ${formatNumber(coverage.seeds)} runs.${limits}`;
  const extent =
    coverage.on === 'depth'
      ? `to depth ${coverage.depth}`
      : `all ${formatNumber(coverage.states)} states`;
  return `Model-checked: ${extent}${isUsers ? '' : ' of a minimal model'}.${limits}`;
}
