/** Counterexample view: its diagram, steps, verdict and actions. */
import { useMemo, type ReactNode } from 'react';
import { assert } from '../../../../sim-core/base/assert.ts';
import { count } from '../../../../sim-core/base/format.ts';
import { writeRunLink } from '../../../../sim-core/spec/link.ts';
import { NoticedIcon, ViolatedIcon } from '../../../ui/controls/icons.tsx';
import { openRun, type OpenRun } from '../../../model/run/open-run.ts';
import controls from '../../../ui/style/controls.module.css';
import { splitVerdict, describeVerdict } from '../../../model/text/claim-text.ts';
import type { DisplayVerdict } from '../../../model/text/tone.ts';
import type { CounterexampleRun } from '../../../worker/job-messages.ts';
import { SaveAsTest } from './SaveAsTest.tsx';
import styles from './counterexample.module.css';
import { findWitnessSteps } from './step-layout.ts';
import { StepDiagram } from './StepDiagram.tsx';

export interface ShortRunViewProps {
  readonly short: CounterexampleRun;
  /** States whether the run is known to be minimal. */
  readonly caption: ReactNode;
  /** An optional figure shown first. */
  readonly children?: ReactNode;
}

/** With more steps than this, the diagram does not fit beside the list of steps. */
const FEW_STEPS = 14;

export function ShortRunView({ short, caption, children }: ShortRunViewProps) {
  const { claim, steps, until, test } = short;
  const run = useMemo(() => openRun(short.run), [short]);
  const verdict = run.verdicts.find((one) => one.claim === claim);
  assert(verdict !== undefined, 'a short run must have a verdict for its claim');
  const drawn = useMemo(
    () => ({ events: steps.map(({ event }) => event), until, witness: verdict.witness }),
    [steps, until, verdict],
  );
  const witnessSteps = findWitnessSteps(drawn);
  const label = `Diagram of ${count(steps.length, 'step')}, numbered as in the list that follows.`;
  return (
    <div className={styles['run']} data-long={steps.length > FEW_STEPS || undefined}>
      {children}
      <figure className={styles['short']}>
        <StepDiagram run={run} steps={drawn} label={label} />
        <figcaption>{caption}</figcaption>
      </figure>
      <div className={styles['told']}>
        <Sentences steps={steps} witness={witnessSteps} />
        <Verdict verdict={verdict} hasWitness={witnessSteps.size > 0} />
        <p className={styles['ways']}>
          <a className={controls['primary']} href={linkTo(run, claim)}>
            Open as a run
          </a>
          <SaveAsTest run={run} text={test} />
        </p>
      </div>
    </div>
  );
}

/** Longer lists are collapsed, so that they do not push the rest of the page out of view. */
const MAX_EXPANDED = 60;

interface SentencesProps extends Pick<CounterexampleRun, 'steps'> {
  readonly witness: ReadonlySet<number>;
}

function Sentences({ steps, witness }: SentencesProps) {
  const list = (
    <ol aria-label="Steps">
      {steps.map(({ sentence }, step) => (
        <li key={step} data-witness={witness.has(step) || undefined}>
          {`${sentence}.`}
        </li>
      ))}
    </ol>
  );
  if (steps.length <= MAX_EXPANDED) return list;
  return (
    <details>
      <summary>{`List of all ${steps.length} steps`}</summary>
      {list}
    </details>
  );
}

interface VerdictProps {
  readonly verdict: DisplayVerdict;
  readonly hasWitness: boolean;
}

/**
 * Shows the verdict of the replayed steps. Model checking ignores time and the replay does not, so
 * the replay may not violate the claim.
 */
function Verdict({ verdict, hasWitness }: VerdictProps) {
  const [words, rest] =
    verdict.outcome === 'violated'
      ? splitVerdict(describeVerdict(verdict), verdict)
      : [
          'These steps violate the claim only if the clocks that the state machines read are ' +
            'frozen.',
          '',
        ];
  const isWanted = verdict.isLiteral && verdict.isObservation;
  return (
    <p className={styles['verdict']} data-wanted={isWanted || undefined}>
      {isWanted ? <NoticedIcon /> : <ViolatedIcon />}
      <span>
        <strong>{words}</strong>
        {rest}
        {hasWitness && <small> Squares mark the steps that show this (the witness).</small>}
      </span>
    </p>
  );
}

/** Links to the run in logical time, because its physical times are meaningless. */
function linkTo(run: OpenRun, claim: string): string {
  return writeRunLink(run, { claim, axis: 'logical', at: run.trace.length - 1 });
}
