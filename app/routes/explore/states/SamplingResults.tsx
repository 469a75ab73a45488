/** Sampling as an alternative to model checking. It covers the full lesson but proves nothing. */
import { formatNumber } from '../../../../sim-core/base/text/format.ts';
import type { RunSpec } from '../../../../sim-core/spec/spec.ts';
import controls from '../../../ui/style/controls.module.css';
import { labLink } from '../target.ts';
import { Progress } from '../Finding.tsx';
import { getSampleResults, markObservations, countRuns } from './results.ts';
import { findSelectedResult, ResultView, formatStatus, type CheckSubject } from './ResultView.tsx';
import { Threads } from './Shape.tsx';
import { useTallies } from './use-tallies.ts';
import { describeCoverageLimits } from '../../../../sim-core/lesson/words/describe-budgets.ts';

export interface SamplingResultsProps {
  readonly spec: RunSpec;
  readonly subject: CheckSubject;
  readonly seeds: number;
  readonly onStop: () => void;
  /** Called with the number of finished runs. It must lower `seeds` to that number. */
  readonly onStopped: (runs: number) => void;
}

export function SamplingResults({ spec, subject, seeds, onStop, onStopped }: SamplingResultsProps) {
  const { tallies, isRunning, trouble } = useTallies(spec, seeds);
  const answers = markObservations(
    getSampleResults(tallies),
    subject.observations,
    subject.possibilities,
  );
  const first = findSelectedResult(subject, answers);
  const setting = subject.guide?.words?.isLiteral
    ? 'the current parameters and the declared faults'
    : 'the full lesson and its own faults';
  const limits = first?.is === 'never' ? `${describeCoverageLimits(first.coverage)} ` : '';
  return (
    <>
      {isRunning && (
        <Progress
          label={`${formatNumber(countRuns(tallies))} of ${formatNumber(seeds)} runs`}
          fraction={countRuns(tallies) / seeds}
          onStop={() => {
            onStopped(countRuns(tallies));
            onStop();
          }}
        />
      )}
      <p role="status" className={controls['hidden']}>
        {isRunning ? '' : formatStatus(subject, answers)}
      </p>
      {trouble !== null && <p role="alert">{trouble}</p>}
      <ResultView
        subject={subject}
        answers={answers}
        isRunning={isRunning}
        shape={<Threads />}
        caption={`${limits}These runs use ${setting}.`}
        renderLink={({ claim, seed }) =>
          seed !== null && <a href={labLink({ ...spec, seed }, { claim })}>{`Open seed ${seed}`}</a>
        }
      />
    </>
  );
}
