/** A step's number, in the shape and colour of its disc in the diagram, or else a bullet. */
import type { Step } from '../../model/figure/steps.ts';
import styles from './step-number.module.css';

export function StepNumber({ step }: { readonly step: Step }) {
  if (step.isMinor) return <b className={styles['minor']} />;
  return (
    <b className={styles['number']} data-violation={step.isViolation || undefined}>
      {step.number}
    </b>
  );
}
