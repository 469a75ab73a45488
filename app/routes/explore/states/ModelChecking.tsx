/**
 * Model checking section: exhaustive search, depth-bounded search or sampling of a variant. The
 * link holds the section's state (`check-link.ts`).
 */
import { useMemo, useRef, useState } from 'react';
import { useStore } from 'zustand';
import type { ModelSummary } from '../../../../sim-core/reports/search.ts';
import { withoutEdits, type RunSpec } from '../../../../sim-core/spec/spec.ts';
import { isSameData } from '../../../ui/page/merge.ts';
import { current } from '../../../session/current.ts';
import type { ExploreTarget } from '../target.ts';
import { Finding } from '../Finding.tsx';
import { forgetSearch, type SearchRequest } from '../counterexample/use-search.ts';
import { replaceFields, useLinkFields, type FieldChanges } from '../link/fields.ts';
import { LinkErrors } from '../link/LinkErrors.tsx';
import { createSwarmRequest } from './swarm-requests.ts';
import { SwarmResults } from './SwarmResults.tsx';
import { VariantSelect } from '../VariantSelect.tsx';
import { listCheckFields, NO_SEARCH, readSearchRequest, type CheckValues } from './check-link.ts';
import { GuidedResults } from './GuidedResults.tsx';
import { Published } from './Published.tsx';
import type { CheckSubject } from './ResultView.tsx';
import { SamplingResults } from './SamplingResults.tsx';
import { SearchResults } from './SearchResults.tsx';
import { Limits } from './Limits.tsx';
import styles from './states.module.css';
import { SEEDS } from './use-tallies.ts';

export interface ModelCheckingProps extends ExploreTarget {
  /** The model of each variant. Empty until the models have loaded. */
  readonly models: readonly ModelSummary[];
  /** The reason why the models cannot be listed, or null. */
  readonly trouble: string | null;
}

export function ModelChecking({ run, verdict, models, trouble }: ModelCheckingProps) {
  const linked = useStore(current, (state) => state.exploreFields['check.variant']);
  const variant = run.lesson.variants.find(({ id }) => id === linked)?.id ?? run.spec.variant;
  // Another variant has other limits, so the other fields are dropped.
  const setVariant = (chosen: string): void =>
    replaceFields('check', { variant: chosen === run.spec.variant ? null : chosen });
  const spec = useMemo(() => ({ ...withoutEdits(run.spec), variant }), [run, variant]);
  const configuration = models.find((one) => one.variant === variant);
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

function CheckForm({ run, verdict, spec, configuration }: CheckFormProps) {
  const link = useCheckLink({ run, spec, configuration });
  const { values, errors, update } = link;
  const { stop: _, budgets: __, ...limits } = values;
  const fresh = readSearchRequest(spec, configuration, limits);
  const swarm = createSwarmRequest(spec, configuration, values, verdict.claim);
  const { presses, start } = useStart(fresh, swarm, update);
  const startButton = useRef<HTMLButtonElement>(null);
  // Move the focus, because the pressed button is about to be removed.
  const onStop = (): void => startButton.current?.focus({ preventScroll: true });
  const startOther: StartSearch = (...which) => {
    start(...which);
    onStop();
  };
  const subject = getSubject({ run, verdict }, configuration);
  return (
    <>
      <LinkErrors errors={errors} consequence="Check the limits, then start the search." />
      <Limits
        ref={startButton}
        configuration={configuration}
        words={subject.guide?.words}
        lesson={run.lesson}
        values={values}
        onStates={() => start('states')}
        claim={verdict.claim}
        onSwarm={() => start('swarm')}
        onGuided={spec.code === undefined ? null : () => start('guided')}
        onSeeds={() => start('seeds')}
        // Clear a search's result when the budgets change, because it no longer applies.
        onChange={(changes) => {
          const hasOwnLimits = errors.length === 0 && /^(?:seeds|guided)$/.test(values.run ?? '');
          update({ ...(!hasOwnLimits && NO_SEARCH), ...changes });
        }}
      />
      <Published configuration={configuration} spec={run.spec} />
      {/* A link with an invalid field does not say which search it means. */}
      {errors.length === 0 && (
        <Results
          key={presses}
          {...{ link, spec, swarm, subject, configuration, onStop, startOther }}
        />
      )}
    </>
  );
}

interface ResultsProps {
  readonly link: ReturnType<typeof useCheckLink>;
  readonly spec: RunSpec;
  readonly swarm: SearchRequest<'swarm'>;
  readonly subject: CheckSubject;
  readonly configuration: ModelSummary;
  readonly onStop: () => void;
  readonly startOther: StartSearch;
}

function Results({ link, spec, swarm, startOther, ...rest }: ResultsProps) {
  const { values, update, search } = link;
  const onStopped = (stop: number): void => update(stop > 0 ? { stop } : NO_SEARCH);
  const shared = { ...rest, until: values.stop, onStopped };
  const control = { step: values.step, onStep: (step?: number) => update({ step }) };
  const choice = {
    control,
    chosen: values.show ?? null,
    onChoose: (show: string) => update({ show, step: null }),
  };
  if (values.run === 'states') {
    const onGuided = spec.code === undefined ? null : () => startOther('guided');
    const onSeeds = () => startOther('seeds');
    return <SearchResults {...shared} {...choice} {...{ search, onSeeds, onGuided }} />;
  }
  if (values.run === 'guided') {
    const request = createGuidedRequest(spec, values.effort);
    const onEffort = (effort: number) => startOther('guided', effort);
    const key = JSON.stringify(request);
    return <GuidedResults key={key} {...shared} {...choice} {...{ request, onEffort }} />;
  }
  if (values.run === 'swarm')
    return (
      <SwarmResults key={JSON.stringify(swarm)} {...shared} {...{ request: swarm, control }} />
    );
  if (values.run !== 'seeds') return null;
  return <SamplingResults {...shared} spec={spec} seeds={values.stop ?? SEEDS} />;
}

function createGuidedRequest(spec: RunSpec, effort = 1): SearchRequest<'guided'> {
  return { job: 'guided', spec, effort };
}

type StartSearch = (kind: NonNullable<CheckValues['run']>, effort?: number) => void;

/** Each press of a button counts, so that an identical request still restarts the search. */
function useStart(
  search: SearchRequest<'explore'>,
  swarm: SearchRequest<'swarm'>,
  update: (changes: FieldChanges) => void,
) {
  const [presses, setPresses] = useState(0);
  const start: StartSearch = (kind, effort) => {
    if (kind === 'states') forgetSearch(search);
    if (kind === 'swarm') forgetSearch(swarm);
    if (kind === 'guided') forgetSearch(createGuidedRequest(search.spec, effort));
    setPresses(presses + 1);
    update({ ...NO_SEARCH, run: kind, effort });
  };
  return { presses, start };
}

/** Reads the section's fields, and returns them with the search that they describe. */
function useCheckLink({ run, spec, configuration }: Omit<CheckFormProps, 'verdict'>) {
  const isSampling = useStore(current, (state) => state.exploreFields['check.run'] === 'seeds');
  const variants = run.lesson.variants.map(({ id }) => id);
  const link = useLinkFields('check', listCheckFields(configuration, variants, isSampling));
  const request = readSearchRequest(spec, configuration, link.values);
  // A new object would restart the search, so an equal request keeps the old object.
  const [search, setSearch] = useState<SearchRequest<'explore'>>(request);
  if (!isSameData(search, request)) setSearch(request);
  return { ...link, search };
}

function getSubject({ run, verdict }: ExploreTarget, configuration: ModelSummary): CheckSubject {
  const claims = [...configuration.claims, ...run.lesson.claims];
  const { observations, doubts, leftOut } = configuration;
  return {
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
}
