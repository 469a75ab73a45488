/**
 * Condition input. Shows when the typed condition would have fired in this run, or why it is
 * invalid. If the lesson has a condition parameter, the user can rerun with the new condition.
 */
import { useId, useMemo, useState } from 'react';
import { dryRun } from '../../../../scenarios/proxy/conditions/dry-run.ts';
import { hasSpec, type OpenRecording } from '../../../model/run/open-run.ts';
import { jumpTo } from '../../../session/navigate.ts';
import { setText } from '../../../session/change-run.ts';
import { Button } from '../../../ui/controls/Button.tsx';
import type { PushedMessage, TableView } from './conditions-at.ts';
import { listSenders, describeNoFiring } from './conditions-text.ts';
import controls from '../../../ui/style/controls.module.css';
import styles from './conditions.module.css';

/** Name of the lesson's text parameter that holds the condition. */
const PARAMETER = 'condition';

const MAX_LENGTH = 200;

export interface ConditionFieldProps {
  readonly run: OpenRecording;
  readonly now: TableView;
}

export function ConditionField({ run, now }: ConditionFieldProps) {
  const id = useId();
  const set = getConditionParameter(run);
  const currentText = set || (now.events[0]?.text ?? '');
  const [typed, setTyped] = useState<string | null>(null);
  const [trouble, setError] = useState('');
  const text = typed ?? currentText;
  const isSame = text === currentText || (text === '' && set === '');
  const runWith = (wanted: string) => {
    const result = setText(PARAMETER, wanted);
    setError(result.ok ? '' : result.error);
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
          isReady={!isSame && text.length <= MAX_LENGTH}
          isSet={set !== ''}
          onReset={() => {
            setTyped(null);
            runWith('');
          }}
        />
      )}
      {trouble !== '' && <p role="alert">{trouble}</p>}
      <Preview run={run} now={now} text={text} />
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
      <Button type="submit" disabled={!isReady}>
        Run this condition
      </Button>
      {isSet && <Button onClick={onReset}>Reset</Button>}
    </p>
  );
}

/** Returns the condition parameter: '' for the default, or null if it cannot be set. */
function getConditionParameter(run: OpenRecording): string | null {
  if (!hasSpec(run)) return null;
  const { lesson, spec } = run;
  const hasParameter = lesson.parameters.some(
    ({ name, unit }) => name === PARAMETER && unit === 'text',
  );
  return hasParameter ? String(spec.parameters[PARAMETER] ?? '') : null;
}

/** Maximum number of firings to list. Further firings are only counted. */
const MAX_FIRINGS = 6;

interface PreviewProps extends ConditionFieldProps {
  readonly text: string;
}

function Preview({ text, ...props }: PreviewProps) {
  if (text === '')
    return <p role="status">The field is empty, so the lesson’s default condition applies.</p>;
  if (text.length <= MAX_LENGTH) return <Firings text={text} {...props} />;
  return (
    <p className={styles['wrong']} role="status">
      A condition has at most {MAX_LENGTH} characters; this one has {text.length}.
    </p>
  );
}

function Firings({ run, now, text }: PreviewProps) {
  const { pushes, table, failure } = now;
  const answer = useMemo(() => {
    const messages = pushes.map(({ message }) => message);
    return dryRun(text, messages, table.peers, table.rules);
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
    with: listSenders(messages),
  }));
  const link = (at: number) => <MessageLink run={run} pushed={pushes[at]} number={at + 1} />;
  return (
    <div className={styles['answer']} role="status">
      {warning !== '' && <p className={styles['wrong']}>{warning}</p>}
      {first && (
        <p>
          On its own, it would have fired at {link(first.at)}, with {first.with}.
        </p>
      )}
      {others.length > 0 && (
        <ol>
          {others.slice(0, MAX_FIRINGS).map((one) => (
            <li key={one.at}>
              then at {link(one.at)}, with {one.with}
            </li>
          ))}
          {others.length > MAX_FIRINGS && <li>and {others.length - MAX_FIRINGS} more times</li>}
        </ol>
      )}
      {!first && warning === '' && <p>{describeNoFiring(pushes.length, failure !== null)}</p>}
    </div>
  );
}

interface MessageLinkProps {
  readonly run: OpenRecording;
  readonly pushed: PushedMessage | undefined;
  readonly number: number;
}

/** A link such as "message 3" to the event at which the table received that message. */
function MessageLink({ run: { trace }, pushed, number }: MessageLinkProps) {
  return (
    <button type="button" {...jumpTo(trace, pushed?.event ?? 0)}>
      message {number}
    </button>
  );
}
