/** The buttons that delete one course's answers, as on a shared device, and bring them back. */
import { useStore } from 'zustand';
import { count } from '../../../sim-core/base/text/format.ts';
import type { StudentAnswer } from '../../../sim-core/teaching/answer.ts';
import type { Pack } from '../../../sim-core/teaching/pack.ts';
import { deleteAnswers, joinsTexts, undoDeletion } from '../../session/answers/delete-answers.ts';
import { listPacks, packs } from '../../session/courses/packs.ts';
import { notebook } from '../../session/answers/notebook.ts';
import { Button } from '../../ui/controls/Button.tsx';
import { chooseDeleted } from './progress.ts';
import styles from './parts/teach.module.css';

interface DeleteAnswersProps {
  /** Null for the answers that were given outside any course. */
  readonly pack: Pack | null;
  readonly hasCode: boolean;
}

/** Code stays, because it takes long to write. */
export function DeleteAnswers({ pack, hasCode }: DeleteAnswersProps) {
  const { answers, deletions } = useStore(notebook);
  const { opened } = useStore(packs);
  const course = pack?.id ?? null;
  const choose = (stored: readonly StudentAnswer[]) => {
    return chooseDeleted(pack, listPacks(opened), stored);
  };
  const hasAnswers = choose(answers).answers.length > 0;
  const last = deletions.findLast((one) => one.course === course);
  return (
    <p role="status" className={styles['undo']}>
      {hasAnswers && (
        <Button look="link" onClick={() => deleteAnswers(course, choose)}>
          {pack ? 'Delete my answers to this course' : 'Delete my practice answers'}
        </Button>
      )}
      {last && (
        <span>
          {` ${count(last.answers.length, 'answer')} deleted. `}
          {pack && 'If you answer again, your teacher sees that it was not your first answer. '}
          {joinsTexts(last, answers) && 'Undo adds the deleted text to your new text. '}
          <Button onClick={() => undoDeletion(last)}>Undo</Button>
        </span>
      )}
      {hasCode && (hasAnswers || last) && (
        <span className={styles['soft']}>
          {' Your code is not deleted. “Start again” resets it on an assignment’s page.'}
        </span>
      )}
    </p>
  );
}
