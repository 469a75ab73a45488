/** Progress and results of *Search harder* for a user's protocol: the guided search. */
import { useMemo, useState } from 'react';
import { capitalise, count, formatNumber } from '../../../../sim-core/base/text/format.ts';
import type { GuidedReport } from '../../../../sim-core/reports/guided.ts';
import { describeExtent } from '../../../../sim-core/reports/guided-text.ts';
import { formatClaimName } from '../../../model/text/claim-text.ts';
import { countWorkers } from '../../../session/worker-pool.ts';
import { Button } from '../../../ui/controls/Button.tsx';
import controls from '../../../ui/style/controls.module.css';
import type { CounterexampleRun } from '../../../worker/job-messages.ts';
import { ShortRunView } from '../counterexample/ShortRunView.tsx';
import type { StepControl } from '../counterexample/SteppedFigure.tsx';
import { useSearch, useStopPoint, type SearchRequest } from '../counterexample/use-search.ts';
import { Progress } from '../Finding.tsx';
import { MAX_PAGE_EFFORT } from './check-link.ts';
import type { CheckSubject } from './ResultView.tsx';
import styles from './states.module.css';
import { ClaimList, type ClaimRow } from './SwarmResults.tsx';
import { describeBudgets } from '../../../../sim-core/lesson/words/describe-budgets.ts';

export interface GuidedResultsProps {
  /** Later changes are ignored. */
  readonly request: SearchRequest<'guided'>;
  /** The number of searches after which the user stopped, if the link has one. */
  readonly until: number | undefined;
  readonly subject: CheckSubject;
  /** The claim whose counterexample the user has asked for. */
  readonly chosen: string | null;
  readonly control: StepControl;
  readonly onChoose: (claim: string) => void;
  readonly onStop: () => void;
  readonly onStopped: (searches: number) => void;
  readonly onEffort: (effort: number) => void;
}

export function GuidedResults(props: GuidedResultsProps) {
  const { until, subject, chosen, onStop, onStopped } = props;
  const [full] = useState(props.request);
  const request = useMemo(() => ({ ...full, ...(until && { until }) }), [full, until]);
  // A single worker would report nothing until its last search has ended.
  const workers = Math.max(2, countWorkers());
  const state = useSearch<'guided'>(request, workers);
  const { claims = [], planned = 1, share = 0, counterexamples = [] } = state.found;
  const searches = state.found.report?.extent.searches ?? 0;
  const report = searches > 0 ? state.found.report : undefined;
  useStopPoint(state, () => ({
    search: { ...full, until: searches },
    write: () => onStopped(searches),
  }));
  const isRunning = state.is === 'running';
  const fraction = Math.min(1, Math.max(searches, share * Math.min(workers, planned)) / planned);
  const rows = report ? listRows(claims, counterexamples, subject) : [];
  const violated = rows.filter(({ is }) => is === 'violated').map(({ claim }) => claim);
  const claim = chosen ?? violated.find((one) => one === subject.claim) ?? violated[0];
  const shown = counterexamples.find((one) => one.claim === claim);
  const renderLink = (row: ClaimRow) =>
    counterexamples.some((one) => one.claim === row.claim) && (
      <Button
        look="link"
        aria-pressed={row.claim === claim}
        onClick={() => props.onChoose(row.claim)}
      >
        {row.is === 'violated' ? 'Counterexample' : 'Example'}
      </Button>
    );
  return (
    <>
      {isRunning && (
        <Progress
          label={describeProgress(fraction, report, planned)}
          fraction={fraction}
          onStop={() => {
            state.stop();
            onStop();
          }}
        />
      )}
      <p role="status" className={controls['hidden']}>
        {isRunning ? '' : rows.map(({ name, summary }) => `${name}: ${summary}.`).join(' ')}
      </p>
      {state.trouble !== null && <p role="alert">{state.trouble}</p>}
      {report && (
        <div className={styles['answers']}>
          <Summary report={report} isFound={violated.length > 0} isRunning={isRunning} />
          <ClaimList rows={rows} renderLink={renderLink} />
        </div>
      )}
      {report && !isRunning && violated.length === 0 && <MoreEffort {...props} />}
      {shown && <ShortRunView short={shown} control={props.control} caption={SHORTENED} />}
    </>
  );
}

const SHORTENED = 'The guided search found this run and shortened it. A shorter one may exist.';

function describeProgress(fraction: number, report: GuidedReport | undefined, planned: number) {
  if (!report) return `The guided search is ${Math.floor(100 * fraction)}% done.`;
  const { extent } = report;
  return `${extent.searches} of ${planned} searches, ${formatNumber(extent.steps)} steps.`;
}

function listRows(
  searched: readonly string[],
  found: readonly CounterexampleRun[],
  { claims, guide, observations }: CheckSubject,
): ClaimRow[] {
  const kinds = new Map(claims.map(({ name, kind }) => [name, kind]));
  return [...kinds].map(([claim, kind]): ClaimRow => {
    const happened = guide?.happened?.[claim];
    const words = guide?.claims?.[claim];
    const row = { claim, name: formatClaimName({ claim, kind, happened, words }) };
    const isObservation = observations.includes(claim);
    const run = found.find((one) => one.claim === claim);
    if (run) {
      const how = `in ${count(run.steps.length, 'step')}`;
      const verb = kind === 'never' ? 'happens' : isObservation ? 'false' : 'violated';
      return { ...row, is: isObservation ? 'observation' : 'violated', summary: `${verb} ${how}` };
    }
    if (!searched.includes(claim))
      return { ...row, is: 'not judged', summary: 'not checked; only seeds can check it' };
    const summary = kind === 'never' ? 'not found' : 'no violation found';
    return { ...row, is: 'not found', summary };
  });
}

interface SummaryProps {
  readonly report: GuidedReport;
  readonly isFound: boolean;
  readonly isRunning: boolean;
}

function Summary({ report: { extent }, isFound, isRunning }: SummaryProps) {
  const absent = `No violation found${isRunning ? ', so far' : ''}`;
  const noProof = isFound ? '' : ' It tries only some runs, so a violation may still be possible.';
  return (
    <figure>
      <h3 data-is={isFound ? 'violated' : undefined}>
        {isFound ? 'Found by the guided search' : absent}
      </h3>
      <figcaption>
        <span>{`The guided search took ${describeExtent(extent)}.${noProof}`}</span>
        <strong>Budgets</strong>
        <span>{`${capitalise(describeBudgets(extent.budgets))}. ${OWN_BUDGETS}`}</span>
      </figcaption>
    </figure>
  );
}

const OWN_BUDGETS =
  'These are the protocol’s budgets, and not the fields above. A timer that sim.explore does not ' +
  'limit may fire more often than in the model checker.';

const EFFORT_FACTOR = 4;

function MoreEffort({ request: { effort }, until, onEffort }: GuidedResultsProps) {
  const isStopped = until !== undefined;
  if (!isStopped && effort * EFFORT_FACTOR > MAX_PAGE_EFFORT) return null;
  return (
    <p className={styles['end']}>
      {isStopped ? 'The search was stopped. ' : 'A longer search can find rarer bugs. '}
      <Button look="link" onClick={() => onEffort(isStopped ? effort : effort * EFFORT_FACTOR)}>
        {isStopped ? 'Start it again' : `Search ${EFFORT_FACTOR} times as long`}
      </Button>
    </p>
  );
}
