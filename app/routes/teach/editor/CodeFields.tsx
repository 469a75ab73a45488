/** Settings of a step with the teacher's own code. */
import { getStepName, type CodeStep } from '../../../../sim-core/teaching/pack.ts';
import { Button } from '../../../ui/controls/Button.tsx';
import { linkToPlayground, linkToRun } from './answer-links.ts';
import type { Row } from './draft.ts';
import { replaceCode } from './code-rows.ts';
import { CodePicker } from './CodePicker.tsx';
import styles from '../parts/teach.module.css';

export function CodeFields({ row, step }: { readonly row: Row; readonly step: CodeStep }) {
  return (
    <>
      <p className={styles['ways']}>
        <a href={linkToRun(step)}>{'protocol' in step ? 'See the run' : 'See the assignment'}</a>
        <Button look="link" onClick={() => location.assign(linkToPlayground(row))}>
          Edit the code in the playground
        </Button>
        <span className={styles['soft']}>
          {`Answers refer to the name “${getStepName(step)}”, which stays if you replace the code.`}
        </span>
      </p>
      <CodePicker
        verb="Use"
        label="New code"
        replaces={step.source}
        change={(draft, code) => replaceCode(draft, row.key, code)}
      />
    </>
  );
}
