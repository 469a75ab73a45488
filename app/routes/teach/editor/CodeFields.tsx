/** Settings of a step with the teacher's own code. */
import { packCode } from '../../../../sim-core/spec/protocol-code.ts';
import { PROTOCOL_ID } from '../../../../sim-core/spec/protocol-link.ts';
import { getStepName, type CodeStep } from '../../../../sim-core/teaching/pack.ts';
import { writeRunFields } from '../../../../sim-core/teaching/pack.ts';
import { getStepTarget } from '../../../session/courses/targets.ts';
import { Button } from '../../../ui/controls/Button.tsx';
import { drafts, type Row } from './draft.ts';
import { getWholeSource, replaceCode } from './code-rows.ts';
import { CodePicker } from './CodePicker.tsx';
import styles from '../parts/teach.module.css';

export function CodeFields({ row, step }: { readonly row: Row; readonly step: CodeStep }) {
  const { id } = drafts.getState().draft;
  // The playground treats the code as a link's, because the course may be someone else's.
  const edit = () => {
    const code = packCode(getWholeSource(row));
    location.assign(writeRunFields({ scenario: PROTOCOL_ID, code }, {}));
  };
  return (
    <>
      <p className={styles['ways']}>
        <a href={getStepTarget(step, id)?.href ?? ''}>
          {'protocol' in step ? 'See the run' : 'See the assignment'}
        </a>
        <Button look="link" onClick={edit}>
          Edit the code in the playground
        </Button>
        <span className={styles['soft']}>
          {`Answers refer to the name “${getStepName(step)}”, which stays if you replace the code.`}
        </span>
      </p>
      <CodePicker
        verb="Use"
        label="New code"
        change={(draft, code) => replaceCode(draft, row.key, code)}
      />
    </>
  );
}
