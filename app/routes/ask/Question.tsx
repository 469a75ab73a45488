/** A lesson's setting and question, with the controls that submit an answer. */
import { useId, useState } from 'react';
import { useStore } from 'zustand';
import { INTRODUCTIONS } from '../../../scenarios/cards.ts';
import { findIntroduction } from '../../../sim-core/lesson/introduction.ts';
import { describeSetting } from '../../../sim-core/lesson/lesson.ts';
import { CONFIDENCE_LEVELS } from '../../../sim-core/teaching/answer.ts';
import { Prose } from '../../panels/story/Prose.tsx';
import type { QuestionState } from '../../model/run/question-state.ts';
import { findLessonPosition } from '../../session/next-lesson.ts';
import { SHOWN_BEFORE } from '../../session/answers/shown-answers.ts';
import { notebook } from '../../session/answers/notebook.ts';
import { buildIntroductionHash } from '../../session/build-link.ts';
import { step } from '../../session/navigate.ts';
import { Button } from '../../ui/controls/Button.tsx';
import styles from './question.module.css';
import { EndPresenting } from './EndPresenting.tsx';
import { ADVANCE_KEYS, useStageKeys } from './keys.ts';
import { playOrReplay } from './Replay.tsx';
import type { StageProps } from './PredictionView.tsx';
import { chooseAt, chosen, findFirstChoice, findFlag, skipQuestion } from './choosing.ts';
import { submitAnswer, toggleConfidence } from './choosing.ts';
import { useWithheld } from './use-withheld.ts';

export function Question({ asking, mode }: Omit<StageProps, 'run'>) {
  const { question, whole } = asking;
  const id = useId();
  useQuestionKeys({ asking, mode });
  const { text } = findLessonPosition(whole.lesson.id);
  return (
    <section className={styles['question']} aria-labelledby={id}>
      {text !== '' && <p className={styles['note']}>{text}</p>}
      <Setting asking={asking} mode={mode} />
      <div className={styles['title']}>
        <h2 id={id}>
          <Prose text={question.text} />
        </h2>{' '}
        {question.possibilities && (
          <p>Tick all that can. The diagram shows only one of the possible runs.</p>
        )}
      </div>
      <Choices asking={asking} labelledBy={id} />
      <div className={styles['sure']}>
        {mode === 'large' ? <ShowOfHands asking={asking} /> : <Submission asking={asking} />}
      </div>
    </section>
  );
}

/** Digits select a choice. Outside a presentation, Page Down scrolls and reveals nothing. */
function useQuestionKeys({ asking, mode }: Omit<StageProps, 'run'>): void {
  useStageKeys((name, isOnControl) => {
    if (/^[1-9]$/.test(name)) return () => chooseAt(asking, Number(name) - 1);
    if (mode === 'large' && ADVANCE_KEYS.includes(name)) return () => submitAnswer(asking);
    if (isOnControl) return undefined;
    if (name === ' ') return () => playOrReplay(asking);
    if (mode === 'large') return undefined;
    if (name === 'arrowleft') return () => step(-1);
    return name === 'arrowright' ? () => step(1) : undefined;
  });
}

/** A lesson without a setting names its variant instead, unless that is the default. */
function Setting({ asking, mode }: Omit<StageProps, 'run'>) {
  const { lesson, variant } = asking.whole;
  const introduction = findIntroduction(lesson.id, INTRODUCTIONS);
  const isFirst = lesson.variants[0]?.id === variant.id;
  const text = describeSetting(lesson, variant) || (isFirst ? '' : `Variant: ${variant.title}.`);
  if (text === '' && !introduction) return null;
  return (
    <p className={styles['setting']}>
      <Prose text={text} />{' '}
      {introduction && (
        <a
          href={buildIntroductionHash(asking, mode === 'framed')}
        >{`How it works: ${introduction.title}`}</a>
      )}
    </p>
  );
}

interface ChoicesProps {
  readonly asking: QuestionState;
  readonly labelledBy: string;
}

function Choices({ asking, labelledBy }: ChoicesProps) {
  const { question } = asking;
  const picked = useStore(chosen, (state) => state.picked);
  // A reason for only some choices would give the answer away.
  const hasReasons = question.order.every((choice) => question.choices[choice]?.because);
  return (
    <fieldset className={styles['choices']} aria-labelledby={labelledBy}>
      {question.order.map((choice, position) => (
        <label key={choice} data-chosen={picked.includes(choice) || undefined}>
          <input
            type={question.possibilities ? 'checkbox' : 'radio'}
            name={labelledBy}
            checked={picked.includes(choice)}
            onChange={() => chooseAt(asking, position)}
          />
          <span>
            <strong>
              <Prose text={question.choices[choice]?.text ?? ''} />
            </strong>
            <small>
              <Prose text={(hasReasons && question.choices[choice]?.because) || ''} />
            </small>
          </span>
          <kbd aria-hidden="true">{position + 1}</kbd>
        </label>
      ))}
    </fieldset>
  );
}

function Submission({ asking }: { readonly asking: QuestionState }) {
  const { picked, sure } = useStore(chosen);
  const isWithheld = useWithheld(asking);
  const [isShown] = useState(() => findFlag(asking.whole.spec).flag !== undefined);
  const isRepeat = useStore(notebook, () => findFirstChoice(asking) !== null);
  return (
    <>
      <Button look="primary" disabled={picked.length === 0} onClick={() => submitAnswer(asking)}>
        Check
      </Button>
      <div role="group" aria-label="How sure are you?" className={styles['levels']}>
        <span>How sure? (optional)</span>
        {CONFIDENCE_LEVELS.map((level) => (
          <button
            key={level}
            type="button"
            aria-pressed={level === sure}
            onClick={() => toggleConfidence(level)}
          >
            {level}
          </button>
        ))}
      </div>
      {isRepeat && <small>You have already answered. Your first answer counts.</small>}
      {isWithheld ? (
        <small>
          Check records your answer. Only the first Check counts.
          {isShown && ` ${SHOWN_BEFORE}`}
        </small>
      ) : (
        <Button look="link" onClick={() => skipQuestion(asking)}>
          Show me
        </Button>
      )}
    </>
  );
}

/** Presenter controls for an audience that votes by a show of hands. */
function ShowOfHands({ asking }: { readonly asking: QuestionState }) {
  const isWithheld = useWithheld(asking);
  const isBlank = useStore(chosen, ({ picked }) => picked.length === 0);
  return (
    <>
      <p>
        {isWithheld ? (
          'The students’ copy needs an answer first. The lecturer’s own copy does not.'
        ) : (
          <strong>Show of hands.</strong>
        )}
      </p>
      <Button look="primary" disabled={isWithheld && isBlank} onClick={() => submitAnswer(asking)}>
        Continue
      </Button>
      <EndPresenting />
    </>
  );
}
