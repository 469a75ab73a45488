/** Progress and results of a swarm of small, different searches: a lesson's *Search harder*. */
import type { ReactNode } from 'react';
import { count } from '../../../../sim-core/base/text/format.ts';
import type { ModelSummary } from '../../../../sim-core/reports/search.ts';
import {
  concludeClaim,
  describeNoMinimalModel,
  describeOrigin,
  describeUpperLimits,
  explainNoMinimalModel,
  formatProgress,
  formatSearches,
  NO_PROOF,
} from '../../../../sim-core/reports/swarm.ts';
import { NoticedIcon, UntestedIcon, ViolatedIcon } from '../../../ui/controls/icons.tsx';
import controls from '../../../ui/style/controls.module.css';
import { formatClaimName } from '../../../model/text/claim-text.ts';
import { ShortRunView } from '../counterexample/ShortRunView.tsx';
import type { StepControl } from '../counterexample/SteppedFigure.tsx';
import { Progress } from '../Finding.tsx';
import type { SearchRequest } from '../counterexample/use-search.ts';
import { toMegabytes } from './results.ts';
import type { CheckSubject } from './ResultView.tsx';
import styles from './states.module.css';
import { SWARM_WORKERS } from './swarm-requests.ts';
import { useSwarm, type SwarmState } from './use-swarm.ts';

export interface SwarmResultsProps {
  readonly request: SearchRequest<'swarm'>;
  /** The number of searches after which the user stopped, if the link has one. */
  readonly until: number | undefined;
  readonly configuration: ModelSummary;
  readonly subject: CheckSubject;
  readonly control: StepControl;
  readonly onStop: () => void;
  readonly onStopped: (searches: number) => void;
}

export function SwarmResults(props: SwarmResultsProps) {
  const { request, until = Infinity, configuration, onStop, onStopped } = props;
  const limit = Math.min(until, request.searches);
  const swarm = useSwarm(request, limit, onStopped);
  const { tally, isRunning, trouble } = swarm;
  const rows = listRows(swarm, props);
  const [violation] = tally.violations;
  const shown = swarm.counterexamples.find(({ claim }) => claim === violation?.claim);
  return (
    <>
      {isRunning && (
        <Progress
          label={`${formatProgress(tally, limit)}.`}
          fraction={tally.searches / limit}
          onStop={() => {
            swarm.stop();
            onStop();
          }}
        />
      )}
      <p role="status" className={controls['hidden']}>
        {isRunning ? '' : rows.map(({ name, summary }) => `${name}: ${summary}.`).join(' ')}
      </p>
      {trouble !== null && <p role="alert">{trouble}</p>}
      {tally.searches > 0 && (
        <div className={styles['answers']}>
          <Summary {...props} swarm={swarm} rows={rows} />
          <ClaimList rows={rows} />
        </div>
      )}
      {violation && shown && (
        <ShortRunView
          short={shown}
          control={props.control}
          caption={describeOrigin(violation, configuration).join(' ')}
        />
      )}
    </>
  );
}

export interface ClaimRow {
  readonly claim: string;
  readonly name: string;
  readonly summary: string;
  readonly is: 'violated' | 'observation' | 'not found' | 'not exercised' | 'not judged';
}

function listRows({ claims, tally }: SwarmState, props: SwarmResultsProps): ClaimRow[] {
  const { subject, configuration } = props;
  const { guide, observations } = subject;
  return claims.map((one) => {
    const { claim, outcome, summary } = concludeClaim(one, tally, configuration);
    const happened = guide?.happened?.[claim];
    const words = guide?.claims?.[claim];
    const name = formatClaimName({ claim, kind: one.kind, happened, words });
    const is = outcome === 'violated' && observations.includes(claim) ? 'observation' : outcome;
    return { claim, name, summary, is };
  });
}

interface SummaryProps extends Pick<SwarmResultsProps, 'request' | 'subject' | 'configuration'> {
  readonly swarm: SwarmState;
  readonly rows: readonly ClaimRow[];
}

function Summary({ swarm, rows, request, subject, configuration }: SummaryProps) {
  const { tally, claims, budgets } = swarm;
  const { isMinimalModel, leftOut, disabled } = configuration;
  const { depth, mostBytes } = request.options;
  const found = rows.find(({ is }) => is === 'violated' || is === 'observation');
  const searches = formatSearches(tally.searches);
  const isChecked = rows.some(({ is }) => is === 'not found');
  const heading = found
    ? `Found by search ${tally.searches}`
    : `${isChecked ? 'Not found' : 'Nothing was checked'} in ${searches}`;
  const megabytes = toMegabytes(SWARM_WORKERS * mostBytes);
  const notes = [
    !isMinimalModel && describeNoMinimalModel(explainNoMinimalModel(claims, tally, leftOut)),
    !rows.some(({ claim }) => claim === subject.claim) &&
      'The model does not have the selected claim, so the searches checked its other claims.',
    'Each search has its own budgets, cut links and order of steps.',
    !found && NO_PROOF,
  ];
  const limits = [
    budgets && `Budgets: ${describeUpperLimits(budgets, disabled)}.`,
    depth !== undefined && `A run has at most ${count(depth, 'step')}.`,
    'A swarm may exceed the defaults above, but not a value that you type there.',
    `The searches use at most ${megabytes} MB for states.`,
    tally.outOfMemory > 0 && `That limit ended ${formatSearches(tally.outOfMemory)} early.`,
  ];
  return (
    <figure>
      <h3 data-is={found?.is}>{heading}</h3>
      <figcaption>
        <span>{notes.filter(Boolean).join(' ')}</span>
        <strong>Upper limits</strong>
        <span>{limits.filter(Boolean).join(' ')}</span>
      </figcaption>
    </figure>
  );
}

interface ClaimListProps {
  readonly rows: readonly ClaimRow[];
  readonly renderLink?: (row: ClaimRow) => ReactNode;
}

export function ClaimList({ rows, renderLink }: ClaimListProps) {
  return (
    <ul className={styles['claims']} aria-label="Claims">
      {rows.map(({ claim, name, summary, is }) => (
        <li key={claim} data-is={is}>
          {is === 'violated' && <ViolatedIcon />}
          {is === 'observation' && <NoticedIcon />}
          {is !== 'violated' && is !== 'observation' && <UntestedIcon />}
          <span>
            {`${name}: `}
            <strong>{summary}</strong> {renderLink?.({ claim, name, summary, is })}
          </span>
        </li>
      ))}
    </ul>
  );
}
