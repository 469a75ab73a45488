/** Answer reveal: the user's choice, the actual outcome and its cause. */
import { useState } from 'react';
import { HoldsIcon } from '../controls/icons.tsx';
import { AnswersNotice } from '../panels/notices/AnswersNotice.tsx';
import { Prose } from '../panels/story/Prose.tsx';
import type { QuestionState } from '../run/question-state.ts';
import type { OpenRun } from '../run/open-run.ts';
import type { NextQuestion } from '../../sim-core/lesson/question.ts';
import { intervene } from '../session/visit.ts';
import controls from '../style/controls.module.css';
import styles from './ask.module.css';

export function AnswerReveal({ asking }: { readonly asking: QuestionState }) {
  const { question, given, whole } = asking;
  const { answer, choices, next } = question;
  const choice = given?.choice ?? null;
  const isRight = choice === answer.right;
  return (
    <section className={styles['question']} aria-label="What happened">
      <h2 ref={takeFocus} tabIndex={-1}>
        <Prose text={answer.happened} />
      </h2>
      <div className={styles['told']}>
        {choice !== null && !isRight && (
          <p className={styles['said']}>
            <strong>
              <Prose text={choices[choice]?.text ?? ''} />
            </strong>
            <small>{describeChoice(given?.sure)}</small>
          </p>
        )}
        <p className={styles['came']}>
          <HoldsIcon />
          <strong data-number={answer.right + 1}>
            <Prose text={choices[answer.right]?.text ?? ''} />
          </strong>
          <small>
            {isRight ? `You chose this${describeConfidence(given?.sure)}.` : 'This happened.'}
          </small>
        </p>
        <p className={styles['because']}>
          <Prose text={answer.because} />
        </p>
      </div>
      {given?.firstChoice !== undefined && (
        <p className={styles['second']}>
          <strong>Your first answer counts:</strong>{' '}
          <Prose text={choices[given.firstChoice]?.text ?? `choice ${given.firstChoice + 1}`} />
        </p>
      )}
      {choice !== null && <AnswersNotice />}
      {next && isDefaultRun(whole) && <FollowUp next={next} />}
    </section>
  );
}

/** Focuses the heading if the focus was lost when the question was unmounted. */
function takeFocus(title: HTMLElement | null): void {
  if (document.activeElement === document.body) title?.focus({ preventScroll: true });
}

function describeChoice(sure: string | undefined): string {
  return sure === 'guess' ? 'Your guess.' : `You chose this${describeConfidence(sure)}.`;
}

function describeConfidence(sure: string | undefined): string {
  return sure === 'sure' ? ', and you were sure' : '';
}

/** The follow-up question applies only to the lesson's default run. */
function isDefaultRun({ spec, lesson }: OpenRun): boolean {
  const isDefault = spec.variant === lesson.variants[0]?.id && spec.seed === lesson.seed;
  return isDefault && spec.interventions.length === 0;
}

/** Follow-up question. The answer is rendered only on request. */
function FollowUp({ next }: { readonly next: NextQuestion }) {
  const [shown, setShown] = useState(false);
  const { ask, answer, change } = next;
  return (
    <p className={styles['second']}>
      <strong>
        <Prose text={ask} />
      </strong>{' '}
      {shown ? (
        <span role="status">
          <Prose text={answer} />{' '}
          {change && (
            <button
              type="button"
              className={controls['link']}
              onClick={() => void intervene((before) => [...before, change])}
            >
              Move it
            </button>
          )}
        </span>
      ) : (
        <button type="button" className={controls['link']} onClick={() => setShown(true)}>
          Show the answer
        </button>
      )}
    </p>
  );
}
