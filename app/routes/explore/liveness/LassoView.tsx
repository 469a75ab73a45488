/** A lasso: its diagram, its verdict, and a link to its run. */
import { writeRunLink } from '../../../../sim-core/spec/link.ts';
import controls from '../../../ui/style/controls.module.css';
import type { CounterexampleRun } from '../../../worker/job-messages.ts';
import { SteppedFigure, useCounterexample } from '../counterexample/SteppedFigure.tsx';
import type { StepControl } from '../counterexample/SteppedFigure.tsx';
import styles from './liveness.module.css';

export function LassoView({
  lasso,
  ...control
}: StepControl & { readonly lasso: CounterexampleRun }) {
  const run = useCounterexample(lasso.run, lasso.claim);
  return (
    <div className={styles['lasso']}>
      <SteppedFigure run={run} {...control} />
      <p>{run.verdicts[0]?.sentence}</p>
      <a className={controls['primary']} href={writeRunLink(run)}>
        Open the lasso as a run
      </a>
    </div>
  );
}
