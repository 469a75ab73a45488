/** A teacher's own question. The answer is stored immediately. */
import { useId, useState, type KeyboardEvent } from 'react';
import { useStore } from 'zustand';
import type { CustomAnswer } from '../../../sim-core/teaching/answer.ts';
import { listOffered } from '../../../sim-core/teaching/choices.ts';
import { findPickedChoice } from '../../../sim-core/teaching/find-choice.ts';
import { MAX_ANSWER_LENGTH } from '../../../sim-core/teaching/submission.ts';
import {
  fullName,
  type CustomQuestion as Asked,
  type Pack,
} from '../../../sim-core/teaching/pack.ts';
import { AnswersNotice } from '../../panels/notices/AnswersNotice.tsx';
import { findAnswer, note, notePrediction, noteText } from '../../session/answers/give-answers.ts';
import { notebook } from '../../session/answers/notebook.ts';
import controls from '../../ui/style/controls.module.css';
import styles from './parts/teach.module.css';
import { createStore } from '../../ui/page/state.ts';

export interface OwnQuestionProps {
  readonly pack: Pack;
  readonly question: Asked;
}

/** The full name of the question that was answered last. Storage warnings appear under it. */
const lastAnswered = createStore<string>(() => '');

export function OwnQuestion({ pack, question }: OwnQuestionProps) {
  const name = fullName(pack, question);
  const { answers } = useStore(notebook);
  const answer = findAnswer<CustomAnswer>(answers, { question: name });
  const given = answer?.text;
  const isLast = useStore(lastAnswered) === name;
  const id = useId();
  return (
    <>
      {question.choices ? (
        <Choices pack={pack} question={question} stored={answer} />
      ) : (
        <div className={styles['question']}>
          <label htmlFor={id}>{question.ask}</label>
          <textarea
            id={id}
            className={controls['field']}
            rows={3}
            maxLength={MAX_ANSWER_LENGTH}
            value={given ?? ''}
            onChange={({ target }) => {
              noteText(name, given ?? '', target.value);
              lastAnswered.setState(name);
            }}
          />
        </div>
      )}
      {isLast && <AnswersNotice />}
    </>
  );
}

interface ChoicesProps extends OwnQuestionProps {
  readonly stored: CustomAnswer | null;
}

/**
 * Multiple-choice question. If the pack has the solution, the student's first choice counts and
 * reveals the solution. Otherwise the last choice counts.
 */
function Choices({ pack, question, stored }: ChoicesProps) {
  const { ask, choices = [], ids } = question;
  const picked = stored && findPickedChoice(question, stored);
  const given = choices[picked ?? -1] ?? stored?.text;
  const solution = pack.solutions?.[question.question];
  const correct = choices[solution?.choice ?? -1];
  const [retry, setRetry] = useState<string | null>(null);
  const shown = given !== undefined && correct !== undefined ? (retry ?? given) : given;
  const id = useId();
  const choose = (choice: number, text: string): void => {
    const offered = listOffered({ choices, ids });
    const answer = { question: fullName(pack, question), choice, text, offered };
    if (correct === undefined) note(answer);
    else setRetry(notePrediction(answer) ? text : null);
    lastAnswered.setState(answer.question);
  };
  const isFinal = correct !== undefined && given === undefined;
  return (
    <fieldset className={styles['question']} onKeyDown={isFinal ? moveFocusOnly : undefined}>
      <legend>{ask}</legend>
      {choices.map((text, choice) => (
        <label key={text}>
          <input
            type="radio"
            name={id}
            checked={shown === text}
            onChange={() => choose(choice, text)}
          />{' '}
          {text}
        </label>
      ))}
      {shown === undefined || correct === undefined ? (
        <p role="status">
          {stored && picked === null && `You chose “${given}”, which is no longer a choice.`}
        </p>
      ) : (
        <p role="status" className={styles['solved']}>
          {shown === correct ? 'Correct. ' : `The correct answer is: ${correct}. `}
          {solution?.text}{' '}
          {shown !== given && <strong>{`Your first answer counts: ${given}`}</strong>}
        </p>
      )}
    </fieldset>
  );
}

const ARROW_STEPS: Readonly<Record<string, number>> = {
  ArrowDown: 1,
  ArrowRight: 1,
  ArrowUp: -1,
  ArrowLeft: -1,
};

/** Arrow keys normally select a radio button, which would answer too early. Only Space selects. */
function moveFocusOnly(event: KeyboardEvent<HTMLFieldSetElement>): void {
  const step = ARROW_STEPS[event.key];
  if (step === undefined || event.altKey || event.metaKey) return;
  event.preventDefault();
  const radios = [...event.currentTarget.querySelectorAll('input')];
  const index = radios.findIndex((radio) => radio === event.target);
  radios.at((index + step) % radios.length)?.focus();
}
