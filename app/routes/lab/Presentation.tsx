/** Presentation mode: the diagram, with the current story step below it. */
import { useEffect } from 'react';
import { useStore } from 'zustand';
import { lazyComponent } from '../../ui/controls/lazy-component.tsx';
import { Section } from '../../ui/failures/Section.tsx';
import { keyName } from '../../ui/page/key-name.ts';
import { Prose } from '../../panels/story/Prose.tsx';
import { StepNumber } from '../../panels/story/StepNumber.tsx';
import { Diagram } from '../../panels/diagram/Diagram.tsx';
import type { OpenRun } from '../../model/run/open-run.ts';
import { togglePlay } from '../../session/navigate.ts';
import { player } from '../../session/player.ts';
import { present } from '../../session/presenting.ts';
import { stepAt, getStorySteps } from '../../session/story-steps.ts';
import { hasChangingMembers } from '../../model/trace-index/logs/members.ts';
import { Button } from '../../ui/controls/Button.tsx';
import styles from './presented.module.css';
import { findNextMove, getTextSlide, goBack, goForward, slides } from './slides.ts';

const Majorities = lazyComponent(
  async () => (await import('../../panels/systems/raft/MajoritiesPanel.tsx')).ProjectedMajorities,
  null,
);

export function Presentation({ run }: { readonly run: OpenRun }) {
  useEffect(() => listenForSlideKeys(run), [run]);
  return (
    <div className={styles['presented']}>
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
        <div role="status" className={styles['caption']}>
          <Caption run={run} />
        </div>
        <SlideButtons run={run} />
      </footer>
    </div>
  );
}

function Caption({ run }: { readonly run: OpenRun }) {
  const slide = getTextSlide(run, useStore(slides));
  const currentStep = useStore(player, (state) => stepAt(run, state));
  if (slide) {
    const text = slide.isPlain ? slide.text : <Prose text={slide.text} />;
    return (
      <p data-text>
        <strong>{slide.title}</strong> {text} {slide.href && <a href={slide.href}>Open it</a>}
      </p>
    );
  }
  if (!currentStep) return <p>{run.variant.title}</p>;
  const shown = getStorySteps(run).filter(({ event }) => event === currentStep.event);
  return shown.map((step) => (
    <p key={step.number}>
      <StepNumber step={step} />
      <span>
        <Prose text={step.text} />
      </span>
    </p>
  ));
}

function SlideButtons({ run }: { readonly run: OpenRun }) {
  const state = useStore(slides);
  const number = useStore(player, (now) => stepAt(run, now)?.number ?? 0);
  const label = useStore(player, () => findNextMove(run, state).label);
  const isAtSteps = state.at === 'steps';
  return (
    <div role="group" aria-label="Steps of the story" className={styles['steps']}>
      <Button disabled={isAtSteps && number === 0 && !state.fixes} onClick={() => goBack(run)}>
        Back
      </Button>
      {isAtSteps && <span>{`${number} / ${getStorySteps(run).length}`}</span>}
      <Button look="primary" onClick={() => goForward(run)}>
        {label}
      </Button>
      <Button onClick={() => present(false)}>End</Button>
    </div>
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
