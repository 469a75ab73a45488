/** A lasso: its diagram, its verdict, and a link to its run. */
import { useMemo, useState } from 'react';
import { writeRunLink } from '../../../../sim-core/spec/link.ts';
import type { TimeView } from '../../../model/axis/view.ts';
import { openRun } from '../../../model/run/open-run.ts';
import controls from '../../../ui/style/controls.module.css';
import type { CounterexampleRun } from '../../../worker/job-messages.ts';
import { RunFigure } from '../RunFigure.tsx';
import styles from './liveness.module.css';

/** Height in CSS pixels beyond the minimum, for the labels and the legend. */
const EXTRA_HEIGHT = 280;

export function LassoView({ claim, run: payload }: CounterexampleRun) {
  const run = useMemo(() => openRun(payload), [payload]);
  const verdicts = useMemo(() => run.verdicts.filter((one) => one.claim === claim), [run, claim]);
  const [view, setView] = useState<TimeView | null>(null);
  const [selected, select] = useState<number | null>(null);
  return (
    <div className={styles['lasso']}>
      <RunFigure
        run={run}
        className={styles['diagram']}
        extraHeight={EXTRA_HEIGHT}
        verdicts={verdicts}
        axis="story"
        showsSteps
        view={view}
        selection={selected}
        onView={setView}
        onSelect={select}
        onVerdict={() => select(verdicts[0]?.lasso?.from ?? null)}
      />
      <p>{verdicts[0]?.sentence}</p>
      <a className={controls['primary']} href={writeRunLink(run)}>
        Open the lasso as a run
      </a>
    </div>
  );
}
