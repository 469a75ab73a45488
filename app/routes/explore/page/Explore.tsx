/**
 * Explore page: minimal counterexample, race analysis, other seeds, coverage and model checking.
 */
import { useEffect, useMemo, useRef, type MouseEvent } from 'react';
import { useStore } from 'zustand';
import { count } from '../../../../sim-core/base/text/format.ts';
import { isLiveSpec } from '../../../../sim-core/lesson/live.ts';
import { findSteps } from '../../../../sim-core/spec/steps.ts';
import { ThemeSwitch } from '../../../ui/controls/ThemeSwitch.tsx';
import { Section } from '../../../ui/failures/Section.tsx';
import { Banners } from '../../../panels/notices/Banners.tsx';
import { ToneIcon } from '../../../panels/verdicts/VerdictChip.tsx';
import type { OpenRun } from '../../../model/run/open-run.ts';
import { player } from '../../../session/player.ts';
import { vary } from '../../../session/change-run.ts';
import { stopExploring } from '../../../session/visit.ts';
import controls from '../../../ui/style/controls.module.css';
import { labelVerdict, splitVerdict, describeVerdict } from '../../../model/text/claim-text.ts';
import { Brand } from '../../../ui/controls/Brand.tsx';
import styles from '../explore.module.css';
import { labLink, selectVerdict, getLessonVerdicts, type ExploreTarget } from '../target.ts';
import { Orders } from '../races/Orders.tsx';
import { Seeds } from '../seeds/Seeds.tsx';
import { Shortest } from '../counterexample/Counterexample.tsx';
import { useSearch } from '../counterexample/use-search.ts';
import { ModelChecking } from '../states/ModelChecking.tsx';
import { Coverage } from '../states/Coverage.tsx';
import { Liveness } from '../liveness/Liveness.tsx';
import { VariantSelect } from '../VariantSelect.tsx';
import { useScrollToSearch } from './use-scroll-to-search.ts';
import { groupVerdicts } from './verdict-groups.ts';

export function Explore({ run }: { readonly run: OpenRun }) {
  const verdict = useStore(player, ({ claim }) => selectVerdict(run, claim));
  useScrollToSearch(run);
  return (
    <div className={styles['page']}>
      <Navigation run={run} verdict={verdict} />
      <Banners />
      <main>
        <Heading run={run} verdict={verdict} />
        <Findings key={`${getRunNumber(run)} ${verdict.claim}`} run={run} verdict={verdict} />
      </main>
    </div>
  );
}

const runNumbers = new WeakMap<OpenRun, number>();
let runsSeen = 0;

/** Each followed link gives a new run object, even if it differs only in a section's fields. */
function getRunNumber(run: OpenRun): number {
  if (!runNumbers.has(run)) runNumbers.set(run, ++runsSeen);
  return runNumbers.get(run) ?? 0;
}

/**
 * The page's sections, remounted when the run or claim changes. Their long tasks are queued
 * (`task-queue.ts`) in this order, from the minimal counterexample to model checking.
 */
function Findings(target: ExploreTarget) {
  // Shrinking a lasso or reordering its steps would only break its loop.
  const isLasso = findSteps(target.run.spec)?.loop !== undefined;
  if (isLiveSpec(target.run.spec)) return <LiveFindings {...target} />;
  return (
    <div className={styles['findings']}>
      {!isLasso && (
        <>
          <Section name="The shortest run">
            <Shortest {...target} />
          </Section>
          <div className={styles['rates']} data-observation={target.verdict.isObservation}>
            <Section name="Other orders">
              <Orders {...target} />
            </Section>
            <Section name="Other seeds">
              <Seeds {...target} />
            </Section>
          </div>
        </>
      )}
      <Section name="Coverage">
        <Coverage {...target} />
      </Section>
      <Section name="The models">
        <ModelSearches {...target} />
      </Section>
    </div>
  );
}

/** Other seeds and the model checker would not repeat a live run's actions as they were meant. */
function LiveFindings(target: ExploreTarget) {
  return (
    <div className={styles['findings']}>
      <Section name="The shortest run">
        <Shortest {...target} />
      </Section>
      <Section name="Other orders">
        <Orders {...target} />
      </Section>
    </div>
  );
}

/** The sections that search a variant's model. One request lists the models for both. */
function ModelSearches(target: ExploreTarget) {
  const { run } = target;
  const request = useMemo(() => ({ job: 'models', spec: run.spec }) as const, [run]);
  const { found, trouble } = useSearch<'models'>(request);
  const models = found.models ?? [];
  return (
    <>
      <Section name="Model checking">
        <ModelChecking {...target} models={models} trouble={trouble} />
      </Section>
      <Section name="Livelocks">
        <Liveness run={run} models={models} />
      </Section>
    </>
  );
}

function Navigation({ run, verdict }: ExploreTarget) {
  const back = (click: MouseEvent): void => {
    if (click.ctrlKey || click.metaKey || click.shiftKey) return;
    click.preventDefault();
    stopExploring();
  };
  return (
    <header className={styles['top']}>
      <Brand label="Lightcone: all lessons" />
      <a href={labLink(run.spec, { claim: verdict.claim })} onClick={back}>
        Back to the run
      </a>
      <ThemeSwitch />
    </header>
  );
}

function Heading({ run, verdict }: ExploreTarget) {
  const { lesson, spec } = run;
  const title = useRef<HTMLHeadingElement>(null);
  // The button that opened this page is gone, so move the focus to the heading.
  useEffect(() => title.current?.focus(), []);
  const [words, rest] = splitVerdict(describeVerdict(verdict), verdict);
  const name = spec.code === undefined ? lesson.id : 'Your protocol';
  const actions = count(spec.interventions.length, 'action');
  const editLabel = findSteps(spec) ? 'fixed steps' : isLiveSpec(spec) ? actions : 'edited';
  const changes = spec.interventions.length > 0 ? ` · ${editLabel}` : '';
  return (
    <div className={styles['head']}>
      <h1 ref={title} tabIndex={-1}>{`Explore: ${lesson.title}`}</h1>
      <p className={styles['note']}>{`${name} · seed ${spec.seed}${changes}`}</p>
      <Choices run={run} verdict={verdict} />
      <p className={styles['verdict']} data-tone={verdict.tone}>
        <ToneIcon tone={verdict.tone} />
        <span>
          <strong>{words}</strong>
          {rest}
          {verdict.outcome === 'violated' && <small> (in the original run)</small>}
        </span>
      </p>
    </div>
  );
}

function formatOption(verdict: ExploreTarget['verdict']): string {
  const [outcome, claim] = labelVerdict(verdict);
  return `${claim} (${outcome} in this run)`;
}

function Choices({ run, verdict }: ExploreTarget) {
  const selectClaim = (claim: string): void => player.setState({ claim, order: 0 });
  const seeVariant = (variant: string): void => {
    // Keep the same claim, even if the other variant would default to a different one.
    selectClaim(verdict.claim);
    void vary(() => ({ variant }));
  };
  return (
    <div className={styles['choices']}>
      <label>
        <span>Variant</span>
        <VariantSelect
          variants={run.lesson.variants}
          chosen={run.spec.variant}
          onChoose={seeVariant}
        />
      </label>
      <label>
        <span>Claim</span>
        <select
          className={controls['field']}
          value={verdict.claim}
          onChange={({ target }) => selectClaim(target.value)}
        >
          {groupVerdicts(getLessonVerdicts(run)).map(({ title, sign, verdicts }) => (
            <optgroup key={title} label={title}>
              {verdicts.map((one) => (
                <option key={one.claim} value={one.claim}>
                  {`${sign} ${formatOption(one)}`}
                </option>
              ))}
            </optgroup>
          ))}
        </select>
      </label>
    </div>
  );
}
