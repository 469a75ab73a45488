/** Model checking section: exhaustive search, depth-bounded search or sampling of a variant. */
import { useMemo, useRef, useState } from 'react';
import type { SearchOptions } from '../../../sim-core/explore/states/report.ts';
import type { RunSpec } from '../../../sim-core/spec/spec.ts';
import type { ModelSummary, SearchRequest } from '../../worker/search-messages.ts';
import type { ExploreTarget } from '../target.ts';
import { Finding } from '../Finding.tsx';
import { useSearch } from '../counterexample/use-search.ts';
import { VariantSelect } from '../VariantSelect.tsx';
import { SamplingResults } from './SamplingResults.tsx';
import { SearchResults } from './SearchResults.tsx';
import { Limits } from './Limits.tsx';
import styles from './states.module.css';

export function ModelChecking({ run, verdict }: ExploreTarget) {
  const [variant, setVariant] = useState(run.spec.variant);
  const spec = useMemo(() => ({ ...run.spec, variant, interventions: [] }), [run, variant]);
  const search = useMemo(() => ({ for: 'configurations', spec: run.spec }) as const, [run]);
  const { found, trouble } = useSearch<'configurations'>(search);
  const configuration = found.configurations?.find((one) => one.variant === variant);
  return (
    <Finding
      name="All states"
      title="Model checking: can it happen at all?"
      note={
        'A violation may be possible even if many runs pass. The model checker runs the same ' +
        'code through every order of messages, timeouts and faults until it finds no new ' +
        'state.'
      }
    >
      <label className={styles['variant']}>
        <span>Variant to check</span>
        <VariantSelect variants={run.lesson.variants} chosen={variant} onChoose={setVariant} />
      </label>
      {trouble !== null && <p role="alert">{trouble}</p>}
      {configuration && (
        <CheckForm
          key={variant}
          run={run}
          verdict={verdict}
          spec={spec}
          configuration={configuration}
        />
      )}
    </Finding>
  );
}

interface CheckFormProps extends ExploreTarget {
  readonly spec: RunSpec;
  readonly configuration: ModelSummary;
}

interface CheckRequest {
  /** Request counter, so that an identical request still restarts the search. */
  readonly number: number;
  /** Null for sampling. */
  readonly search: SearchRequest<'states'> | null;
}

function CheckForm({ run, verdict, spec, configuration }: CheckFormProps) {
  const [request, setRequest] = useState<CheckRequest | null>(null);
  const startButton = useRef<HTMLButtonElement>(null);
  const start = (search: CheckRequest['search']): void => {
    setRequest({ number: (request?.number ?? 0) + 1, search });
  };
  const onStates = (options: SearchOptions): void => start({ for: 'states', spec, options });
  // Move the focus, because the pressed button is about to be removed.
  const onStop = (): void => startButton.current?.focus({ preventScroll: true });
  const onSeeds = (): void => {
    start(null);
    onStop();
  };
  const claims = [...configuration.claims, ...run.lesson.claims];
  const { observations, doubts, leftOut } = configuration;
  const subject = {
    claims,
    observations,
    possibilities: claims
      .filter(({ kind }) => verdict.isLiteral && kind === 'never')
      .map(({ name }) => name),
    doubts,
    leftOut,
    claim: verdict.claim,
    guide: run.trace.data.guide,
  };
  return (
    <>
      <Limits
        ref={startButton}
        configuration={configuration}
        words={subject.guide?.words}
        lesson={run.lesson}
        onStates={onStates}
        claim={verdict.claim}
        onSeeds={() => start(null)}
        // Clear the result when the budgets change, because it no longer applies.
        onChange={() => setRequest((now) => (now?.search ? null : now))}
      />
      {request?.search && (
        <SearchResults
          key={request.number}
          search={request.search}
          configuration={configuration}
          subject={subject}
          onStop={onStop}
          onSeeds={onSeeds}
        />
      )}
      {request?.search === null && (
        <SamplingResults key={request.number} spec={spec} subject={subject} onStop={onStop} />
      )}
    </>
  );
}
