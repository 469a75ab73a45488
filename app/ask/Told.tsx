/** Answer reveal: the user's choice, the actual outcome and its cause. */
import { useState } from 'react';
import { HoldsIcon } from '../controls/icons.tsx';
import { AnswersNotice } from '../panels/notices/AnswersNotice.tsx';
import { Prose } from '../panels/story/Prose.tsx';
import type { Asking } from '../run/asking.ts';
import type { OpenRun } from '../run/open-run.ts';
import type { NextQuestion } from '../../sim-core/run/question.ts';
import { intervene } from '../session/visit.ts';
import controls from '../style/controls.module.css';
import styles from './ask.module.css';

export function Told({ asking }: { readonly asking: Asking }) {
  const { question, given, whole } = asking;
  const { answer, choices, next } = question;
  const said = given?.choice ?? null;
  const isRight = said === answer.right;
  return (
    <section className={styles['question']} aria-label="What happened">
      <h2 ref={takeFocus} tabIndex={-1}>
        <Prose text={answer.happened} />
      </h2>
      <div className={styles['told']}>
        {said !== null && !isRight && (
          <p className={styles['said']}>
            <strong>
              <Prose text={choices[said]?.text ?? ''} />
            </strong>
            <small>{saidWords(given?.sure)}</small>
          </p>
        )}
        <p className={styles['came']}>
          <HoldsIcon />
          <strong data-number={answer.right + 1}>
            <Prose text={choices[answer.right]?.text ?? ''} />
          </strong>
          <small>{isRight ? `You chose this${sureWords(given?.sure)}.` : 'This happened.'}</small>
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
      {said !== null && <AnswersNotice />}
      {next && isFirstRun(whole) && <Second next={next} />}
    </section>
  );
}

/** Takes the focus, which was lost when the question was unmounted. */
function takeFocus(title: HTMLElement | null): void {
  if (document.activeElement === document.body) title?.focus({ preventScroll: true });
}

function saidWords(sure: string | undefined): string {
  return sure === 'guess' ? 'Your guess.' : `You chose this${sureWords(sure)}.`;
}

function sureWords(sure: string | undefined): string {
  return sure === 'sure' ? ', and you were sure' : '';
}

/** The follow-up question applies only to the lesson's default run. */
function isFirstRun({ spec, lesson }: OpenRun): boolean {
  const isUsual = spec.variant === lesson.variants[0]?.id && spec.seed === lesson.seed;
  return isUsual && spec.interventions.length === 0;
}

/** Follow-up question. The answer is rendered only on request. */
function Second({ next }: { readonly next: NextQuestion }) {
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
