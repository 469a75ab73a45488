/** Outcome rate. Executes 100 runs live and compares the result with the user's guess. */
import { useMemo, useRef, useState } from 'react';
import type { NumberParameter } from '../../../sim-core/lesson/lesson.ts';
import type { RateQuestion } from '../../../sim-core/lesson/question.ts';
import type { SeedOutcome } from '../../../sim-core/reports/sample.ts';
import type { Settings } from '../../../sim-core/spec/spec.ts';
import { Prose } from '../../panels/story/Prose.tsx';
import { CoverageIcon } from '../../panels/verdicts/CoverageIcon.tsx';
import { useSize } from '../../ui/page/use-size.ts';
import type { QuestionState } from '../../model/run/question-state.ts';
import { Button } from '../../ui/controls/Button.tsx';
import controls from '../../ui/style/controls.module.css';
import { countOutcomes } from './count.ts';
import { layOutDots } from './dot-layout.ts';
import { Dots } from './Dots.tsx';
import styles from './often.module.css';
import { ParameterSweep } from './ParameterSweep.tsx';
import { ParameterControls } from './ParameterControls.tsx';
import { RateGuess } from './RateGuess.tsx';
import { useOutcomes } from './use-outcomes.ts';

export interface OutcomeRateProps {
  readonly asking: QuestionState;
  /** False in a presentation, where the audience guesses aloud. */
  readonly asksGuess: boolean;
  readonly onClose: () => void;
}

export function OutcomeRate({ asking, asksGuess, onClose }: OutcomeRateProps) {
  const [guessed, setGuessed] = useState<Guessed | null>(asksGuess ? null : { guess: null });
  if (guessed) return <CountedRuns asking={asking} guess={guessed.guess} onClose={onClose} />;
  const ask = asking.question.often?.ask ?? '';
  return <RateGuess ask={ask} onRun={(guess) => setGuessed({ guess })} onClose={onClose} />;
}

interface Guessed {
  /** The user's guess out of 100 runs, or null if there is none. */
  readonly guess: number | null;
}

function CountedRuns({ asking, guess, onClose }: Omit<OutcomeRateProps, 'asksGuess'> & Guessed) {
  const { whole, question } = asking;
  const [seeds, setSeeds] = useState(100);
  const [parameters, setParameters] = useState(whole.spec.parameters);
  const [over, setOver] = useState<NumberParameter | null>(null);
  const spec = useMemo(() => ({ ...whole.spec, parameters }), [whole, parameters]);
  const jobs = useMemo(() => [{ spec, seeds }], [spec, seeds]);
  const { often } = question;
  if (!often) return null;
  return (
    <section className={styles['often']} aria-label="How often?">
      {over === null ? (
        <RateResult
          asking={asking}
          often={often}
          guess={guess}
          wanted={jobs}
          isOwnRun={isSame(parameters, whole.spec.parameters)}
        />
      ) : (
        <ParameterSweep
          spec={spec}
          often={often}
          parameter={over}
          onChoose={(value) => {
            setParameters({ ...parameters, [over.name]: value });
            setOver(null);
          }}
        />
      )}
      <ParameterControls
        lesson={whole.lesson}
        parameters={parameters}
        onChange={setParameters}
        swept={over}
        onSweep={setOver}
      />
      <p className={styles['ways']}>
        {over === null && (
          <Button onClick={() => setSeeds(seeds === 100 ? 1000 : 100)}>
            {`Run ${seeds === 100 ? 1000 : 100}`}
          </Button>
        )}
        <Button onClick={onClose}>Back to your run</Button>
      </p>
    </section>
  );
}

interface RateResultProps {
  readonly asking: QuestionState;
  readonly often: RateQuestion;
  readonly guess: number | null;
  readonly wanted: Parameters<typeof useOutcomes>[0];
  /** True if the parameters match the user's own run, which is then one of the dots. */
  readonly isOwnRun: boolean;
}

function RateResult({ asking, often, guess: initialGuess, wanted, isOwnRun }: RateResultProps) {
  // The guess applies only to the parameters of the user's own run.
  const guess = isOwnRun ? initialGuess : null;
  const box = useRef<HTMLDivElement>(null);
  const size = useSize(box);
  const outcomes = useOutcomes(wanted);
  const { done, of, isRunning, trouble, stop } = outcomes;
  const found = outcomes.found[0] ?? NONE;
  const { yes, no } = countOutcomes(found, often);
  const layout = useMemo(
    () => (size ? layOutDots(found, often, size) : null),
    [found, often, size],
  );
  return (
    <>
      <h2>{isRunning ? `${yes} of ${yes + no} so far` : describeResult(yes, yes + no, guess)}</h2>
      <p className={controls['hidden']} role="status">
        {isRunning ? '' : describeResult(yes, yes + no, guess)}
      </p>
      {isRunning ? (
        <p className={styles['running']}>
          <progress value={done} max={of} aria-label="Runs completed" />
          <Button onClick={stop}>Stop</Button>
        </p>
      ) : (
        guess !== null && (
          <GuessScale guess={guess} share={yes + no > 0 ? (100 * yes) / (yes + no) : 0} />
        )
      )}
      {!isRunning && yes === 0 && no > 1 && <SamplingNote seeds={no} />}
      {trouble !== null && <p role="alert">{trouble}</p>}
      <p className={styles['key']}>
        <span data-counts>
          <Prose text={`${yes} ${often.yes}`} />
        </span>
        <span>
          <Prose text={`${no} ${often.no}`} />
        </span>
        <small>Each dot is a run. Click to open it.</small>
      </p>
      <div className={styles['picture']} ref={box}>
        {layout && size && (
          <Dots
            {...layout}
            {...size}
            often={often}
            spec={wanted[0]?.spec ?? asking.whole.spec}
            own={isOwnRun}
          />
        )}
      </div>
      {often.by && layout && layout.ticks.length > 0 && (
        <p className={styles['by']}>
          <Prose text={often.by.title} />
        </p>
      )}
    </>
  );
}

/** Reminds the user that sampling cannot prove absence. */
function SamplingNote({ seeds }: { readonly seeds: number }) {
  return (
    <p className={styles['notInSeeds']}>
      <CoverageIcon on="seeds" />
      {`Never happened (sampled, ${seeds} seeds). Sampling cannot prove that it is impossible.`}
    </p>
  );
}

const NONE: readonly SeedOutcome[] = [];

function isSame(a: Settings, b: Settings): boolean {
  const names = [...Object.keys(a), ...Object.keys(b)];
  return names.every((name) => a[name] === b[name]);
}

function describeResult(yes: number, of: number, guess: number | null): string {
  if (guess === null) return `${yes} of ${of}.`;
  const rate = of > 0 ? Math.round((100 * yes) / of) : 0;
  const prefix = Math.abs(rate - guess) <= 5 ? 'Good guess:' : 'You guessed';
  return `${yes} of ${of}. ${prefix} ${guess}${of === 100 ? '' : ' of 100'}.`;
}

/** Shows the guess and the measured rate on one scale. */
function GuessScale({ guess, share }: { readonly guess: number; readonly share: number }) {
  const from = Math.min(guess, share);
  const until = Math.max(guess, share);
  return (
    <p className={styles['compared']} aria-hidden="true">
      <i style={{ left: `${from}%`, width: `${until - from}%` }} />
      <span data-end={guess > 50 || undefined} style={{ left: `${guess}%` }}>{`you ${guess}`}</span>
      <b data-end={share > 50 || undefined} style={{ left: `${share}%` }}>
        {`actual ${Math.round(share)}`}
      </b>
    </p>
  );
}
