/**
 * Submission form. A student saves their answers as a file or a link, with an optional name. The
 * page sends nothing.
 */
import { useId, useState } from 'react';
import { useStore } from 'zustand';
import { count, formatList } from '../../../sim-core/base/text/format.ts';
import type { StudentAnswer } from '../../../sim-core/teaching/answer.ts';
import {
  writeAnswersLink,
  MAX_NAME_LENGTH,
  type StudentAnswers,
} from '../../../sim-core/teaching/submission.ts';
import { MAX_PACKED_LENGTH } from '../../../sim-core/teaching/packed-text.ts';
import type { Pack } from '../../../sim-core/teaching/pack.ts';
import { currentTime, saveAnswers, createSubmission } from '../../panels/notices/save-answers.ts';
import { StorageNotice } from '../../panels/notices/StorageNotice.tsx';
import { notebook, noteName, studentName } from '../../session/answers/notebook.ts';
import { CopyField } from '../../panels/share/CopyField.tsx';
import { Button } from '../../ui/controls/Button.tsx';
import { findUnsavedCode, useWork } from './code/work.ts';
import { listPacks, packs } from '../../session/courses/packs.ts';
import { DeleteAnswers } from './DeleteAnswers.tsx';
import { UncheckedSketches } from './sketches/UncheckedSketches.tsx';
import { getCourseAnswers } from './progress.ts';
import controls from '../../ui/style/controls.module.css';
import styles from './parts/teach.module.css';

export interface SubmitAnswersProps {
  /** Null to submit all answers, whatever their course. */
  readonly pack: Pack | null;
}

export function SubmitAnswers({ pack }: SubmitAnswersProps) {
  const { answers, unreadable } = useStore(notebook);
  const name = useStore(studentName);
  const isSaved = useStore(notebook.status, ({ problem }) => problem === null);
  const isNameSaved = useStore(studentName.status, ({ problem }) => problem === null);
  const id = useId();
  const { opened } = useStore(packs);
  const work = useWork(pack ? [pack] : listPacks(opened));
  const mine = pack ? getCourseAnswers(pack, work) : work;
  const unsavedCode = findUnsavedCode(mine);
  const where = isSaved && isNameSaved && !unsavedCode ? ', stored only on this device' : '';
  return (
    <section id="hand-in" aria-labelledby={`${id}-title`} className={styles['hand-in']}>
      <h2 id={`${id}-title`}>Hand in</h2>
      <StorageNotice stored={notebook} subject="Your answers" />
      {isSaved && <StorageNotice stored={studentName} subject="Your name" />}
      {isSaved && unsavedCode && <StorageNotice stored={unsavedCode} subject="Your code" />}
      {unreadable.length > 0 && (
        <p className={styles['notice']}>
          {'This version of Lightcone cannot read ' +
            `${count(unreadable.length, 'stored answer')}. The data has not been deleted, but ` +
            'it will not be submitted.'}
        </p>
      )}
      {pack && <UncheckedSketches pack={pack} />}
      {mine.length === 0 ? (
        <p className={styles['soft']}>
          You have no answers here yet. To continue from a file that you saved, drop it onto this
          page.
        </p>
      ) : (
        <>
          <p className={styles['soft']}>
            {`${describeWork(mine)}${where}. Send your teacher a file or a link to ` +
              'submit. Browsers can clear their storage, so save a file: it also restores your ' +
              'answers.'}
          </p>
          <label htmlFor={id}>Your name or number, if your teacher wants one</label>
          <input
            id={id}
            className={controls['field']}
            maxLength={MAX_NAME_LENGTH}
            autoComplete="off"
            value={name}
            onChange={({ target }) => noteName(name, target.value)}
          />
          <SubmitOptions handed={createSubmission(name, mine, pack?.id)} />
        </>
      )}
      <DeleteAnswers pack={pack} hasCode={work.length > answers.length} />
    </section>
  );
}

function describeWork(work: readonly StudentAnswer[]): string {
  const code = work.filter((one) => 'assignment' in one).length;
  return formatList([
    ...(work.length > code ? [count(work.length - code, 'answer')] : []),
    ...(code > 0 ? [`your code for ${count(code, 'assignment')}`] : []),
  ]).replace(/^y/, 'Y');
}

function SubmitOptions({ handed }: { readonly handed: StudentAnswers }) {
  // The link's time is that of the last change to its answers.
  const content = JSON.stringify(handed.answers);
  const [{ saved, shown }, setStamp] = useState(() => ({ saved: currentTime(), shown: content }));
  if (shown !== content) setStamp({ saved: currentTime(), shown: content });
  const link = writeAnswersLink({ ...handed, saved });
  return (
    <>
      <Button look="primary" onClick={() => saveAnswers(handed)}>
        Save as a file
      </Button>
      {link.length <= MAX_PACKED_LENGTH ? (
        <CopyField
          name="Link"
          text={`${location.href.replace(/#.*/s, '')}${link}`}
          hint="The same answers, for an email or a form."
        />
      ) : (
        <p className={styles['soft']}>These answers are too large for a link. Submit the file.</p>
      )}
    </>
  );
}
