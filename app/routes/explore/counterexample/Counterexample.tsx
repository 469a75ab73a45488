/**
 * Minimal counterexample section. Shrinks a failing run and reports whether the result is minimal.
 */
import { useEffect, useRef, useState } from 'react';
import { formatNumber } from '../../../../sim-core/base/text/format.ts';
import { formatTime } from '../../../../sim-core/base/time.ts';
import controls from '../../../ui/style/controls.module.css';
import { MAX_STATES } from '../../../../sim-core/jobs/schemas.ts';
import { isLiveSpec } from '../../../../sim-core/lesson/live.ts';
import type { MinimizeReport as Report } from '../../../../sim-core/reports/search.ts';
import type { RunSpec } from '../../../../sim-core/spec/spec.ts';
import { Button } from '../../../ui/controls/Button.tsx';
import { DEFAULT_SEARCH_BYTES } from '../../../worker/job-messages.ts';
import type { ExploreTarget } from '../target.ts';
import { Finding, Progress } from '../Finding.tsx';
import { oneOf, STEP_FIELD, useLinkFields } from '../link/fields.ts';
import { LinkErrors } from '../link/LinkErrors.tsx';
import { enqueueTask } from '../task-queue.ts';
import { NoFailure } from './NoFailure.tsx';
import styles from './counterexample.module.css';
import {
  describeHighlights,
  describeLengths,
  getProgress,
  describeMinimality,
} from './counterexample-text.ts';
import { ShortRunView } from './ShortRunView.tsx';
import { Strips } from './Strips.tsx';
import { useSearch, type SearchRequest } from './use-search.ts';

const NAME = 'The shortest run';
const FIELDS = { search: oneOf('further'), step: STEP_FIELD };

export function Shortest({ run, verdict }: ExploreTarget) {
  if (verdict.isObservation && verdict.kind === 'eventually') {
    return (
      <Finding name={NAME} title="This claim is an observation, so it has no counterexample">
        <p>A run is correct whether or not it happens.</p>
      </Finding>
    );
  }
  if (verdict.outcome === 'violated') return <Counterexample run={run} verdict={verdict} />;
  const title =
    verdict.isLiteral && verdict.isObservation
      ? 'It does not happen in this run, so there is no example to shrink'
      : 'This run does not violate the claim, so there is no counterexample to shrink';
  return (
    <Finding name={NAME} title={title}>
      {isLiveSpec(run.spec) ? (
        <p>
          {verdict.code === 'pending'
            ? 'Finish the live run to decide this claim.'
            : 'Other actions may violate it.'}
        </p>
      ) : (
        <NoFailure run={run} verdict={verdict} />
      )}
    </Finding>
  );
}

function Counterexample({ run, verdict }: ExploreTarget) {
  const { claim } = verdict;
  const link = useLinkFields('shortest', FIELDS);
  const [search, setSearch] = useState(() => toRequest(run.spec, claim, 'search' in link.values));
  const restart = (isThorough: boolean): void => {
    setSearch(toRequest(run.spec, claim, isThorough));
    link.update({ search: isThorough ? 'further' : null, step: null });
  };
  const { found, is, trouble, stop } = useSearch<'shrink'>(search);
  const report = found.report ?? undefined;
  const short = found.counterexamples?.[0];
  const isRunning = is === 'running';
  // Block the task queue until this section has a run to show.
  const blocksQueue = isRunning && short === undefined;
  useEffect(() => (blocksQueue ? enqueueTask(() => () => undefined) : undefined), [blocksQueue]);
  const controlsBox = useRef<HTMLDivElement>(null);
  const keepingFocus = (act: () => void) => () => {
    act();
    controlsBox.current?.focus({ preventScroll: true });
  };
  const title = describeLengths(
    nameRun(verdict),
    run.trace.length,
    report && short ? { report, steps: short.steps.length, seed: run.spec.seed } : null,
  );
  const hasMore = is === 'stopped' || (report?.isGivenUp === true && search.states === undefined);
  return (
    <Finding name={NAME} title={title}>
      <LinkErrors errors={link.errors} />
      {trouble !== null && <p>{trouble}</p>}
      {report && short && (
        <ShortRunView
          short={short}
          control={{ step: link.values.step, onStep: (step) => link.update({ step }) }}
          caption={<Minimality verdict={verdict} report={report} isRunning={isRunning} />}
        >
          <OriginalRun run={run} verdict={verdict} report={report} />
        </ShortRunView>
      )}
      <div ref={controlsBox} className={styles['further']} tabIndex={-1}>
        {isRunning && <Progress {...getProgress(report)} onStop={keepingFocus(stop)} />}
        {hasMore && (
          <Button onClick={keepingFocus(() => restart(is !== 'stopped'))}>
            {is === 'stopped' ? 'Start over' : 'Search further for a shorter run'}
          </Button>
        )}
      </div>
      <p role="status" className={controls['hidden']}>
        {report && short && !isRunning ? title : ''}
      </p>
    </Finding>
  );
}

/**
 * Only the run's own seed is shrunk, because another seed may violate the claim in another race.
 * @param isThorough true if only the memory limit should end the search for a shorter run
 */
function toRequest(spec: RunSpec, claim: string, isThorough: boolean): SearchRequest<'shrink'> {
  const limits = { mostBytes: DEFAULT_SEARCH_BYTES, ...(isThorough && { states: MAX_STATES }) };
  return { job: 'shrink', from: 'run', spec, claim, seeds: 1, ...limits };
}

/** Returns a name for the run. A run that only shows an observation is not called failing. */
function nameRun({ isObservation }: ExploreTarget['verdict']): string {
  return isObservation ? 'This run' : 'The failing run';
}

interface MinimalityProps extends Pick<ExploreTarget, 'verdict'> {
  readonly report: Report;
  readonly isRunning: boolean;
}

function Minimality({ verdict, report, isRunning }: MinimalityProps) {
  const noun = verdict.isObservation ? 'example' : 'counterexample';
  return (
    <>
      <strong>{report.isProven ? `Minimal ${noun}.` : `Shortest ${noun} found.`}</strong>{' '}
      {describeMinimality(report, isRunning)}
    </>
  );
}

function OriginalRun({ run, verdict, report }: ExploreTarget & { readonly report: Report }) {
  const marked = report.keptEvents.length > 0 ? report.keptEvents : verdict.witness;
  const { trace } = run;
  const label =
    `${nameRun(verdict)}: ${formatNumber(trace.length)} ` + 'events, as ticks on their lanes.';
  return (
    <figure>
      <Strips trace={trace} marked={marked} label={label} />
      <figcaption>
        <strong>{`${nameRun(verdict)},`}</strong>
        {` ${formatTime(trace.ends)}. ${describeHighlights(report)}`}
      </figcaption>
    </figure>
  );
}
