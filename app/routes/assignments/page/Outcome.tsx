/** The side of an assignment's page with the result, and its counterexample or an ordinary run. */
import { useEffect, useRef, useState } from 'react';
import { unpackCode } from '../../../../sim-core/spec/protocol-code.ts';
import { writeRunLink } from '../../../../sim-core/spec/link.ts';
import { Button } from '../../../ui/controls/Button.tsx';
import { RenewIcon } from '../../../ui/controls/icons.tsx';
import { SafeText } from '../../../ui/controls/SafeText.tsx';
import { Segments } from '../../../ui/controls/Segments.tsx';
import type { OpenRun } from '../../../model/run/open-run.ts';
import { getChipText } from '../../../panels/verdicts/VerdictChip.tsx';
import { seedAfter } from '../../../session/seeds.ts';
import type { Grading, GradingRequest } from '../../../worker/assignment-messages.ts';
import type { CounterexampleRun } from '../../../worker/job-messages.ts';
import { StepList } from '../../explore/counterexample/ShortRunView.tsx';
import { SteppedFigure, useCounterexample } from '../../explore/counterexample/SteppedFigure.tsx';
import { GradeResult } from './GradeResult.tsx';
import { isStudentsEvent } from './list-errors.ts';
import type { OwnRun } from './use-sandbox.ts';
import styles from './workbench.module.css';

/** An event of a figure, and its line in the text that has run. */
export interface SelectedEvent {
  readonly event: number;
  readonly line: number;
  readonly source: string;
}

export interface OutcomeProps {
  readonly own: OwnRun;
  readonly request: GradingRequest | null;
  readonly grading: Grading | null;
  readonly isOutdated: boolean;
  readonly roles: readonly string[];
  readonly onSeed: (seed: number) => void;
  readonly onSelect: (selected: SelectedEvent | null) => void;
}

const FIGURES = { counterexample: 'Counterexample', own: 'A run of your file' } as const;

export function Outcome(props: OutcomeProps) {
  const { request, grading, isOutdated, onSelect } = props;
  const box = useRef<HTMLElement>(null);
  const status = grading?.status;
  // On a narrow screen the result is below the editor. A student who types again stays there.
  const scrolledFor = useRef<string | undefined>(undefined);
  useEffect(() => {
    if (status && status !== scrolledFor.current && !isOutdated) {
      box.current?.scrollTo(0, 0);
      // While the grader works, Stop stays in view.
      if (status === 'working')
        box.current?.firstElementChild?.scrollIntoView({ block: 'nearest' });
      else box.current?.scrollIntoView({ block: 'start' });
    }
    scrolledFor.current = status;
  }, [status, isOutdated]);
  const [hidden, setHidden] = useState<GradingRequest | null>(null);
  const done = grading?.status === 'done' ? grading : null;
  const shown = hidden === request ? null : done?.short;
  const choose = (figure: keyof typeof FIGURES): void => {
    setHidden(figure === 'own' ? request : null);
    onSelect(null);
  };
  const choice = done?.short && (
    <Segments
      name="Figure"
      words={FIGURES}
      value={shown ? 'counterexample' : 'own'}
      onChange={choose}
    />
  );
  return (
    <section ref={box} className={styles['outcome']} aria-label="Run" tabIndex={0}>
      <GradeResult grading={grading} isOutdated={isOutdated} />
      <div className={styles['bar']}>
        {choice || <h2>{FIGURES.own}</h2>}
        {!shown && <RunControls {...props} />}
      </div>
      {shown ? (
        <Counterexample {...props} short={shown} caption={done?.failure?.shorter ?? ''} />
      ) : (
        <OrdinaryRun {...props} />
      )}
    </section>
  );
}

function RunControls({ own: { run }, onSeed }: OutcomeProps) {
  if (!run) return null;
  return (
    <>
      <span>{`Seed ${run.spec.seed}`}</span>
      <Button onClick={() => onSeed(seedAfter(run.spec.seed))}>
        <RenewIcon /> New seed
      </Button>
    </>
  );
}

const OUTDATED = 'Your file has an error. The diagram shows the last version that ran.';

function OrdinaryRun({ own: { run, error }, grading, onSelect }: OutcomeProps) {
  if (!run) {
    return <p>{error ? 'There is no run yet. The error is listed below the code.' : 'Running…'}</p>;
  }
  const [worst] = run.verdicts;
  const isViolated = worst?.tone === 'violated';
  const advice = grading ? '' : ' One run can miss a bug, so press Grade.';
  const verdict = isViolated ? worst.sentence : `In this run, ${getChipText(run)}.${advice}`;
  return (
    <>
      <p className={styles['verdict']} data-violated={isViolated || error !== null || undefined}>
        <SafeText text={error ? OUTDATED : verdict} />
      </p>
      <Figure run={run} roles={null} onSelect={onSelect} />
      <small>
        For the inspector, faults and searches,{' '}
        <a href={writeRunLink(run, {})} target="_blank" rel="noopener">
          open a copy in the playground
        </a>
        . Edits there do not change your answer.
      </small>
    </>
  );
}

interface CounterexampleProps extends OutcomeProps {
  readonly short: CounterexampleRun;
  readonly caption: string;
}

/** It has no link and no test, because the student's file alone would give another run. */
function Counterexample({ short, caption, roles, onSelect }: CounterexampleProps) {
  const run = useCounterexample(short.run, short.claim);
  return (
    <>
      <Figure run={run} roles={roles} onSelect={onSelect} />
      <StepList short={short} />
      <small>
        Squares mark the steps that show the violation. {caption}{' '}
        {short.timing?.isPossible === false && short.timing.sentence} This run combines your code
        with the grader’s copy of the other roles.
      </small>
    </>
  );
}

interface FigureProps extends Pick<OutcomeProps, 'onSelect'> {
  readonly run: OpenRun;
  /** The roles whose lines are in the student's file. Null is all. */
  readonly roles: readonly string[] | null;
}

function Figure({ run, roles, onSelect }: FigureProps) {
  const [position, setPosition] = useState<{ run: OpenRun; step: number | undefined }>();
  useEffect(() => () => onSelect(null), [run, onSelect]);
  const select = (event: number | null): void => {
    const source = unpackCode(run.spec.code ?? '');
    const isOwn = event !== null && (!roles || isStudentsEvent(run.trace, event, roles));
    if (!isOwn || !source.ok) return onSelect(null);
    onSelect({ event, line: run.lines?.[event] ?? 0, source: source.value });
  };
  return (
    <SteppedFigure
      key={run.fingerprint}
      run={run}
      step={position?.run === run ? position.step : undefined}
      onStep={(step) => setPosition({ run, step })}
      onSelect={select}
    />
  );
}
