/** Outcomes over 10,000 seeds. Each dot opens its run. */
import { useMemo } from 'react';
import { grouped } from '../../../sim-core/base/numbers-in-words.ts';
import type { Endings } from '../../../sim-core/explore/seeds.ts';
import type { RunSpec } from '../../../sim-core/run/spec.ts';
import { stepsOf } from '../../../sim-core/run/steps.ts';
import { FootingIcon } from '../../panels/verdicts/FootingIcon.tsx';
import controls from '../../style/controls.module.css';
import { unmarked } from '../../words/unmarked.ts';
import page from '../explore.module.css';
import { labLink, type Explored } from '../explored.ts';
import { Finding, Progress } from '../Finding.tsx';
import { percent } from '../percent.ts';
import { Dots } from './Dots.tsx';
import { ENDINGS, groupsOf } from './groups.ts';
import { confidenceWords, countsOf, endingWords, seedsTitle } from './seed-words.ts';
import styles from './seeds.module.css';
import { ALL_SEEDS, useEndings, type Seeded } from './use-endings.ts';

/** Assumed number of events in a timed run, if the current run follows a list of steps. */
const BY_THE_CLOCK = 1000;

export function Seeds({ run, verdict }: Explored) {
  const bySteps = stepsOf(run.spec) !== null;
  const spec = bySteps ? { ...run.spec, interventions: [] } : run.spec;
  const { claim, isObservation = false } = verdict;
  const seeded = useEndings(spec, claim, bySteps ? BY_THE_CLOCK : run.trace.length);
  const { endings, of, trouble } = seeded;
  const groups = useMemo(() => groupsOf(endings), [endings]);
  const counts = useMemo(() => countsOf(endings.runs), [endings]);
  const { length } = endings.runs;
  const confidence = confidenceWords(counts);
  return (
    <Finding name="Other seeds" title={seedsTitle(verdict, counts, length)}>
      {trouble && <p role="alert">{trouble}</p>}
      {confidence && (
        <p className={styles['confidence']} data-exercised={counts.untested < length}>
          <FootingIcon on="seeds" />
          {confidence}
        </p>
      )}
      <p className={page['note']}>{noteOf(run.spec, endings)}</p>
      <ul className={styles['counts']}>
        {ENDINGS.filter((ending) => counts[ending] > 0).map((ending) => (
          <li key={ending} data-ending={ending}>
            <strong>{endingWords(verdict, ending)}</strong>
            {`${grouped(counts[ending])} (${percent(counts[ending] / length)})`}
          </li>
        ))}
      </ul>
      <Going seeded={seeded} />
      <Dots
        groups={groups}
        of={of}
        isObservation={isObservation}
        linkOf={({ seed }) => labLink({ ...spec, seed }, { claim })}
        describe={({ seed, ending }) => `Seed ${seed}: ${endingWords(verdict, ending)}.`}
      />
    </Finding>
  );
}

function noteOf(spec: RunSpec, { by }: Endings): string {
  const changed = spec.interventions.length > 0 ? ', including your edits' : '';
  const how = stepsOf(spec) ? ', with normal timing instead of these steps' : changed;
  const each = `Each dot is a run of this variant with another seed${how}.`;
  return by ? `${each} Grouped by: ${unmarked(by.title).replace(/^[A-Z](?=[a-z])/, lower)}.` : each;
}

function lower(letter: string): string {
  return letter.toLowerCase();
}

function Going({ seeded }: { readonly seeded: Seeded }) {
  const { endings, of, isRunning, trouble } = seeded;
  const { length } = endings.runs;
  if (isRunning) {
    const words = `${grouped(length)} of ${grouped(of)} runs`;
    return <Progress label={words} fraction={length / of} onStop={seeded.stop} />;
  }
  if (trouble || length >= ALL_SEEDS) return null;
  return (
    <p>
      <button type="button" className={controls['primary']} onClick={seeded.runAll}>
        {`Run ${grouped(ALL_SEEDS)} seeds`}
      </button>
    </p>
  );
}
