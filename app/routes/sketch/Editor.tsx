/** The text box of a sketch, with its first mistake and a summary of the notation. */
import { Fragment, useId, useRef } from 'react';
import type { SketchProblem } from '../../../sim-core/sketches/notation/rows.ts';
import type { SketchKind } from '../../../sim-core/sketches/notation/sketch.ts';
import { Button } from '../../ui/controls/Button.tsx';
import { lazyComponent } from '../../ui/controls/lazy-component.tsx';
import { ManualLink } from '../../ui/controls/ManualLink.tsx';
import { SafeText } from '../../ui/controls/SafeText.tsx';
import styles from './editor.module.css';
import { NOTATION } from './kinds.ts';
import { changeLink, linkToText, type FullLink } from './navigation.ts';
import { findTypedKind, saveTyping } from './typed-sketches.ts';
import { TypedSketches } from './TypedSketches.tsx';

export interface EditorProps {
  readonly link: FullLink;
  readonly kind: SketchKind | undefined;
  readonly problem: SketchProblem | null;
}

const DraftStep = lazyComponent(async () => (await import('./DraftStep.tsx')).DraftStep);

const ROWS = { least: 4, most: 12 } as const;

export function Editor({ link: { text, level, cell, draft }, kind, problem }: EditorProps) {
  const id = useId();
  const box = useRef<HTMLTextAreaElement>(null);
  const lines = text.split(/\r\n|[\r\n]/);
  const select = ({ line, column }: SketchProblem): void => {
    const start = lines.slice(0, line - 1).reduce((sum, one) => sum + one.length + 1, column - 1);
    box.current?.focus();
    box.current?.setSelectionRange(start, start + 1);
  };
  const shownKind = kind ?? findTypedKind(text);
  const type = (typed: string): void => {
    saveTyping(text, typed, shownKind);
    changeLink({ level, cell, draft, ...linkToText(typed) });
  };
  return (
    <section className={styles['editor']} aria-label="Text">
      <textarea
        ref={box}
        aria-label="Rows of the sketch"
        aria-invalid={problem !== null}
        aria-describedby={id}
        rows={Math.min(ROWS.most, Math.max(ROWS.least, lines.length + 1))}
        wrap="off"
        spellCheck={false}
        autoCapitalize="off"
        autoCorrect="off"
        translate="no"
        value={text}
        onChange={({ target }) => type(target.value)}
      />
      <div id={id} role="status" className={styles['mistake']}>
        {problem && (
          <p>
            <SafeText text={problem.error} />{' '}
            <Button look="link" onClick={() => select(problem)}>
              Go there
            </Button>
            {kind && <small>The figure and the answers are those of the last valid text.</small>}
          </p>
        )}
      </div>
      {draft !== undefined && <DraftStep address={draft} text={text} />}
      <details className={styles['notation']}>
        <summary>What you can type</summary>
        <dl>
          {NOTATION[shownKind].map(([typed, meaning]) => (
            <Fragment key={typed}>
              <dt translate="no">{typed}</dt>
              <dd>{meaning}</dd>
            </Fragment>
          ))}
        </dl>
        <ManualLink to="reference/sketch-notation">All notation and limits</ManualLink>
      </details>
      <TypedSketches kind={shownKind} />
    </section>
  );
}
