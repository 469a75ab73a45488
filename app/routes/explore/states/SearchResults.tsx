/** Progress and results of a state-space search. */
import { count } from '../../../../sim-core/base/text/format.ts';
import {
  describeContinuation,
  MISSED_BY_SEARCH,
  type ModelSummary,
  type SearchReport,
} from '../../../../sim-core/reports/search.ts';
import { Button } from '../../../ui/controls/Button.tsx';
import controls from '../../../ui/style/controls.module.css';
import type { CounterexampleRun } from '../../../worker/job-messages.ts';
import { Progress } from '../Finding.tsx';
import { ShortRunView } from '../counterexample/ShortRunView.tsx';
import type { StepControl } from '../counterexample/SteppedFigure.tsx';
import {
  useSearch,
  useStopPoint,
  type SearchRequest,
  type SearchUpdate,
} from '../counterexample/use-search.ts';
import { getSearchResults, describeEnd, describeLimits } from './results.ts';
import { markObservations, describeProgress, type ClaimResult } from './results.ts';
import { findSelectedResult, ResultView, formatStatus, type CheckSubject } from './ResultView.tsx';
import { Shape } from './Shape.tsx';
import styles from './states.module.css';
import { describeModelBudgets } from '../../../../sim-core/lesson/words/describe-budgets.ts';

export interface SearchResultsProps {
  readonly search: SearchRequest<'explore'>;
  readonly configuration: ModelSummary;
  readonly subject: CheckSubject;
  /** The claim whose counterexample the user has asked for. */
  readonly chosen: string | null;
  readonly control: StepControl;
  readonly onChoose: (claim: string) => void;
  readonly onStop: () => void;
  /** Called with the number of expanded states, once the search has stopped. */
  readonly onStopped: (expanded: number) => void;
  readonly onSeeds: () => void;
  /** Null for a lesson, which has no guided search. */
  readonly onGuided: (() => void) | null;
}

export function SearchResults(props: SearchResultsProps) {
  const { search, configuration, subject, chosen, onChoose, onStop, onStopped } = props;
  const state = useSearch<'explore'>(search);
  const { found, is, trouble, stop } = state;
  useStopPoint(state, () => {
    const until = found.expanded ?? 0;
    return { search: { ...search, until }, write: () => onStopped(until) };
  });
  const { report, milliseconds = 0, counterexamples = [] } = found;
  const answers = markObservations(
    report ? getSearchResults(report) : [],
    subject.observations,
    subject.possibilities,
  );
  const first = findSelectedResult(subject, answers);
  const claim = chosen ?? (first && 'how' in first ? first.claim : null);
  const shown = counterexamples.find((one) => one.claim === claim);
  const isRunning = is === 'running';
  return (
    <>
      {isRunning && (
        <Progress
          label={report ? describeProgress(report, milliseconds) : 'Starting the search.'}
          fraction={getFraction(search, found)}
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
            <Button
              look="link"
              aria-pressed={answer.claim === claim}
              onClick={() => onChoose(answer.claim)}
            >
              {nameRun(answer, report)}
            </Button>
          )}
        />
      )}
      {report && !isRunning && <End {...props} report={report} />}
      {report && shown && <Violation {...props} short={shown} report={report} />}
    </>
  );
}

function nameRun({ claim, is }: ClaimResult, { findings }: SearchReport): string {
  if (is === 'possible') return 'Minimal example';
  const isMinimal = !findings.some((one) => one.claim === claim && 'continuation' in one);
  return isMinimal ? 'Minimal counterexample' : 'Counterexample';
}

/** A search that repeats a stopped one knows its end. Any other has at most an estimate. */
function getFraction(
  { until }: SearchRequest<'explore'>,
  { report, expanded = 0 }: SearchUpdate<'explore'>,
): number | null {
  if (until !== undefined) return expanded / until;
  return report?.expected ? Math.min(1, report.states / report.expected) : null;
}

const PLUS_SCRIPT = ', plus the scripted faults';

interface EndProps extends Pick<SearchResultsProps, 'onSeeds' | 'onGuided'> {
  readonly report: SearchReport;
}

/** Explains why the search ended, and offers the searches that go deeper or include time. */
function End({ report, onSeeds, onGuided }: EndProps) {
  const { reach, findings } = report;
  const isCut = reach !== 'all' && reach !== 'violation';
  const words = describeEnd(report, onGuided !== null);
  const canGoDeeper = onGuided && (isCut || (reach === 'all' && report.isCutOff));
  if (!isCut && !canGoDeeper && findings.every(({ outcome }) => outcome !== 'not judged')) {
    return words === '' ? null : <p className={styles['end']}>{words}</p>;
  }
  return (
    <p className={styles['end']}>
      {`${words} `}
      {canGoDeeper && (
        <>
          {'A guided search looks for bugs in longer runs. '}
          <Button look="link" onClick={onGuided}>
            Search harder
          </Button>
          <br />
        </>
      )}
      {`Sampling ${isCut ? 'goes deeper' : 'checks every claim'} but proves less. `}
      <Button look="link" onClick={onSeeds}>
        Sample seeds
      </Button>
    </p>
  );
}

interface ViolationProps extends Pick<SearchResultsProps, 'configuration' | 'control'> {
  readonly short: CounterexampleRun;
  readonly report: SearchReport;
}

/**
 * Shows a counterexample and the conditions under which it is minimal. The full lesson may have a
 * shorter one, because the lesson has other nodes and its runs need not terminate.
 */
function Violation({ short, report, configuration, control }: ViolationProps) {
  const finding = report.findings.find(({ claim }) => claim === short.claim);
  if (finding?.outcome === 'violated' && finding.missedBySearch) {
    return <ShortRunView short={short} caption={MISSED_BY_SEARCH} control={control} />;
  }
  if (finding?.outcome === 'violated' && finding.continuation) {
    const caption = `${describeContinuation(finding.continuation)} A shorter run may exist.`;
    return <ShortRunView short={short} caption={caption} control={control} />;
  }
  const isExample = configuration.parameters && configuration.observations.includes(short.claim);
  const noun = isExample ? 'example' : 'counterexample';
  const of = configuration.isMinimalModel ? ' in the minimal model' : '';
  const ends = finding?.outcome === 'violated' && finding.atRest ? ' among terminating runs' : '';
  const within = (finding?.outcome === 'violated' && finding.foundWithin) || report.budgets;
  const budgets =
    describeModelBudgets(within, configuration.disabled) +
    (configuration.hasScript ? PLUS_SCRIPT : '');
  const caption = (
    <>
      <strong>{`Minimal ${noun}${of}${ends}: ${count(short.steps.length, 'step')}.`}</strong>
      {` No shorter run exists within these budgets: ${budgets}.`}
    </>
  );
  return <ShortRunView short={short} caption={caption} control={control} />;
}
