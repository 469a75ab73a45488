/** State coverage of sampling. Shows how many new states each batch of 1,000 runs finds. */
import { useMemo, useRef } from 'react';
import { formatNumber } from '../../../../sim-core/base/text/format.ts';
import type { CoverageReport } from '../../../../sim-core/reports/search.ts';
import { withoutEdits } from '../../../../sim-core/spec/spec.ts';
import { Button } from '../../../ui/controls/Button.tsx';
import controls from '../../../ui/style/controls.module.css';
import type { ExploreTarget } from '../target.ts';
import { Finding, Progress } from '../Finding.tsx';
import { useLinkFields, wholeNumber } from '../link/fields.ts';
import { LinkErrors } from '../link/LinkErrors.tsx';
import { formatPercent } from '../percent.ts';
import { useSearch, useStopPoint, type SearchRequest } from '../counterexample/use-search.ts';
import { describeCoverage, getBatches } from './coverage-text.ts';
import { Curve } from './Curve.tsx';
import styles from './states.module.css';
import { SEEDS } from './use-tallies.ts';

export function Coverage({ run }: ExploreTarget) {
  const { state, link } = useCoverage(run);
  const { search, found, is, trouble, stop } = state;
  const { report } = found;
  const startButton = useRef<HTMLButtonElement>(null);
  const seeds = report?.seeds ?? 0;
  const of = search?.seeds ?? SEEDS;
  return (
    <Finding
      name="Coverage"
      title={
        report && seeds > 0 ? describeCoverage(report) : 'How many states does sampling cover?'
      }
      note={
        `New states found by runs of “${run.variant.title}”. Once the curve flattens, more ` +
        'seeds add little, but unvisited states may remain.'
      }
    >
      <LinkErrors errors={link.errors} />
      <p className={styles['ways']}>
        <Button ref={startButton} onClick={() => link.update({ seeds: SEEDS })}>
          {`Count distinct states in ${formatNumber(SEEDS)} runs`}
        </Button>
      </p>
      {is === 'running' && (
        <Progress
          // The first run waits for a search, which may take as long as thousands of runs.
          label={report ? `${formatNumber(seeds)} of ${formatNumber(of)} runs` : PREPARING}
          fraction={report ? seeds / of : null}
          onStop={() => {
            stop();
            startButton.current?.focus({ preventScroll: true });
          }}
        />
      )}
      <p role="status" className={controls['hidden']}>
        {report && is !== 'running' ? describeCoverage(report) : ''}
      </p>
      {trouble !== null && <p role="alert">{trouble}</p>}
      {report?.known && (
        <p className={styles['small']}>
          These runs use the minimal model, without crashes or message loss. Each counts only while
          it stays within the budgets. The state of the claims’ checkers is not counted, so model
          checking may report different numbers.
        </p>
      )}
      {report?.isFull && <p>Counting stopped because there was no memory for more states.</p>}
      {report && seeds > 0 && <CoverageDetails report={report} />}
    </Finding>
  );
}

const PREPARING = 'Counting all states of the model first …';

const FIELDS = { seeds: wholeNumber(1, SEEDS) };

/** Runs the number of seeds that the link names. */
function useCoverage(run: ExploreTarget['run']) {
  const link = useLinkFields('coverage', FIELDS);
  const { seeds } = link.values;
  const search = useMemo(() => (seeds === undefined ? null : toRequest(run, seeds)), [run, seeds]);
  const state = useSearch<'coverage'>(search);
  useStopPoint(state, () => {
    const done = state.found.report?.seeds ?? 0;
    return { search: toRequest(run, done), write: () => link.update({ seeds: done || null }) };
  });
  return { state, link };
}

function toRequest({ spec }: ExploreTarget['run'], seeds: number): SearchRequest<'coverage'> {
  return { job: 'coverage', spec: withoutEdits(spec), seeds };
}

function CoverageDetails({ report }: { readonly report: CoverageReport }) {
  const thousands = getBatches(report);
  const { known } = report;
  return (
    <div className={styles['coverage']}>
      <Curve thousands={thousands} runs={SEEDS} />
      <table aria-label="New states per 1,000 runs">
        <thead>
          <tr>
            <th scope="col">Up to run</th>
            <th scope="col">New states</th>
            {known && <th scope="col">{`Covered, of ${formatNumber(known.states)}`}</th>}
          </tr>
        </thead>
        <tbody>
          {thousands.map(({ until, fresh, seen }) => (
            <tr key={until}>
              <th scope="row">{formatNumber(until)}</th>
              <td>{formatNumber(fresh)}</td>
              {known && <td>{`${formatNumber(seen)} (${formatPercent(seen / known.states)})`}</td>}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}
