/** Answer view: the question with its marked choices, or the fix, and the outcome of the run. */
import { useState } from 'react';
import { isCorrectAnswer } from '../../../sim-core/lesson/question.ts';
import { AnswersNotice } from '../../panels/notices/AnswersNotice.tsx';
import { KindBadge } from '../../panels/story/KindBadge.tsx';
import { Prose } from '../../panels/story/Prose.tsx';
import type { QuestionState } from '../../model/run/question-state.ts';
import { skipsQuestions } from '../../session/asking.ts';
import styles from './answer.module.css';
import { MarkedChoices } from './MarkedChoices.tsx';
import type { PredictionViewProps } from './PredictionView.tsx';
import { takeFocus } from '../../ui/page/take-focus.ts';
import { Variants } from './Variants.tsx';

export function AnswerReveal({ asking, mode }: Pick<PredictionViewProps, 'asking' | 'mode'>) {
  return (
    <section className={styles['answer']} aria-label="What happened">
      {asking.example?.shows === 'variant' ? (
        <Variants asking={asking} variant={asking.example.whole.variant} />
      ) : (
        <MarkedQuestion asking={asking} mode={mode} />
      )}
      <RunOutcome asking={asking} />
    </section>
  );
}

function MarkedQuestion({ asking, mode }: Pick<PredictionViewProps, 'asking' | 'mode'>) {
  const { question, given } = asking;
  const picked = given?.picked ?? [];
  const firstAnswer = given?.firstPicked?.map((choice) => question.choices[choice]?.text ?? '?');
  const isCorrect = isCorrectAnswer(question, picked);
  return (
    <>
      <div className={styles['title']}>
        <h2 ref={takeFocus} tabIndex={-1}>
          <Prose text={question.text} />
        </h2>
        {picked.length > 0 && (
          <p className={styles['mark']} data-correct={isCorrect || undefined}>
            {isCorrect ? 'Correct' : 'Not quite'}
          </p>
        )}
        {picked.length === 0 && mode === 'whole' && <SkipSwitch />}
      </div>
      <MarkedChoices asking={asking} />
      {firstAnswer && (
        <p className={styles['first']}>
          <strong>Your first answer counts:</strong> <Prose text={firstAnswer.join('; ')} />
        </p>
      )}
      {picked.length > 0 && <AnswersNotice />}
    </>
  );
}

/** Lets a user who has skipped one question skip the later ones too. */
function SkipSwitch() {
  const [isOn, setOn] = useState(skipsQuestions.isSet);
  const toggle = (): void => {
    skipsQuestions.set(!isOn);
    setOn(!isOn);
  };
  return (
    <label className={styles['skip']}>
      <input type="checkbox" checked={isOn} onChange={toggle} />
      <span>Skip all questions in this tab</span>
    </label>
  );
}

/** Describes the run in the figure. Without a question, it uses the variant's summary. */
function RunOutcome({ asking }: { readonly asking: QuestionState }) {
  const { whole, question } = asking.example ?? asking;
  const { title, kind, ends } = whole.variant;
  return (
    <p className={styles['outcome']}>
      <span className={styles['variant']}>
        Variant: {title} <KindBadge kind={kind} /> · {question ? 'In this run:' : 'Outcome:'}
      </span>{' '}
      <strong>
        <Prose text={question?.answer.happened ?? `${ends}.`} />
      </strong>{' '}
      {question && <Prose text={question.answer.because} />}
    </p>
  );
}
