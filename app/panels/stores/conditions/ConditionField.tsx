/**
 * Condition input. Shows when the typed condition would have fired in this run, or why it is
 * invalid. If the lesson has a condition parameter, the user can rerun with the new condition.
 */
import { useId, useMemo, useState } from 'react';
import { wouldFire } from '../../../../sim-core/conditions/would-fire.ts';
import { hasRecipe, type OpenRecording } from '../../../run/open-run.ts';
import { jumpTo } from '../../../session/navigate.ts';
import { setText } from '../../../session/visit.ts';
import type { Pushed, TableNow } from './conditions-at.ts';
import { sendersWords, silenceWords } from './conditions-words.ts';
import controls from '../../../style/controls.module.css';
import styles from './conditions.module.css';

/** Name of the lesson's text parameter that holds the condition. */
const PARAMETER = 'condition';

const MOST_SIGNS = 200;

export interface ConditionFieldProps {
  readonly run: OpenRecording;
  readonly now: TableNow;
}

export function ConditionField({ run, now }: ConditionFieldProps) {
  const id = useId();
  const set = setIn(run);
  const own = set || (now.events[0]?.text ?? '');
  const [typed, setTyped] = useState<string | null>(null);
  const [trouble, setTrouble] = useState('');
  const text = typed ?? own;
  const isSame = text === own || (text === '' && set === '');
  const runWith = (wanted: string) => {
    const asked = setText(PARAMETER, wanted);
    setTrouble(asked.ok ? '' : asked.error);
  };
  return (
    <form
      className={styles['field']}
      onSubmit={(event) => {
        event.preventDefault();
        if (set === null || isSame) return;
        // The button is about to be disabled and would lose the focus.
        event.currentTarget.querySelector('input')?.focus();
        if (text === '') setTyped(null);
        runWith(text);
      }}
    >
      <p>
        <label htmlFor={id}>Condition</label>
        <span id={`${id}-hint`}>: edit it to see when it would have fired</span>
      </p>
      <input
        id={id}
        className={controls['field']}
        value={text}
        aria-describedby={`${id}-hint`}
        autoComplete="off"
        autoCapitalize="off"
        spellCheck={false}
        onChange={({ target }) => setTyped(target.value)}
      />
      {set !== null && (
        <Buttons
          isReady={!isSame && text.length <= MOST_SIGNS}
          isSet={set !== ''}
          onReset={() => {
            setTyped(null);
            runWith('');
          }}
        />
      )}
      {trouble !== '' && <p role="alert">{trouble}</p>}
      <Answer run={run} now={now} text={text} />
    </form>
  );
}

interface ButtonsProps {
  readonly isReady: boolean;
  readonly isSet: boolean;
  readonly onReset: () => void;
}

function Buttons({ isReady, isSet, onReset }: ButtonsProps) {
  return (
    <p className={styles['ways']}>
      <button type="submit" className={controls['button']} disabled={!isReady}>
        Run with it
      </button>
      {isSet && (
        <button type="button" className={controls['button']} onClick={onReset}>
          Reset
        </button>
      )}
    </p>
  );
}

/** Returns the condition parameter: '' for the default, or null if it cannot be set. */
function setIn(run: OpenRecording): string | null {
  if (!hasRecipe(run)) return null;
  const { lesson, spec } = run;
  const isThere = lesson.parameters.some(({ name, unit }) => name === PARAMETER && unit === 'text');
  return isThere ? String(spec.parameters[PARAMETER] ?? '') : null;
}

/** Further firings are only counted. */
const MOST = 6;

interface AnswerProps extends ConditionFieldProps {
  readonly text: string;
}

function Answer({ text, ...props }: AnswerProps) {
  if (text === '')
    return <p role="status">The field is empty, so the lesson’s default condition applies.</p>;
  if (text.length <= MOST_SIGNS) return <Firings text={text} {...props} />;
  return (
    <p className={styles['wrong']} role="status">
      A condition has at most {MOST_SIGNS} characters; this one has {text.length}.
    </p>
  );
}

function Firings({ run, now, text }: AnswerProps) {
  const { pushes, table, failure } = now;
  const answer = useMemo(() => {
    const messages = pushes.map(({ message }) => message);
    return wouldFire(text, messages, table.peers, table.rules);
  }, [text, pushes, table]);
  if (!answer.ok) {
    return (
      <p className={styles['wrong']} role="status">
        {answer.error}
      </p>
    );
  }
  const { batches, warning } = answer.value;
  const [first, ...others] = batches.map(({ at, messages }) => ({
    at,
    with: sendersWords(messages),
  }));
  const way = (at: number) => <Way run={run} pushed={pushes[at]} number={at + 1} />;
  return (
    <div className={styles['answer']} role="status">
      {warning !== '' && <p className={styles['wrong']}>{warning}</p>}
      {first && (
        <p>
          On its own, it would have fired at {way(first.at)}, with {first.with}.
        </p>
      )}
      {others.length > 0 && (
        <ol>
          {others.slice(0, MOST).map((one) => (
            <li key={one.at}>
              then at {way(one.at)}, with {one.with}
            </li>
          ))}
          {others.length > MOST && <li>and {others.length - MOST} more times</li>}
        </ol>
      )}
      {!first && warning === '' && <p>{silenceWords(pushes.length, failure !== null)}</p>}
    </div>
  );
}

interface WayProps {
  readonly run: OpenRecording;
  readonly pushed: Pushed | undefined;
  readonly number: number;
}

/** A link such as "message 3" to the event at which the table received that message. */
function Way({ run: { trace }, pushed, number }: WayProps) {
  return (
    <button type="button" {...jumpTo(trace, pushed?.event ?? 0)}>
      message {number}
    </button>
  );
}
