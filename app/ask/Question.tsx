/** Prediction question with two to five choices. Picking a confidence level resumes the run. */
import { useId } from 'react';
import { useStore } from 'zustand';
import { CONFIDENCE_LEVELS } from '../../sim-core/teaching/answer.ts';
import { Prose } from '../panels/story/Prose.tsx';
import { findLessonPosition } from '../session/next-lesson.ts';
import { hasPredicted, notebook } from '../session/notebook.ts';
import { skipQuestion } from '../session/asking.ts';
import controls from '../style/controls.module.css';
import styles from './ask.module.css';
import { EndPresenting } from './EndPresenting.tsx';
import type { PredictionViewProps } from './PredictionView.tsx';
import { choose, chosen, submitAnswer } from './choosing.ts';

export function Question({ asking, mode }: Pick<PredictionViewProps, 'asking' | 'mode'>) {
  const { question, given, whole } = asking;
  const id = useId();
  const choice = useStore(chosen, (state) => given?.choice ?? state.choice);
  const { text } = findLessonPosition(whole.lesson.id);
  const isFirst = whole.lesson.variants[0]?.id === whole.variant.id;
  const run = { ...whole.spec, lesson: whole.spec.scenario };
  const isRepeat = useStore(notebook, (notes) => hasPredicted(notes, run));
  return (
    <section className={styles['question']} aria-labelledby={id}>
      {text !== '' && <p className={styles['words']}>{text}</p>}
      {!isFirst && (
        <p className={styles['again']}>{`What happens with “${whole.variant.title}”?`}</p>
      )}
      <h2 id={id}>
        <Prose text={question.text} />
      </h2>
      <fieldset className={styles['choices']} disabled={given !== null} aria-labelledby={id}>
        {question.choices.map(({ text, because }, index) => (
          <label key={text} data-chosen={choice === index || undefined}>
            <input
              type="radio"
              name={id}
              checked={choice === index}
              onChange={() => choose(index)}
            />
            <span>
              <strong>
                <Prose text={text} />
              </strong>
              <small>
                <Prose text={because} />
              </small>
            </span>
            <kbd aria-hidden="true">{index + 1}</kbd>
          </label>
        ))}
      </fieldset>
      {given ? (
        <Waiting />
      ) : mode === 'large' ? (
        <ShowOfHands />
      ) : (
        <Confidence canPlay={choice !== null} isRepeat={isRepeat} />
      )}
    </section>
  );
}

interface ConfidenceProps {
  readonly canPlay: boolean;
  /** The user has answered this question before. */
  readonly isRepeat: boolean;
}

/** Confidence buttons. Picking one submits the answer, so there is no submit button. */
function Confidence({ canPlay, isRepeat }: ConfidenceProps) {
  return (
    <div className={styles['sure']}>
      <p id="how-sure">
        <strong>How sure are you?</strong>{' '}
        <span>
          {isRepeat
            ? 'You have already answered. Your first answer counts.'
            : 'Choosing a level submits your answer.'}
        </span>
      </p>
      <div role="group" aria-labelledby="how-sure" className={styles['levels']}>
        {CONFIDENCE_LEVELS.map((sure) => (
          <button key={sure} type="button" disabled={!canPlay} onClick={() => submitAnswer(sure)}>
            {sure}
          </button>
        ))}
      </div>
      <button type="button" className={controls['link']} onClick={skipQuestion}>
        Show me
      </button>
    </div>
  );
}

/** Presenter controls for an audience that votes by a show of hands. */
function ShowOfHands() {
  return (
    <div className={styles['sure']}>
      <p>
        <strong>Show of hands.</strong>
      </p>
      <button
        type="button"
        className={controls['primary']}
        onClick={() => submitAnswer('think so')}
      >
        Continue
      </button>
      <EndPresenting />
    </div>
  );
}

function Waiting() {
  return (
    <div className={styles['sure']}>
      <p>
        <strong>Watch:</strong> <span>the run continues.</span>
      </p>
    </div>
  );
}
