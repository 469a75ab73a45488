/** State coverage of sampling. Shows how many new states each batch of 1,000 runs finds. */
import { useRef, useState } from 'react';
import { formatNumber } from '../../../sim-core/base/format.ts';
import type { CoverageReport } from '../../../sim-core/explore/states/report.ts';
import controls from '../../style/controls.module.css';
import type { SearchRequest } from '../../worker/search-messages.ts';
import type { ExploreTarget } from '../target.ts';
import { Finding, Progress } from '../Finding.tsx';
import { formatPercent } from '../percent.ts';
import { useSearch } from '../counterexample/use-search.ts';
import { describeCoverage, getBatches } from './coverage-text.ts';
import { Curve } from './Curve.tsx';
import styles from './states.module.css';
import { SEEDS } from './use-tallies.ts';

export function Coverage({ run }: ExploreTarget) {
  const [search, setSearch] = useState<SearchRequest<'coverage'> | null>(null);
  const { found, is, trouble, stop } = useSearch<'coverage'>(search);
  const { report } = found;
  const startButton = useRef<HTMLButtonElement>(null);
  const spec = { ...run.spec, interventions: [] };
  const seeds = report?.seeds ?? 0;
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
      <p className={styles['ways']}>
        <button
          ref={startButton}
          type="button"
          className={controls['button']}
          onClick={() => setSearch({ for: 'coverage', spec, seeds: SEEDS })}
        >
          {`Count distinct states in ${formatNumber(SEEDS)} runs`}
        </button>
      </p>
      {is === 'running' && (
        <Progress
          label={`${formatNumber(seeds)} of ${formatNumber(SEEDS)} runs`}
          fraction={seeds / SEEDS}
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
