/** Presentation mode: the diagram, with the current story step below it. */
import { useEffect } from 'react';
import { useStore } from 'zustand';
import { lazyComponent } from '../controls/lazy-component.tsx';
import { Section } from '../failures/Section.tsx';
import { keyName } from '../page/key-name.ts';
import { Prose } from '../panels/story/Prose.tsx';
import { StepNumber } from '../panels/story/StepNumber.tsx';
import { Diagram } from '../diagram/Diagram.tsx';
import type { OpenRun } from '../run/open-run.ts';
import { togglePlay } from '../session/navigate.ts';
import { player } from '../session/player.ts';
import { present } from '../session/presenting.ts';
import { stepAt, stepInStory, getStorySteps } from '../session/story-steps.ts';
import { hasChangingMembers } from '../trace-index/logs/members.ts';
import controls from '../style/controls.module.css';
import styles from './presented.module.css';

const Majorities = lazyComponent(
  async () => (await import('../panels/majorities/MajoritiesPanel.tsx')).ProjectedMajorities,
  null,
);

export function Presentation({ run }: { readonly run: OpenRun }) {
  useEffect(startPresentingKeys, []);
  const currentStep = useStore(player, (state) => stepAt(run, state));
  const steps = getStorySteps(run);
  const shown = steps.filter(({ event }) => event === currentStep?.event);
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
          {shown.map((step) => (
            <p key={step.number}>
              <StepNumber step={step} />
              <span>
                <Prose text={step.text} />
              </span>
            </p>
          ))}
          {!currentStep && <p>{run.variant.title}</p>}
        </div>
        <Steps number={currentStep?.number ?? 0} of={steps.length} />
      </footer>
    </div>
  );
}

function Steps({ number, of }: { readonly number: number; readonly of: number }) {
  return (
    <div role="group" aria-label="Steps of the story" className={styles['steps']}>
      <button
        type="button"
        className={controls['button']}
        disabled={number === 0}
        onClick={() => stepInStory(-1)}
      >
        Back
      </button>
      <span>{`${number} / ${of}`}</span>
      <button type="button" className={controls['primary']} onClick={() => stepInStory(1)}>
        Next step
      </button>
      <button type="button" className={controls['button']} onClick={() => present(false)}>
        End
      </button>
    </div>
  );
}

const KEYS: Readonly<Record<string, () => void>> = {
  n: () => stepInStory(1),
  pagedown: () => stepInStory(1),
  arrowright: () => stepInStory(1),
  pageup: () => stepInStory(-1),
  arrowleft: () => stepInStory(-1),
  ' ': togglePlay,
  escape: () => present(false),
};

/** Handles the standard slide and clicker keys until the returned function is called. */
function startPresentingKeys(): () => void {
  const listening = new AbortController();
  const onKeyDown = (event: KeyboardEvent): void => {
    const name = keyName(event);
    const activatesButton = name === ' ' && event.target instanceof HTMLButtonElement;
    const act = activatesButton ? undefined : KEYS[name];
    if (!act) return;
    event.preventDefault();
    act();
  };
  addEventListener('keydown', onKeyDown, { signal: listening.signal });
  return () => listening.abort();
}
