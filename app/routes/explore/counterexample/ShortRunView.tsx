/** Counterexample view: its diagram, steps, verdict and actions. */
import { useRef, useState, type ReactNode } from 'react';
import { assert } from '../../../../sim-core/base/assert.ts';
import { writeRunLink } from '../../../../sim-core/spec/link.ts';
import { NoticedIcon, ViolatedIcon } from '../../../ui/controls/icons.tsx';
import controls from '../../../ui/style/controls.module.css';
import { splitVerdict, describeVerdict } from '../../../model/text/claim-text.ts';
import type { DisplayVerdict } from '../../../model/text/tone.ts';
import type { CounterexampleRun } from '../../../worker/job-messages.ts';
import { SaveAsTest } from './SaveAsTest.tsx';
import styles from './counterexample.module.css';
import { SteppedFigure, useCounterexample, type StepControl } from './SteppedFigure.tsx';
import { getStorySteps, type Step } from '../../../model/figure/steps.ts';
import { useFirstScreen } from './use-first-screen.ts';

export interface ShortRunViewProps {
  readonly short: CounterexampleRun;
  /** States whether the run is known to be minimal. */
  readonly caption: ReactNode;
  /** Keeps the step in the link. By default the view keeps it. */
  readonly control?: StepControl;
  /** An optional figure shown last. */
  readonly children?: ReactNode;
}

export function ShortRunView({ short, caption, control, children }: ShortRunViewProps) {
  const { claim, steps, timing, test } = short;
  const run = useCounterexample(short.run, claim);
  const [verdict] = run.verdicts;
  assert(verdict !== undefined, 'a short run must have a verdict for its claim');
  const [step, onStep] = useState<number>();
  const figure = useRef<HTMLElement>(null);
  useFirstScreen(figure);
  const witnessSteps = findWitnessSteps(short, verdict.witness);
  return (
    <div className={styles['run']}>
      <figure ref={figure}>
        <SteppedFigure run={run} {...(control ?? { step, onStep })} />
        <figcaption>
          {caption}
          {timing && (
            <p>
              {timing.sentence} {timing.link && <a href={timing.link}>Open the timed run</a>}
            </p>
          )}
        </figcaption>
      </figure>
      <div className={styles['told']}>
        <Sentences steps={steps} witness={witnessSteps} story={getStorySteps(run)} />
        <Verdict verdict={verdict} hasWitness={witnessSteps.size > 0} />
        <p className={styles['ways']}>
          <a className={controls['primary']} href={writeRunLink(run, { claim, axis: 'story' })}>
            Open as a run
          </a>
          <SaveAsTest run={run} text={test} />
        </p>
      </div>
      {children}
    </div>
  );
}

/** The steps alone, for a counterexample that no link can reproduce. */
export function StepList({ short }: Pick<ShortRunViewProps, 'short'>) {
  const witness = short.run.verdicts.find(({ claim }) => claim === short.claim)?.witness ?? [];
  return (
    <div className={styles['told']}>
      <Sentences steps={short.steps} witness={findWitnessSteps(short, witness)} />
    </div>
  );
}

/** Returns the zero-based indices of the steps that contain a witness event. */
function findWitnessSteps({ steps, until }: CounterexampleRun, witness: readonly number[]) {
  const found = witness
    .filter((event) => event < until)
    .map((event) => steps.findLastIndex((step) => step.event <= event));
  return new Set(found.filter((step) => step >= 0));
}

/** Longer lists are collapsed, so that they do not push the rest of the page out of view. */
const MAX_EXPANDED = 60;

interface SentencesProps extends Pick<CounterexampleRun, 'steps'> {
  readonly witness: ReadonlySet<number>;
  /** The same steps as the figure numbers them. */
  readonly story?: readonly Step[];
}

function Sentences({ steps, witness, story }: SentencesProps) {
  const list = (
    <ol aria-label="Steps">
      {steps.map(({ sentence }, step) => (
        <li
          key={step}
          data-witness={witness.has(step) || undefined}
          data-minor={story?.[step]?.isMinor}
        >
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
        {hasWitness && <small> In the list, squares mark the steps of the witness.</small>}
      </span>
    </p>
  );
}
