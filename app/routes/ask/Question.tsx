/** A lesson's setting and question. Picking a confidence level submits the answer. */
import { useId } from 'react';
import { useStore } from 'zustand';
import { describeSetting } from '../../../sim-core/lesson/lesson.ts';
import { CONFIDENCE_LEVELS } from '../../../sim-core/teaching/answer.ts';
import { Prose } from '../../panels/story/Prose.tsx';
import type { QuestionState } from '../../model/run/question-state.ts';
import { findLessonPosition } from '../../session/next-lesson.ts';
import { hasPredicted, notebook } from '../../session/notebook.ts';
import { skipQuestion } from '../../session/asking.ts';
import { Button } from '../../ui/controls/Button.tsx';
import styles from './question.module.css';
import { EndPresenting } from './EndPresenting.tsx';
import type { PredictionViewProps } from './PredictionView.tsx';
import { chooseAt, chosen, submitAnswer } from './choosing.ts';

export function Question({ asking, mode }: Pick<PredictionViewProps, 'asking' | 'mode'>) {
  const { question, given, whole } = asking;
  const id = useId();
  const { text } = findLessonPosition(whole.lesson.id);
  return (
    <section className={styles['question']} aria-labelledby={id}>
      {text !== '' && <p className={styles['note']}>{text}</p>}
      <Setting asking={asking} />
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
        {given ? (
          <p>
            <strong>Watch:</strong> <span>the run continues.</span>
          </p>
        ) : mode === 'large' ? (
          <ShowOfHands />
        ) : (
          <Confidence asking={asking} />
        )}
      </div>
    </section>
  );
}

/** A lesson without a setting names its variant instead, unless that is the default. */
function Setting({ asking: { whole } }: { readonly asking: QuestionState }) {
  const { lesson, variant } = whole;
  const isFirst = lesson.variants[0]?.id === variant.id;
  const text = describeSetting(lesson, variant) || (isFirst ? '' : `Variant: ${variant.title}.`);
  if (text === '') return null;
  return (
    <p className={styles['setting']}>
      <Prose text={text} />
    </p>
  );
}

interface ChoicesProps {
  readonly asking: QuestionState;
  readonly labelledBy: string;
}

function Choices({ asking: { question, given }, labelledBy }: ChoicesProps) {
  const picked = useStore(chosen, (state) => given?.picked ?? state.picked);
  return (
    <fieldset className={styles['choices']} disabled={given !== null} aria-labelledby={labelledBy}>
      {question.order.map((choice, position) => (
        <label key={choice} data-chosen={picked.includes(choice) || undefined}>
          <input
            type={question.possibilities ? 'checkbox' : 'radio'}
            name={labelledBy}
            checked={picked.includes(choice)}
            onChange={() => chooseAt(position)}
          />
          <span>
            <strong>
              <Prose text={question.choices[choice]?.text ?? ''} />
            </strong>
            <small>
              <Prose text={question.choices[choice]?.because ?? ''} />
            </small>
          </span>
          <kbd aria-hidden="true">{position + 1}</kbd>
        </label>
      ))}
    </fieldset>
  );
}

/** Confidence buttons. Picking one submits the answer, so there is no submit button. */
function Confidence({ asking: { whole } }: { readonly asking: QuestionState }) {
  const canSubmit = useStore(chosen, ({ picked }) => picked.length > 0);
  const run = { ...whole.spec, lesson: whole.spec.scenario };
  const isRepeat = useStore(notebook, (notes) => hasPredicted(notes, run));
  return (
    <>
      <p>
        <strong id="how-sure">How sure are you?</strong>{' '}
        <span>
          {isRepeat
            ? 'You have already answered. Your first answer counts.'
            : 'Choosing a level submits your answer.'}
        </span>
      </p>
      <div role="group" aria-labelledby="how-sure" className={styles['levels']}>
        {CONFIDENCE_LEVELS.map((sure) => (
          <button key={sure} type="button" disabled={!canSubmit} onClick={() => submitAnswer(sure)}>
            {sure}
          </button>
        ))}
      </div>
      <Button look="link" onClick={skipQuestion}>
        Show me
      </Button>
    </>
  );
}

/** Presenter controls for an audience that votes by a show of hands. */
function ShowOfHands() {
  return (
    <>
      <p>
        <strong>Show of hands.</strong>
      </p>
      <Button look="primary" onClick={() => submitAnswer('think so')}>
        Continue
      </Button>
      <EndPresenting />
    </>
  );
}
