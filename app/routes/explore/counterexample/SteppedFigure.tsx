/** A counterexample in the main diagram, with the stepper. Both fit on one screen. */
import { useMemo, useRef, useState } from 'react';
import type { RunPayload } from '../../../../sim-core/run/display/display-run.ts';
import type { TimeView } from '../../../model/axis/view.ts';
import { findFrame } from '../../../model/figure/frames/frames.ts';
import { openFrame } from '../../../model/figure/frames/open-frame.ts';
import { getDiagramSettings } from '../../../model/run/diagram-settings.ts';
import { openRun, type OpenRun } from '../../../model/run/open-run.ts';
import { findStoryView } from '../../../model/run/story-view.ts';
import { getTraceIndex } from '../../../model/trace-index/trace-index.ts';
import { getFrameProps } from '../../../panels/diagram/frame-props.ts';
import { ControlledStepper } from '../../../panels/stepper/Stepper.tsx';
import { lanesHeight } from '../../../timeline/plot/row-layout.ts';
import { getRowAssignment } from '../../../timeline/plot/rows.ts';
import { RunFigure } from '../RunFigure.tsx';
import { readStep, writeStep } from '../../../model/run/opening-step.ts';
import styles from './counterexample.module.css';
import { ShowAllButton } from '../../../panels/diagram/ShowAllToggle.tsx';

/** The step whose frame is shown, as a link has it (`opening-step.ts`). */
export interface StepControl {
  readonly step: number | undefined;
  readonly onStep: (step: number | undefined) => void;
}

/** Opens a counterexample with only its own verdict, so that the figure is about that claim. */
export function useCounterexample(payload: RunPayload, claim: string): OpenRun {
  return useMemo(() => {
    const verdicts = payload.verdicts.filter((one) => one.claim === claim);
    const claimReads = (payload.trace.claimReads ?? []).filter((one) => one.claim === claim);
    return openRun({ ...payload, verdicts, trace: { ...payload.trace, claimReads } });
  }, [payload, claim]);
}

interface SteppedFigureProps extends StepControl {
  readonly run: OpenRun;
  readonly onSelect?: (event: number | null) => void;
}

export function SteppedFigure({ run, step: linked, onStep, onSelect }: SteppedFigureProps) {
  const step = readStep(run, linked);
  const found = step === null ? undefined : findFrame(run, step);
  const frame = found && openFrame(run, found);
  const { trace } = frame ?? run;
  const opening = useMemo(() => frame?.view ?? findStoryView(run, 'story'), [run, frame]);
  // A zoom and a selection belong to one frame.
  const fresh = { trace, view: opening, selected: null };
  const [last, setLook] = useState<Look>(fresh);
  const look = last.trace === trace ? last : fresh;
  const select = (selected: number | null): void => {
    setLook({ ...look, selected });
    onSelect?.(selected);
  };
  const [showsAll, setShowsAll] = useState(false);
  const [verdict] = run.verdicts;
  const box = useRef<HTMLDivElement>(null);
  const goTo = (next: number | null): void => {
    onStep(writeStep(run, next));
    box.current?.scrollIntoView({ block: 'nearest' });
  };
  return (
    <div ref={box} className={styles['stepped']} style={{ minHeight: computeHeight(run) }}>
      <RunFigure
        run={run}
        className={styles['diagram']}
        verdicts={run.verdicts}
        axis="story"
        showsSteps
        showsAll={showsAll}
        options={getDiagramSettings(run)}
        {...(frame && getFrameProps(frame))}
        view={look.view}
        selection={look.selected}
        onView={(view) => setLook({ ...look, view })}
        onSelect={select}
        onVerdict={() => select(verdict?.lasso?.from ?? verdict?.witness.at(-1) ?? null)}
      >
        <ShowAllButton isOn={showsAll} onToggle={() => setShowsAll(!showsAll)} />
      </RunFigure>
      <ControlledStepper run={run} step={frame ? step : null} onStep={goTo} />
    </div>
  );
}

interface Look {
  readonly trace: OpenRun['trace'];
  readonly view: TimeView | null;
  readonly selected: number | null;
}

/** Heights in CSS pixels: more for each lane's labels, and the axis, the legend and the stepper. */
const HEIGHT = { lane: 22, controls: 190 } as const;

/** Returns the height at which every lane has room for its labels, or else the room that it has. */
function computeHeight({ trace, spans }: OpenRun): string {
  const traceIndex = getTraceIndex(trace, spans);
  const { specs } = getRowAssignment(traceIndex, null);
  const lanes = lanesHeight(traceIndex, specs, 'labelled') + HEIGHT.lane * specs.length;
  return `min(${lanes + HEIGHT.controls}px, var(--figure-room, 100dvh))`;
}
