/** “How it works”, the answer or the fix: one line, the figure, and the stepper below it. */
import { useState } from 'react';
import { useStore } from 'zustand';
import { findFrame, findNeighbourStep, getFrames } from '../../model/figure/frames/frames.ts';
import type { QuestionState } from '../../model/run/question-state.ts';
import { getStage } from '../../model/run/stage.ts';
import { hasChangingMembers } from '../../model/trace-index/logs/members.ts';
import { Diagram } from '../../panels/diagram/Diagram.tsx';
import { ControlledStepper, type ControlledStepperProps } from '../../panels/stepper/Stepper.tsx';
import { player } from '../../session/player.ts';
import { findStoredData } from '../../session/tabs.ts';
import { lazyComponent } from '../../ui/controls/lazy-component.tsx';
import { Section } from '../../ui/failures/Section.tsx';
import { NARROW, useMedia } from '../../ui/page/use-media.ts';
import { AnswerReveal } from './AnswerReveal.tsx';
import { EndPresenting } from './EndPresenting.tsx';
import { ADVANCE_KEYS, BACK_KEYS, useStageKeys } from './keys.ts';
import { findBackMove, findOnwardMove } from './moves.ts';
import { OverviewNotes } from './OverviewNotes.tsx';
import type { StageProps } from './PredictionView.tsx';
import styles from './stage.module.css';
import { StageActions } from './StageActions.tsx';
import { FixHeading, IntroductionHeading } from './StageHeadings.tsx';
import { showStageStep } from './stages.ts';
import { readStep } from '../../model/run/opening-step.ts';
import { current } from '../../session/current.ts';
import { StepList } from '../../panels/story/StepList.tsx';

const OutcomeRate = lazyComponent(async () => (await import('./OutcomeRate.tsx')).OutcomeRate);
const Majorities = lazyComponent(
  async () => (await import('../../panels/systems/raft/MajoritiesPanel.tsx')).ProjectedMajorities,
  null,
);
const StageRing = lazyComponent(async () => (await import('./StageRing.tsx')).StageRing, null);

const HEADINGS = { intro: IntroductionHeading, fix: FixHeading } as const;

export function SteppedStage(props: StageProps) {
  const { asking, mode } = props;
  const stage = getStage(asking);
  const Heading = stage === 'intro' || stage === 'fix' ? HEADINGS[stage] : AnswerReveal;
  // The outcome rate replaces one figure, and closes when another run is shown.
  const [rateOver, setRateOver] = useState<QuestionState | null>(null);
  const showsRate = rateOver === asking;
  return (
    <div className={styles['stage']} data-stage={stage}>
      <Heading {...props} />
      {showsRate ? (
        <div className={styles['rate']}>
          <Section name="The outcome rate" about={asking}>
            <OutcomeRate
              asking={asking}
              asksGuess={mode !== 'large'}
              onClose={() => setRateOver(null)}
            />
          </Section>
        </div>
      ) : (
        <SteppedFigure {...props} />
      )}
      <StageActions {...props} onShowRate={showsRate ? null : () => setRateOver(asking)} />
    </div>
  );
}

function SteppedFigure({ run, asking, mode }: StageProps) {
  const step = useStore(player, (state) => state.step);
  const onStep = (next: number | null): void => showStageStep(asking, next);
  const after = findOnwardMove(asking, mode) ?? undefined;
  const onBefore = findBackMove(asking, mode);
  const stored = findStoredData(run.trace);
  const narrow = useMedia(NARROW);
  const ring = stored?.shape === 'ring' && !narrow && (
    <div className={styles['ring']}>
      <Section name="The ring" about={run}>
        <StageRing run={run} table={stored} />
      </Section>
    </div>
  );
  const listsSteps = useOpenedOnDecision({ run, asking, mode });
  const notes = (step === null || listsSteps) && (
    <OverviewNotes run={run} asking={asking} mode={mode}>
      {listsSteps && <StepList run={run} />}
    </OverviewNotes>
  );
  useStepKeys({ run, onStep, after, onBefore });
  return (
    <>
      <div className={styles['figure']}>
        <div className={styles['diagram']}>
          <Section name="The diagram" about={run}>
            <Diagram run={run} />
          </Section>
          {mode === 'large' && hasChangingMembers(run.trace) && (
            <Section name="The majorities" about={run}>
              <Majorities run={run} />
            </Section>
          )}
          {mode === 'large' && ring}
        </div>
        {ring && mode !== 'large' ? (
          <div className={styles['side']}>
            {notes}
            {ring}
          </div>
        ) : (
          notes
        )}
      </div>
      <div className={styles['stepper']}>
        <ControlledStepper
          {...{ run, step, onStep, after, onBefore }}
          isPrimary
          end={mode === 'large' && <EndPresenting />}
        />
      </div>
    </>
  );
}

/** A reader whose link opens on the deciding step has not seen the steps before it. */
function useOpenedOnDecision({ run, asking, mode }: StageProps): boolean {
  const { stage, step } = useStore(current, (state) => state.linkView);
  return mode !== 'large' && stage === getStage(asking) && step === readStep(run, undefined);
}

function useStepKeys({ run, onStep, after, onBefore }: Omit<ControlledStepperProps, 'step'>): void {
  useStageKeys((name) => {
    // A key may repeat before the page has rendered the previous step.
    const now = player.getState().step;
    const frame = now === null ? undefined : findFrame(run, now);
    const move = (by: -1 | 1) => () => onStep(findNeighbourStep(run, now, by));
    if (ADVANCE_KEYS.includes(name)) return frame ? move(1) : after?.go;
    if (BACK_KEYS.includes(name)) return frame === getFrames(run)[0] ? onBefore : move(-1);
    return undefined;
  });
}
