/** The numbered steps of a run, as the key to a diagram that has no story panel beside it. */
import { useStore } from 'zustand';
import type { OpenRecording } from '../../model/run/open-run.ts';
import { player } from '../../session/player.ts';
import { findConclusion, getStorySteps } from '../../model/figure/steps.ts';
import { getShownStep, showStep } from '../../session/story-steps.ts';
import { StepNumber } from './StepNumber.tsx';
import { StepText } from './StepText.tsx';
import styles from './step-list.module.css';

export function StepList({ run }: { readonly run: OpenRecording }) {
  const shown = useStore(player, (state) => getShownStep(run, state));
  const steps = getStorySteps(run);
  const conclusion = findConclusion(run);
  if (steps.length === 0) return null;
  return (
    <ol className={styles['list']} aria-label="Steps">
      {steps.map((step) => (
        <li key={step.number}>
          <button
            type="button"
            aria-current={step.number === shown ? 'step' : undefined}
            onClick={() =>
              player.setState(showStep(run, step.number === shown ? null : step.number))
            }
          >
            <StepNumber step={step} />
            <StepText run={run} step={step} />
          </button>
          {conclusion && step === steps.at(-1) && (
            <p>
              <StepText run={run} step={conclusion} />
            </p>
          )}
        </li>
      ))}
    </ol>
  );
}
