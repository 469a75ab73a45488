/** The steps of this run, as a list box in the story panel: one tab stop, with arrow keys. */
import { useId, type KeyboardEvent } from 'react';
import { useStore } from 'zustand';
import { currentEvent, player } from '../../session/player.ts';
import { getShownStep, showStep } from '../../session/story-steps.ts';
import { findConclusion, getStorySteps, type Step } from '../../model/figure/steps.ts';
import { KindBadge } from './KindBadge.tsx';
import { StepNumber } from './StepNumber.tsx';
import { StepText } from './StepText.tsx';
import { useScrollToStep } from './scroll-to-step.ts';
import type { OpenRun } from '../../model/run/open-run.ts';
import { explainNoRace } from '../../model/run/race.ts';
import { Prose } from './Prose.tsx';
import styles from './story.module.css';
import controls from '../../ui/style/controls.module.css';

export function Beats({ run }: { readonly run: OpenRun }) {
  const { variant, trace } = run;
  const reached = useStore(player, (state) => currentEvent(state, trace));
  const occurred = getStorySteps(run);
  const step = useStore(player, (state) => getShownStep(run, state));
  const now = occurred.findLast(({ event, number }) => (step ? number === step : event <= reached));
  const otherwise = explainNoRace(run);
  const conclusion = findConclusion(run);
  const steps = useScrollToStep(run, now);
  const id = useId();
  const listBox = {
    role: 'listbox',
    tabIndex: 0,
    'aria-label': 'Steps',
    'aria-activedescendant': step === null ? undefined : `${id}${step}`,
    onKeyDown: (event: KeyboardEvent) => chooseByKey(event, run),
  };
  return (
    <>
      <h3 className={controls['heading']}>
        In this run: {variant.title} <KindBadge kind={variant.kind} />
      </h3>
      <ol className={styles['beats']} ref={steps} {...(occurred.length > 0 && listBox)}>
        {occurred.map((beat) => (
          <Beat
            key={beat.number}
            id={`${id}${beat.number}`}
            beat={beat}
            run={run}
            now={beat === now}
          />
        ))}
      </ol>
      {conclusion && (
        <p>
          <StepText run={run} step={conclusion} />
        </p>
      )}
      {otherwise && (
        <p className={styles['otherwise']}>
          <Prose text={otherwise} />
        </p>
      )}
    </>
  );
}

function chooseByKey(event: KeyboardEvent, run: OpenRun): void {
  const step = getShownStep(run, player.getState());
  const last = getStorySteps(run).length;
  const [up, down] = step === null ? [last, 1] : [step - 1, step + 1];
  const next = { ArrowUp: up, ArrowDown: down, Home: 1, End: last }[event.key];
  if (next === undefined) return;
  event.preventDefault();
  player.setState(showStep(run, Math.max(1, Math.min(last, next))));
}

interface BeatProps {
  readonly id: string;
  readonly beat: Step;
  readonly run: OpenRun;
  readonly now: boolean;
}

function Beat({ id, beat, run, now }: BeatProps) {
  const { event } = beat;
  const { trace } = run;
  const passed = useStore(player, (state) => currentEvent(state, trace) >= event);
  const isChosen = useStore(player, (state) => getShownStep(run, state) === beat.number);
  return (
    <li
      id={id}
      role="option"
      aria-selected={isChosen}
      className={styles['beat']}
      data-passed={passed || undefined}
      aria-current={now ? 'step' : undefined}
      onClick={() => player.setState(showStep(run, beat.number))}
    >
      <StepNumber step={beat} />
      <StepText run={run} step={beat} />
    </li>
  );
}
