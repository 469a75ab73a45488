/** The stepper of a run: its frames one by one, and then the overview. */
import { useStore } from 'zustand';
import { capitalise, count } from '../../../sim-core/base/text/format.ts';
import { findFrame, findNeighbourStep, getFrames } from '../../model/figure/frames/frames.ts';
import {
  findConclusion,
  getStorySteps,
  pickToldSteps,
  type Step,
} from '../../model/figure/steps.ts';
import type { OpenRecording } from '../../model/run/open-run.ts';
import { describeAsSentence } from '../../model/text/claim-text.ts';
import { player } from '../../session/player.ts';
import { showStep } from '../../session/story-steps.ts';
import { StepNumber } from '../story/StepNumber.tsx';
import { StepText } from '../story/StepText.tsx';
import { StepperBar, type StepperBarProps, type StepperMove } from './StepperBar.tsx';

export interface StepperProps extends Pick<StepperBarProps, 'isPrimary' | 'end'> {
  readonly run: OpenRecording;
  /** The move from the overview. By default it returns to the first step. */
  readonly after?: StepperMove | undefined;
  /** The move back from the first step. By default there is none. */
  readonly onBefore?: (() => void) | undefined;
}

/** The stepper of the open run. */
export function Stepper(props: StepperProps) {
  const step = useStore(player, (state) => state.step);
  const onStep = (next: number | null): void => player.setState(showStep(props.run, next));
  return <ControlledStepper {...props} step={step} onStep={onStep} />;
}

export interface ControlledStepperProps extends StepperProps {
  /** Null is the overview. */
  readonly step: number | null;
  readonly onStep: (step: number | null) => void;
}

export function ControlledStepper(props: ControlledStepperProps) {
  const { run, step, onStep, after, onBefore = null, ...bar } = props;
  const frames = getFrames(run);
  if (frames.length === 0 && !after) return null;
  const frame = step === null ? undefined : findFrame(run, step);
  const move = (by: -1 | 1) => () => onStep(findNeighbourStep(run, step, by));
  const next = { label: frame ? 'Next' : 'Step through', go: move(1) };
  const total = getStorySteps(run).length;
  return (
    <StepperBar
      {...bar}
      position={frame ? `${frame.steps.at(-1)?.number} / ${total}` : 'Overview'}
      onBack={frame === frames[0] ? onBefore : move(-1)}
      next={frame ? next : (after ?? next)}
    >
      {frame ? <Sentences run={run} steps={frame.steps} /> : <Summary run={run} steps={total} />}
    </StepperBar>
  );
}

function Sentences({ run, steps }: Pick<StepperProps, 'run'> & { steps: readonly Step[] }) {
  const told = pickToldSteps(steps);
  const tell = (step: Step) => (
    <p key={step.number}>
      <StepNumber step={step} />
      <StepText run={run} step={step} />
    </p>
  );
  return (
    <>
      {told.length < steps.length && (
        <details>
          <summary>{`Steps ${steps[0]?.number} to ${steps.at(-1)?.number}`}</summary>
          {steps.map(tell)}
        </details>
      )}
      {told.map(tell)}
    </>
  );
}

function Summary({ run, steps }: Pick<StepperProps, 'run'> & { steps: number }) {
  const conclusion = findConclusion(run);
  return <p>{conclusion ? <StepText run={run} step={conclusion} /> : summarise(run, steps)}</p>;
}

function summarise({ verdicts: [worst] }: OpenRecording, steps: number): string {
  const length = `This run has ${count(steps, 'step')}.`;
  const isNotable = worst && !['holds', 'absent', 'untested'].includes(worst.tone);
  return isNotable ? `${length} ${capitalise(describeAsSentence(worst))}` : length;
}
