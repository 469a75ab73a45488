/** The steps of this run, as a list in the story panel. */
import { useStore } from 'zustand';
import { currentEvent, player } from '../../session/player.ts';
import { showStep } from '../../session/story-steps.ts';
import { getStorySteps, type Step } from '../../model/figure/steps.ts';
import { KindBadge } from './KindBadge.tsx';
import { StepNumber } from './StepNumber.tsx';
import { useScrollToStep } from './scroll-to-step.ts';
import type { OpenRun } from '../../model/run/open-run.ts';
import { explainNoRace, hasStory } from '../../model/run/race.ts';
import { Prose } from './Prose.tsx';
import styles from './story.module.css';
import controls from '../../ui/style/controls.module.css';

export function Beats({ run }: { readonly run: OpenRun }) {
  const { variant, trace } = run;
  const reached = useStore(player, (state) => currentEvent(state, trace));
  const occurred = getStorySteps(run);
  const step = useStore(player, (state) => state.step);
  const now = occurred.findLast(({ event, number }) => (step ? number === step : event <= reached));
  const otherwise = explainNoRace(run);
  const steps = useScrollToStep(run, now);
  return (
    <>
      <h3 className={controls['heading']}>
        In this run: {variant.title} <KindBadge kind={variant.kind} />
      </h3>
      <ol className={styles['beats']} ref={steps}>
        {occurred.map((beat) => (
          <Beat key={beat.number} beat={beat} run={run} now={beat === now} />
        ))}
      </ol>
      {otherwise && (
        <p className={styles['otherwise']}>
          <Prose text={otherwise} />
        </p>
      )}
    </>
  );
}

interface BeatProps {
  readonly beat: Step;
  readonly run: OpenRun;
  readonly now: boolean;
}

function Beat({ beat, run, now }: BeatProps) {
  const { text, event } = beat;
  const { trace } = run;
  const passed = useStore(player, (state) => currentEvent(state, trace) >= event);
  return (
    <li>
      <button
        type="button"
        className={styles['beat']}
        data-passed={passed || undefined}
        aria-current={now ? 'step' : undefined}
        onClick={() => player.setState(showStep(run, beat.number))}
      >
        <StepNumber step={beat} />
        <span>{hasStory(run.lesson) ? <Prose text={text} /> : text}</span>
      </button>
    </li>
  );
}
