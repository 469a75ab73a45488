/** Outcomes over 10,000 seeds. Each dot opens its run. */
import { useMemo } from 'react';
import { formatNumber } from '../../../../sim-core/base/text/format.ts';
import type { SeedSamples } from '../../../../sim-core/reports/sample.ts';
import { withoutEdits, type RunSpec } from '../../../../sim-core/spec/spec.ts';
import { findSteps } from '../../../../sim-core/spec/steps.ts';
import { CoverageIcon } from '../../../panels/verdicts/CoverageIcon.tsx';
import { stripMarkup } from '../../../../sim-core/base/text/strip-markup.ts';
import { Button } from '../../../ui/controls/Button.tsx';
import page from '../explore.module.css';
import { labLink, type ExploreTarget } from '../target.ts';
import { Finding, Progress } from '../Finding.tsx';
import { LinkErrors } from '../link/LinkErrors.tsx';
import { formatPercent } from '../percent.ts';
import { Dots } from './Dots.tsx';
import { ENDINGS, groupRuns } from './groups.ts';
import { describeConfidence, countEndings, describeEnding, formatSeedsTitle } from './seed-text.ts';
import styles from './seeds.module.css';
import { ALL_SEEDS, useEndings, type SeedResults } from './use-endings.ts';

/**
 * Assumed length in events of a run with normal timing. Used if the current run follows a list of
 * steps.
 */
const TIMED_RUN_EVENTS = 1000;

export function Seeds({ run, verdict }: ExploreTarget) {
  const bySteps = findSteps(run.spec) !== null;
  const spec = bySteps ? withoutEdits(run.spec) : run.spec;
  const { claim, isObservation = false } = verdict;
  const seeded = useEndings(spec, claim, bySteps ? TIMED_RUN_EVENTS : run.trace.length);
  const { endings, of, trouble } = seeded;
  const groups = useMemo(() => groupRuns(endings), [endings]);
  const counts = useMemo(() => countEndings(endings.runs), [endings]);
  const { length } = endings.runs;
  const confidence = describeConfidence(counts);
  return (
    <Finding name="Other seeds" title={formatSeedsTitle(verdict, counts, length)}>
      <LinkErrors errors={seeded.errors} />
      {trouble && <p role="alert">{trouble}</p>}
      {confidence && (
        <p className={styles['confidence']} data-exercised={counts.untested < length}>
          <CoverageIcon on="seeds" />
          {confidence}
        </p>
      )}
      <p className={page['note']}>{formatNote(run.spec, endings)}</p>
      <ul className={styles['counts']}>
        {ENDINGS.filter((ending) => counts[ending] > 0).map((ending) => (
          <li key={ending} data-ending={ending}>
            <strong>{describeEnding(verdict, ending)}</strong>
            {`${formatNumber(counts[ending])} (${formatPercent(counts[ending] / length)})`}
          </li>
        ))}
      </ul>
      <SeedProgress seeded={seeded} />
      <Dots
        groups={groups}
        of={of}
        isObservation={isObservation}
        linkOf={({ seed }) => labLink({ ...spec, seed }, { claim })}
        describe={({ seed, ending }) => `Seed ${seed}: ${describeEnding(verdict, ending)}.`}
      />
    </Finding>
  );
}

function formatNote(spec: RunSpec, { by }: SeedSamples): string {
  const changed = spec.interventions.length > 0 ? ', including your edits' : '';
  const qualifier = findSteps(spec) ? ', with normal timing instead of these steps' : changed;
  const each = `Each dot is a run of this variant with another seed${qualifier}.`;
  return by
    ? `${each} Grouped by: ${stripMarkup(by.title).replace(/^[A-Z](?=[a-z])/, lower)}.`
    : each;
}

function lower(letter: string): string {
  return letter.toLowerCase();
}

function SeedProgress({ seeded }: { readonly seeded: SeedResults }) {
  const { endings, of, isRunning, trouble } = seeded;
  const { length } = endings.runs;
  if (isRunning) {
    const words = `${formatNumber(length)} of ${formatNumber(of)} runs`;
    return <Progress label={words} fraction={length / of} onStop={seeded.stop} />;
  }
  if (trouble || length >= ALL_SEEDS) return null;
  return (
    <p>
      <Button look="primary" onClick={seeded.runAll}>
        {`Run ${formatNumber(ALL_SEEDS)} seeds`}
      </Button>
    </p>
  );
}
