/** The answer in one line, its mark and its outcome, which opens to the marked choices. */
import { useState } from 'react';
import { useStore } from 'zustand';
import { isCorrectAnswer, listCorrectChoices } from '../../../sim-core/lesson/question.ts';
import { AnswersNotice } from '../../panels/notices/AnswersNotice.tsx';
import { Prose } from '../../panels/story/Prose.tsx';
import type { OpenRun } from '../../model/run/open-run.ts';
import { skipsQuestions } from '../../session/asking.ts';
import { player } from '../../session/player.ts';
import { Button } from '../../ui/controls/Button.tsx';
import { ChevronIcon } from '../../ui/controls/icons.tsx';
import answerStyles from './answer.module.css';
import { describeOutcome } from './describe-outcome.ts';
import { MarkedChoices } from './MarkedChoices.tsx';
import type { StageProps } from './PredictionView.tsx';
import styles from './stage.module.css';
import { Headline } from './StageHeadings.tsx';

export function AnswerReveal({ run, asking, mode }: StageProps) {
  const { question, given, example } = asking;
  // A clicker cannot open the choices, so an audience sees them with the first step.
  const opensItself = useStore(player, ({ step }) => mode === 'large' && !example && step === 1);
  // The choices fold again when one of them shows another run.
  const [toggled, setToggled] = useState<{ run: OpenRun; isOpen: boolean } | null>(null);
  if (toggled && toggled.run !== run) setToggled(null);
  const isOpen = toggled?.isOpen ?? opensItself;
  const isCorrect = given && isCorrectAnswer(question, given.picked);
  const firstAnswer = given?.firstPicked?.map((choice) => question.choices[choice]?.text ?? '?');
  return (
    <section className={styles['head']} aria-label="What happened">
      <div className={styles['line']}>
        <Headline key={run.fingerprint}>
          <span
            className={styles['mark']}
            data-is={given ? (isCorrect ? 'right' : 'wrong') : 'stage'}
          >
            {given
              ? isCorrect
                ? describeSuccess(asking)
                : describeMistake(asking, given.picked)
              : 'Answer'}
          </span>{' '}
          <span className={styles['scope']}>In this run:</span>{' '}
          <Prose text={describeOutcome(asking)} />
        </Headline>
        <Button aria-expanded={isOpen} onClick={() => setToggled({ run, isOpen: !isOpen })}>
          Choices <ChevronIcon down={!isOpen} />
        </Button>
      </div>
      <div className={styles['unfolded']}>
        {isOpen && <MarkedQuestion asking={asking} mode={mode} />}
        {firstAnswer && (
          <p>
            <strong>Your first answer counts:</strong>{' '}
            <Prose text={firstAnswer.join('; ') || 'a choice that has changed since'} />
          </p>
        )}
        {given && <AnswersNotice />}
      </div>
    </section>
  );
}

/** A user's outcome may be a bare value, which would look like the only right answer. */
function describeSuccess({ question, whole }: StageProps['asking']): string {
  const { length } = listCorrectChoices(question);
  const hasSeveral = whole.spec.code !== undefined && length > 1;
  return hasSeveral ? `Correct: ${length} outcomes can happen` : 'Correct';
}

/** The run on the screen may end just as the student said, so this says what is missing. */
function describeMistake({ question }: StageProps['asking'], picked: readonly number[]): string {
  const correct = listCorrectChoices(question);
  const isPartial = picked.length > 0 && picked.every((one) => correct.includes(one));
  return isPartial ? 'Not quite: more can happen' : 'Not quite';
}

function MarkedQuestion({ asking, mode }: Omit<StageProps, 'run'>) {
  const { question, given } = asking;
  return (
    <div className={answerStyles['answer']}>
      <div className={answerStyles['title']}>
        <h3>
          <Prose text={question.text} />
        </h3>
        {!given && mode === 'whole' && <SkipSwitch />}
      </div>
      <MarkedChoices asking={asking} />
    </div>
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
    <label className={answerStyles['skip']}>
      <input type="checkbox" checked={isOn} onChange={toggle} />
      <span>Skip all questions in this tab</span>
    </label>
  );
}
