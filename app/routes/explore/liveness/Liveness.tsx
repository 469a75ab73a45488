/** Liveness section: the model checker's search for livelocks, and the lassos that it finds. */
import { useMemo, useRef, useState } from 'react';
import { formatNumber } from '../../../../sim-core/base/text/format.ts';
import { describeFinding, FAIRNESS } from '../../../../sim-core/reports/liveness.ts';
import type { LivenessFinding, LivenessReport } from '../../../../sim-core/reports/liveness.ts';
import type { ModelSummary } from '../../../../sim-core/reports/search.ts';
import { withoutEdits } from '../../../../sim-core/spec/spec.ts';
import { ToneIcon } from '../../../panels/verdicts/VerdictChip.tsx';
import { formatClaimId } from '../../../model/text/claim-text.ts';
import type { Tone } from '../../../model/text/tone.ts';
import { Button } from '../../../ui/controls/Button.tsx';
import { DEFAULT_SEARCH_BYTES, type CounterexampleRun } from '../../../worker/job-messages.ts';
import { useSearch } from '../counterexample/use-search.ts';
import { Finding, Progress } from '../Finding.tsx';
import { oneOf, STEP_FIELD, useLinkFields } from '../link/fields.ts';
import { LinkErrors } from '../link/LinkErrors.tsx';
import type { ExploreTarget } from '../target.ts';
import { VariantSelect } from '../VariantSelect.tsx';
import { LassoView } from './LassoView.tsx';
import styles from './liveness.module.css';
import { describeBudgets } from '../../../../sim-core/lesson/words/describe-budgets.ts';

const NOTE =
  'A livelock is a fair loop of steps in which a claim is never met. The model checker searches ' +
  'for such a loop, and shows it as a lasso: a stem, and then the loop.';

export interface LivenessProps extends Pick<ExploreTarget, 'run'> {
  /** The model of each variant. Empty until the models have loaded. */
  readonly models: readonly ModelSummary[];
}

export function Liveness({ run, models }: LivenessProps) {
  const { values, errors, update } = useLivenessLink(run);
  const { variant = run.spec.variant } = values;
  const model = models.find((one) => one.variant === variant);
  const canSearch = model !== undefined && model.whyNoLiveness === undefined;
  const isAsked = canSearch && values.run !== undefined && errors.length === 0;
  const { found, is, trouble, restart } = useLivenessSearch(run, variant, isAsked);
  const { report, counterexamples: lassos = [] } = found;
  const problem = model?.whyNoLiveness ?? trouble;
  const start = useRef<HTMLButtonElement>(null);
  const choose = (chosen: string): void =>
    update({ variant: chosen === run.spec.variant ? null : chosen, ...NO_SEARCH });
  const onStart = (): void => {
    restart();
    update({ run: 'search' });
  };
  // A stopped search has no result, so the link no longer names it.
  const onStop = (): void => {
    update(NO_SEARCH);
    start.current?.focus({ preventScroll: true });
  };
  return (
    <Finding name="Livelocks" title="Liveness: can it loop forever?" note={NOTE}>
      <LinkErrors errors={errors} consequence="Choose a variant, then start the search." />
      <div className={styles['form']}>
        <label>
          <span>Variant to search</span>
          <VariantSelect variants={run.lesson.variants} chosen={variant} onChoose={choose} />
        </label>
        {canSearch && (
          <Button ref={start} onClick={onStart}>
            Search for a livelock
          </Button>
        )}
      </div>
      {is === 'running' && (
        <Progress
          label={report ? describeProgress(report) : 'Starting the search.'}
          fraction={report ? report.states / report.maxStates : null}
          onStop={onStop}
        />
      )}
      <div role="status" className={styles['results']}>
        {problem !== null && <p>{problem}</p>}
        {report && is === 'over' && <Results report={report} />}
      </div>
      <Lassos run={run} lassos={lassos} />
      {report && is === 'over' && <Assumptions report={report} />}
    </Finding>
  );
}

const NO_SEARCH = { run: null, show: null, step: null } as const;

function useLivenessLink({ lesson }: ExploreTarget['run']) {
  return useLinkFields('liveness', {
    variant: oneOf(...lesson.variants.map(({ id }) => id)),
    run: oneOf('search'),
    /** The claim of the lasso that `step` refers to. By default it is the first lasso. */
    show: oneOf(...lesson.claims.map(({ name }) => name)),
    step: STEP_FIELD,
  });
}

interface LassosProps extends Pick<ExploreTarget, 'run'> {
  readonly lassos: readonly CounterexampleRun[];
}

function Lassos({ run, lassos }: LassosProps) {
  const { values, update } = useLivenessLink(run);
  const { show = lassos[0]?.claim, step } = values;
  return lassos.map((lasso, index) => (
    <LassoView
      key={lasso.claim}
      lasso={lasso}
      step={lasso.claim === show ? step : undefined}
      onStep={(next) =>
        update({ show: index > 0 && next !== undefined ? lasso.claim : null, step: next })
      }
    />
  ));
}

function useLivenessSearch(run: ExploreTarget['run'], variant: string, isAsked: boolean) {
  // Each press of the button gives a new request object, which restarts the search.
  const [press, setPress] = useState({});
  const request = useMemo(() => {
    const spec = { ...withoutEdits(run.spec), variant };
    return {
      ...press,
      job: 'liveness',
      spec,
      options: { mostBytes: DEFAULT_SEARCH_BYTES },
    } as const;
  }, [run, variant, press]);
  return { ...useSearch<'liveness'>(isAsked ? request : null), restart: () => setPress({}) };
}

function describeProgress({ states, maxStates }: LivenessReport): string {
  return `${formatNumber(states)} of at most ${formatNumber(maxStates)} states`;
}

function Results({ report }: { readonly report: LivenessReport }) {
  return (
    <ul aria-label="Liveness claims">
      {report.findings.map((finding) => (
        <li key={finding.claim} data-tone={getTone(finding, report)}>
          <ToneIcon tone={getTone(finding, report)} />
          <span>
            {`${formatClaimId(finding.claim)}: `}
            <strong>{describeFinding(finding, report)}</strong>
          </span>
        </li>
      ))}
    </ul>
  );
}

function getTone(finding: LivenessFinding, { reach }: LivenessReport): Tone {
  if (finding.outcome === 'livelock') return 'violated';
  if (finding.outcome === 'improbable') return 'unknown';
  const isProven = finding.outcome === 'no fair cycle' && !finding.endsUnmet && reach === 'all';
  return isProven ? 'holds' : 'untested';
}

function Assumptions({ report }: { readonly report: LivenessReport }) {
  const readings = report.hasReadings
    ? ' Steps that read a clock or a random number were tried with one value.'
    : '';
  return (
    <p className={styles['assumptions']}>
      {`Fairness: ${FAIRNESS.join('; ')}. Budgets: ${describeBudgets(report.budgets)}.${readings}`}
    </p>
  );
}
