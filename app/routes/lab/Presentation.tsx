/** Presentation mode: the diagram, with the current story step below it. */
import { useEffect } from 'react';
import { useStore } from 'zustand';
import { lazyComponent } from '../../ui/controls/lazy-component.tsx';
import { Section } from '../../ui/failures/Section.tsx';
import { keyName } from '../../ui/page/key-name.ts';
import { Banners } from '../../panels/notices/Banners.tsx';
import { Prose } from '../../panels/story/Prose.tsx';
import { Stepper } from '../../panels/stepper/Stepper.tsx';
import { StepperBar } from '../../panels/stepper/StepperBar.tsx';
import { Diagram } from '../../panels/diagram/Diagram.tsx';
import type { OpenRun } from '../../model/run/open-run.ts';
import { togglePlay } from '../../session/navigate.ts';
import { present, presenting } from '../../session/presenting.ts';
import { hasChangingMembers } from '../../model/trace-index/logs/members.ts';
import { Button } from '../../ui/controls/Button.tsx';
import styles from './presented.module.css';
import {
  checkSlide,
  findNextMove,
  getTextSlide,
  goBack,
  goForward,
} from '../../panels/stepper/slides.ts';

const Majorities = lazyComponent(
  async () => (await import('../../panels/systems/raft/MajoritiesPanel.tsx')).ProjectedMajorities,
  null,
);

export function Presentation({ run }: { readonly run: OpenRun }) {
  useEffect(() => listenForSlideKeys(run), [run]);
  return (
    <div className={styles['presented']}>
      <Banners />
      <h1>{run.lesson.question}</h1>
      <main>
        <Section name="The diagram" about={run}>
          <Diagram run={run} />
        </Section>
        {hasChangingMembers(run.trace) && (
          <Section name="The majorities" about={run}>
            <Majorities run={run} />
          </Section>
        )}
      </main>
      <footer>
        <SlideStepper run={run} />
      </footer>
    </div>
  );
}

function SlideStepper({ run }: { readonly run: OpenRun }) {
  const state = useStore(presenting);
  useEffect(() => checkSlide(run), [run, state]);
  const slide = getTextSlide(run, state);
  const next = { label: findNextMove(run, state).label, go: () => goForward(run) };
  const onBack = (): void => goBack(run);
  const end = <Button onClick={() => present(false)}>End</Button>;
  if (!slide) {
    const onBefore = state.fixes ? onBack : undefined;
    return <Stepper run={run} after={next} onBefore={onBefore} isPrimary end={end} />;
  }
  const text = slide.isPlain ? slide.text : <Prose text={slide.text} />;
  return (
    <StepperBar position="" onBack={onBack} next={next} isPrimary end={end}>
      <p data-text>
        <strong>{slide.title}</strong> {text} {slide.href && <a href={slide.href}>Open it</a>}
      </p>
    </StepperBar>
  );
}

const KEYS: Readonly<Record<string, (run: OpenRun) => void>> = {
  n: goForward,
  pagedown: goForward,
  arrowright: goForward,
  pageup: goBack,
  arrowleft: goBack,
  ' ': () => togglePlay(),
  escape: () => present(false),
};

/** Handles the standard slide and clicker keys until the returned function is called. */
function listenForSlideKeys(run: OpenRun): () => void {
  const listening = new AbortController();
  const onKeyDown = (event: KeyboardEvent): void => {
    const name = keyName(event);
    const activatesButton = name === ' ' && event.target instanceof HTMLButtonElement;
    const act = activatesButton ? undefined : KEYS[name];
    if (!act) return;
    event.preventDefault();
    act(run);
  };
  addEventListener('keydown', onKeyDown, { signal: listening.signal });
  return () => listening.abort();
}
