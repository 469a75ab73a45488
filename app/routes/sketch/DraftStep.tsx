/** The step of a course draft that this sketch was opened from. It takes each change. */
import { useLayoutEffect, useRef } from 'react';
import { useStore } from 'zustand';
import { getSketchTitle } from '../../../sim-core/teaching/sketch-step.ts';
import { StorageNotice } from '../../panels/notices/StorageNotice.tsx';
import { Button } from '../../ui/controls/Button.tsx';
import { drafts, updateDraft } from '../teach/editor/draft.ts';
import { findDraftSketch, replaceSketch, withSketchText } from '../teach/editor/sketch-rows.ts';
import styles from './editor.module.css';

interface DraftStepProps {
  readonly address: string;
  readonly text: string;
}

export function DraftStep({ address, text }: DraftStepProps) {
  const found = findDraftSketch(useStore(drafts).draft, address);
  // The last text that the step and the screen shared. An old link must not overwrite a newer step.
  const shared = useRef<string | null>(null);
  const stepText = found?.text;
  useLayoutEffect(() => {
    if (stepText === text) shared.current = text;
    else if (stepText === shared.current) save(address, text);
  }, [address, text, stepText]);
  if (!found)
    return (
      <p className={styles['draft']}>
        This sketch’s step is not in your course draft, so changes stay here.
      </p>
    );
  const step = `the step “${getSketchTitle(found.step)}”`;
  return (
    <>
      <p className={styles['draft']}>
        {found.text === text ? (
          `Changes here go into ${step}.`
        ) : withSketchText(found, text).ok ? (
          <Button onClick={() => save(address, text)}>Use this text in the step</Button>
        ) : (
          `This text does not fit ${step}, which keeps its own.`
        )}{' '}
        <a href="#/teach?make">Back to the course editor</a>
      </p>
      <StorageNotice stored={drafts} subject="Your draft" />
    </>
  );
}

function save(address: string, text: string): void {
  updateDraft((draft) => replaceSketch(draft, address, text), address);
}
