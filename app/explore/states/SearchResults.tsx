/** Progress and results of a state-space search. */
import { useState } from 'react';
import { count } from '../../../sim-core/base/format.ts';
import { MISSED_BY_SEARCH, type SearchReport } from '../../../sim-core/explore/states/report.ts';
import { describeModelBudgets } from '../../../sim-core/lesson/budgets.ts';
import controls from '../../style/controls.module.css';
import type {
  ModelSummary,
  SearchRequest,
  CounterexampleRun,
} from '../../worker/search-messages.ts';
import { Progress } from '../Finding.tsx';
import { ShortRunView } from '../counterexample/ShortRunView.tsx';
import { useSearch } from '../counterexample/use-search.ts';
import { getSearchResults, describeEnd, describeLimits } from './results.ts';
import { markObservations, describeProgress } from './results.ts';
import { findSelectedResult, ResultView, formatStatus, type CheckSubject } from './ResultView.tsx';
import { Shape } from './Shape.tsx';
import styles from './states.module.css';

export interface SearchResultsProps {
  readonly search: SearchRequest<'states'>;
  readonly configuration: ModelSummary;
  readonly subject: CheckSubject;
  readonly onStop: () => void;
  readonly onSeeds: () => void;
}

export function SearchResults({
  search,
  configuration,
  subject,
  onStop,
  onSeeds,
}: SearchResultsProps) {
  const { found, is, trouble, stop } = useSearch<'states'>(search);
  const { report, milliseconds = 0, violations = [] } = found;
  const [chosen, choose] = useState<string | null>(null);
  const answers = markObservations(
    report ? getSearchResults(report) : [],
    subject.observations,
    subject.possibilities,
  );
  const first = findSelectedResult(subject, answers);
  const claim = chosen ?? (first && 'how' in first ? first.claim : null);
  const shown = violations.find((one) => one.claim === claim);
  const isRunning = is === 'running';
  return (
    <>
      {isRunning && (
        <Progress
          label={report ? describeProgress(report, milliseconds) : 'Starting the search.'}
          fraction={report?.expected ? Math.min(1, report.states / report.expected) : null}
          onStop={() => {
            stop();
            onStop();
          }}
        />
      )}
      <p role="status" className={controls['hidden']}>
        {isRunning ? '' : formatStatus(subject, answers)}
      </p>
      {trouble !== null && <p role="alert">{trouble}</p>}
      {report && (
        <ResultView
          subject={subject}
          answers={answers}
          isRunning={isRunning}
          shape={<Shape report={report} answer={first} isGrowing={isRunning} />}
          caption={describeLimits(report, configuration)}
          renderLink={(answer) => (
            <button
              type="button"
              className={controls['link']}
              aria-pressed={answer.claim === claim}
              onClick={() => choose(answer.claim)}
            >
              {answer.is === 'possible' ? 'Minimal example' : 'Minimal counterexample'}
            </button>
          )}
        />
      )}
      {report && !isRunning && <End report={report} onSeeds={onSeeds} />}
      {report && shown && <Violation short={shown} report={report} configuration={configuration} />}
    </>
  );
}

const PLUS_SCRIPT = ', plus the scripted faults';

/** Explains why the search ended, and offers sampling, which goes deeper and includes time. */
function End({ report, onSeeds }: { readonly report: SearchReport; readonly onSeeds: () => void }) {
  const { reach, findings } = report;
  const isCut = reach !== 'all' && reach !== 'violation';
  const words = describeEnd(report);
  if (!isCut && findings.every(({ outcome }) => outcome !== 'not judged')) {
    return words === '' ? null : <p className={styles['end']}>{words}</p>;
  }
  return (
    <p className={styles['end']}>
      {`${words} Sampling ${isCut ? 'goes deeper' : 'checks every claim'} but proves less. `}
      <button type="button" className={controls['link']} onClick={onSeeds}>
        Sample seeds
      </button>
    </p>
  );
}

interface ViolationProps extends Pick<SearchResultsProps, 'configuration'> {
  readonly short: CounterexampleRun;
  readonly report: SearchReport;
}

/**
 * Shows a counterexample and the conditions under which it is minimal. The full lesson may have a
 * shorter one, because the lesson has other nodes and its runs need not terminate.
 */
function Violation({ short, report, configuration }: ViolationProps) {
  const finding = report.findings.find(({ claim }) => claim === short.claim);
  if (finding?.outcome === 'violated' && finding.missedBySearch) {
    return <ShortRunView short={short} caption={MISSED_BY_SEARCH} />;
  }
  const isExample = configuration.parameters && configuration.observations.includes(short.claim);
  const noun = isExample ? 'example' : 'counterexample';
  const of = configuration.isMinimalModel ? ' in the minimal model' : '';
  const ends = finding?.outcome === 'violated' && finding.atRest ? ' among terminating runs' : '';
  const budgets =
    describeModelBudgets(report.budgets, configuration.disabled) +
    (configuration.hasScript ? PLUS_SCRIPT : '');
  const caption = (
    <>
      <strong>{`Minimal ${noun}${of}${ends}: ${count(short.steps.length, 'step')}.`}</strong>
      {` No shorter run exists within these budgets: ${budgets}.`}
    </>
  );
  return <ShortRunView short={short} caption={caption} />;
}
