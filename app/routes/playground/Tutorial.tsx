/** The manual's tutorial beside the editor, with a button that loads each step. */
import { useLayoutEffect, useRef } from 'react';
import { useStore } from 'zustand';
import { Button } from '../../ui/controls/Button.tsx';
import { Fetching } from '../../ui/controls/Fetching.tsx';
import { CloseIcon } from '../../ui/controls/icons.tsx';
import { TUTORIAL } from '../../ui/page/manual-address.ts';
import { usePage } from '../docs/load-page.ts';
import type { ManualPage } from '../docs/manual.ts';
import { Markdown, toElementId } from '../docs/Markdown.tsx';
import { loadStep } from './manual-examples.ts';
import { toggleTutorial, tutorial } from './tutorial-state.ts';
import { workspace } from './workspace.ts';
import styles from './tutorial.module.css';

export function Tutorial() {
  const page = usePage(TUTORIAL);
  const last = useStore(tutorial, ({ step }) => step);
  const code = useStore(workspace, (state) => state.text);
  const text = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const { step } = tutorial.getState();
    // The first step starts with the introduction.
    if (page && step > 1) scrollToStep(text.current, page, step);
  }, [page]);
  if (!page) return <Fetching />;
  // Back and Forward show a step without loading it.
  const shown = page.steps.findIndex(({ source }) => source === code) + 1;
  const loaded = shown === 0 || page.steps[last - 1]?.source === code ? last : shown;
  const renderStep = (step: number) => (
    <Button look="primary" onClick={() => loadStep(page.steps, step)}>
      {`Load step ${step}`}
    </Button>
  );
  return (
    <>
      <div className={styles['bar']} role="group" aria-label="Steps">
        <strong>Tutorial</strong>
        {page.steps.map((_, index) => (
          <Button
            key={index}
            aria-label={`Step ${index + 1}`}
            title={`Show and load step ${index + 1}`}
            aria-current={loaded === index + 1 && 'step'}
            onClick={() => {
              loadStep(page.steps, index + 1);
              scrollToStep(text.current, page, index + 1);
            }}
          >
            {index + 1}
          </Button>
        ))}
        <Button look="icon" aria-label="Close the tutorial" onClick={() => toggleTutorial(false)}>
          <CloseIcon />
        </Button>
      </div>
      <div ref={text} className={styles['text']}>
        <Markdown path={TUTORIAL} tree={page.tree} renderStep={renderStep} isBeside />
      </div>
    </>
  );
}

function scrollToStep(text: HTMLElement | null, { headings }: ManualPage, step: number): void {
  const id = headings.find((one) => one.text.startsWith(`${step}. `))?.id ?? '';
  const top = document.getElementById(toElementId(id))?.offsetTop ?? 0;
  text?.scrollTo(0, top - 12);
}
