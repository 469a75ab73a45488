/** Storage warning for the user's answers, shown wherever the user can answer a question. */
import { useStore } from 'zustand';
import { notebook, studentName } from '../../session/answers/notebook.ts';
import { saveAnswers, createSubmission } from './save-answers.ts';
import { SaveButton, StorageNotice } from './StorageNotice.tsx';

export function AnswersNotice() {
  const { answers } = useStore(notebook);
  return (
    <StorageNotice stored={notebook} subject="Your answers">
      {answers.length > 0 && (
        <SaveButton onClick={() => saveAnswers(createSubmission(studentName.getState(), answers))}>
          Save answers as a file
        </SaveButton>
      )}
    </StorageNotice>
  );
}
