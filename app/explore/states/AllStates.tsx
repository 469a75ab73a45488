/** Model checking section: exhaustive search, depth-bounded search or sampling of a variant. */
import { useMemo, useRef, useState } from 'react';
import type { SearchOptions } from '../../../sim-core/explore/states/report.ts';
import type { RunSpec } from '../../../sim-core/run/spec.ts';
import type { Configuration, SearchAsk } from '../../worker/search-messages.ts';
import type { Explored } from '../explored.ts';
import { Finding } from '../Finding.tsx';
import { useSearch } from '../shortest/use-search.ts';
import { VariantSelect } from '../VariantSelect.tsx';
import { BySeeds } from './BySeeds.tsx';
import { ByStates } from './ByStates.tsx';
import { Limits } from './Limits.tsx';
import styles from './states.module.css';

export function AllStates({ run, verdict }: Explored) {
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
        'Many clean runs do not prove that it cannot happen. The model checker runs the same ' +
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
        <Asking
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

interface AskingProps extends Explored {
  readonly spec: RunSpec;
  readonly configuration: Configuration;
}

interface Asked {
  /** Request counter, so that an identical request still restarts the search. */
  readonly number: number;
  /** Null for sampling. */
  readonly search: SearchAsk<'states'> | null;
}

function Asking({ run, verdict, spec, configuration }: AskingProps) {
  const [asked, setAsked] = useState<Asked | null>(null);
  const begins = useRef<HTMLButtonElement>(null);
  const ask = (search: Asked['search']): void => {
    setAsked({ number: (asked?.number ?? 0) + 1, search });
  };
  const onStates = (options: SearchOptions): void => ask({ for: 'states', spec, options });
  // Move the focus, because the pressed button is about to be removed.
  const onStop = (): void => begins.current?.focus({ preventScroll: true });
  const onSeeds = (): void => {
    ask(null);
    onStop();
  };
  const claims = [...configuration.claims, ...run.lesson.claims];
  const { observations, doubts, leftOut } = configuration;
  const subject = {
    claims,
    observations,
    doubts,
    leftOut,
    claim: verdict.claim,
    guide: run.trace.data.guide,
  };
  return (
    <>
      <Limits
        ref={begins}
        configuration={configuration}
        words={subject.guide?.words}
        onStates={onStates}
        claim={verdict.claim}
        onSeeds={() => ask(null)}
        // Clear the result when the budgets change, because it no longer applies.
        onChange={() => setAsked((now) => (now?.search ? null : now))}
      />
      {asked?.search && (
        <ByStates
          key={asked.number}
          search={asked.search}
          configuration={configuration}
          subject={subject}
          onStop={onStop}
          onSeeds={onSeeds}
        />
      )}
      {asked?.search === null && (
        <BySeeds key={asked.number} spec={spec} subject={subject} onStop={onStop} />
      )}
    </>
  );
}
