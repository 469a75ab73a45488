/** An editor with its list of errors and its status line, for the playground or an assignment. */
import { useEffect, useLayoutEffect, useRef, type ReactNode } from 'react';
import { useStore } from 'zustand';
import { describeLine, locateLine } from '../../../sim-core/base/source-line.ts';
import { ManualLink } from '../../ui/controls/ManualLink.tsx';
import { SafeText } from '../../ui/controls/SafeText.tsx';
import { CarriedCode } from './CarriedCode.tsx';
import type { CheckedEditor } from './editor/checked-editor.ts';
import type { LineError } from './editor/code-editor.ts';
import { languageStatus, type LanguageStatus } from './language/client.ts';
import styles from './playground.module.css';

export interface EditorFrameProps {
  readonly editor: CheckedEditor;
  /** The editor's text, with the code that it carries. */
  readonly source: string;
  readonly errors: readonly LineError[];
  /** False if the errors are those of an earlier text, whose lines may have moved. */
  readonly areErrorsFresh: boolean;
  readonly isRunOutdated?: boolean;
  /** The selected event, and its line or 0. */
  readonly selected: number | null;
  readonly line: number;
  /** Says what happens to an edit. */
  readonly status: string;
  /** A control in the status line. */
  readonly action?: ReactNode;
  /** A panel below the code. */
  readonly below?: ReactNode;
  /** The toolbar and notices. */
  readonly children: ReactNode;
}

export function EditorFrame(props: EditorFrameProps) {
  const { editor, source, errors, areErrorsFresh, selected, line, children } = props;
  const host = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => (host.current ? editor.mount(host.current) : undefined), [editor]);
  useEffect(
    () => editor.markLines(line, areErrorsFresh ? errors : []),
    [editor, line, errors, areErrorsFresh],
  );
  useEffect(
    () => void (line > 0 && !locateLine(line).file && editor.revealLine(line)),
    [editor, line, selected],
  );
  return (
    <section className={styles['panel']} aria-label="Editor">
      {children}
      <div className={styles['code']} ref={host} />
      <CarriedCode source={source} />
      {props.below}
      <Errors {...props} />
      <StatusLine {...props} />
    </section>
  );
}

function Errors({ editor, errors, isRunOutdated }: EditorFrameProps) {
  const ofTypes = useStore(editor.typeProblems).map(({ line, message }) => {
    return { line, message: `Type error. ${message.split('\n')[0]}` };
  });
  return (
    <div className={styles['errors']} role="log" aria-label="Errors" aria-live="polite">
      {isRunOutdated && <p>The diagram is out of date. It shows the last version that ran.</p>}
      {[...errors, ...ofTypes].map(({ line, message }, index) => (
        <button
          key={`${index} ${line} ${message}`}
          type="button"
          onClick={() => editor.focusLine(line)}
        >
          {line > 0 && <strong>{`Line ${line}: `}</strong>}
          <SafeText text={message} />
        </button>
      ))}
    </div>
  );
}

const LANGUAGE_NOTES: Readonly<Record<LanguageStatus, string | null>> = {
  off: null,
  loading: 'Loading the type checker…',
  ready: null,
  failed: 'The type checker could not be loaded.',
};

function StatusLine({ line, status, action, errors }: EditorFrameProps) {
  const note = LANGUAGE_NOTES[useStore(languageStatus)];
  return (
    <p className={styles['status']}>
      <span aria-live="polite">
        {line > 0 && `The selected event comes from ${describeLine(line)}.`}
      </span>
      <span>{line === 0 && (note ?? status)}</span>
      {action}
      {errors.length > 0 ? (
        <ManualLink to="reference/protocol-api#mistakes">Common mistakes</ManualLink>
      ) : (
        <ManualLink to="reference/protocol-api">API reference</ManualLink>
      )}
    </p>
  );
}
