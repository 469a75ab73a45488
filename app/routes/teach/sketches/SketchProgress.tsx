/** A step's sketches on the course's page: the progress, the score and the worksheet. */
import { useStore } from 'zustand';
import type { Pack, SketchStep } from '../../../../sim-core/teaching/pack.ts';
import { listSketchAnswers } from '../../../../sim-core/teaching/step-answers.ts';
import { withholdsSketches } from '../../../session/courses/withholding.ts';
import { notebook } from '../../../session/answers/notebook.ts';
import { lazyComponent } from '../../../ui/controls/lazy-component.tsx';
import { PrintButtons } from './PrintButtons.tsx';
import styles from '../parts/teach.module.css';

const SketchScore = lazyComponent(
  async () => (await import('./SketchScore.tsx')).SketchScore,
  null,
);

export function SketchProgress({ pack, step }: { readonly pack: Pack; readonly step: SketchStep }) {
  const stored = useStore(notebook).answers;
  const answers = listSketchAnswers(pack, step, stored);
  const done = answers.filter((answer) => answer !== null).length;
  return (
    <>
      {(answers.length > 1 || done > 0) && (
        <p className={styles['soft']}>
          {answers.length > 1 && `${done} of ${answers.length} answered. `}
          {done > 0 && <SketchScore pack={pack} step={step} answers={answers} />}
        </p>
      )}
      <p className={styles['ways']}>
        <PrintButtons step={step} hasSolutions={!withholdsSketches(pack, step, stored)} />
      </p>
    </>
  );
}
