/**
 * Minimal counterexample section. Shrinks a failing run and reports whether the result is minimal.
 */
import { useEffect, useRef, useState } from 'react';
import { grouped } from '../../../sim-core/base/numbers-in-words.ts';
import { timeWords } from '../../../sim-core/base/time.ts';
import type { Shortest as Report } from '../../../sim-core/explore/shortest.ts';
import controls from '../../style/controls.module.css';
import type { SearchAsk } from '../../worker/search-messages.ts';
import type { Explored } from '../explored.ts';
import { Finding, Progress } from '../Finding.tsx';
import { inTurn } from '../in-turn.ts';
import { NoFailure } from './NoFailure.tsx';
import styles from './shortest.module.css';
import { keptWords, lengthsWords, progressOf, shorterWords } from './shortest-words.ts';
import { ShortRunView } from './ShortRunView.tsx';
import { Strips } from './Strips.tsx';
import { useSearch } from './use-search.ts';

const NAME = 'The shortest run';

export function Shortest({ run, verdict }: Explored) {
  if (verdict.isObservation && verdict.kind === 'eventually') {
    return (
      <Finding name={NAME} title="This claim is an observation, so it has no counterexample">
        <p>A run is correct whether or not it happens.</p>
      </Finding>
    );
  }
  if (verdict.outcome === 'violated') return <OfFailure run={run} verdict={verdict} />;
  return (
    <Finding
      name={NAME}
      title="This run does not violate the claim, so there is no counterexample to shrink"
    >
      <NoFailure run={run} claim={verdict.claim} />
    </Finding>
  );
}

function OfFailure({ run, verdict }: Explored) {
  const { claim } = verdict;
  const [search, setSearch] = useState<SearchAsk<'shortest'>>(() => {
    return { for: 'shortest', spec: run.spec, claim, isThorough: false };
  });
  const { found, is, trouble, stop } = useSearch<'shortest'>(search);
  const { report, short } = found;
  const isRunning = is === 'running';
  // Block the task queue until this section has a run to show.
  const isFirst = isRunning && short === undefined;
  useEffect(() => (isFirst ? inTurn(() => () => undefined) : undefined), [isFirst]);
  const said = useRef<HTMLDivElement>(null);
  const andStay = (act: () => void) => () => {
    act();
    said.current?.focus({ preventScroll: true });
  };
  const title = lengthsWords(
    nameRun(verdict),
    run.trace.length,
    short?.steps.length ?? null,
    report?.before.steps,
  );
  const hasMore = is === 'stopped' || (report?.isGivenUp === true && !search.isThorough);
  return (
    <Finding name={NAME} title={title}>
      {trouble !== null && <p>{trouble}</p>}
      {report && short && (
        <ShortRunView
          short={short}
          caption={<Known verdict={verdict} report={report} isRunning={isRunning} />}
        >
          <Whole run={run} verdict={verdict} report={report} />
        </ShortRunView>
      )}
      <div ref={said} className={styles['further']} tabIndex={-1}>
        {isRunning && <Progress {...progressOf(report)} onStop={andStay(stop)} />}
        {hasMore && (
          <button
            type="button"
            className={controls['button']}
            onClick={andStay(() => setSearch({ ...search, isThorough: is !== 'stopped' }))}
          >
            {is === 'stopped' ? 'Start over' : 'Search further for a shorter run'}
          </button>
        )}
      </div>
      <p role="status" className={controls['hidden']}>
        {report && short && !isRunning ? title : ''}
      </p>
    </Finding>
  );
}

/** A run that shows an observation has not failed. */
function nameRun({ isObservation }: Explored['verdict']): string {
  return isObservation ? 'This run' : 'The failing run';
}

interface MinimalityProps extends Pick<Explored, 'verdict'> {
  readonly report: Report;
  readonly isRunning: boolean;
}

function Known({ verdict, report, isRunning }: MinimalityProps) {
  const noun = verdict.isObservation ? 'example' : 'counterexample';
  return (
    <>
      <strong>{report.isProven ? `Minimal ${noun}.` : `Shortest ${noun} found.`}</strong>{' '}
      {shorterWords(report, isRunning)}
    </>
  );
}

function Whole({ run, verdict, report }: Explored & { readonly report: Report }) {
  const marked = report.keptEvents.length > 0 ? report.keptEvents : verdict.witness;
  const { trace, spec } = run;
  const label = `${nameRun(verdict)}: ${grouped(trace.length)} events, as ticks on their lanes.`;
  return (
    <figure className={styles['whole']}>
      <Strips trace={trace} marked={marked} label={label} />
      <figcaption>
        <strong>{`${nameRun(verdict)},`}</strong>
        {` ${timeWords(trace.ends)}. ${keptWords(report, spec.seed)}`}
      </figcaption>
    </figure>
  );
}
