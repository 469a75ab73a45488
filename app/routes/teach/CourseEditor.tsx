/** Course editor. Edits the title and the steps, and offers ways to share the course. */
import { useState } from 'react';
import { useStore } from 'zustand';
import { count } from '../../../sim-core/base/text/format.ts';
import { MAX_LENGTHS } from '../../../sim-core/teaching/pack.ts';
import { SaveButton, StorageNotice } from '../../panels/notices/StorageNotice.tsx';
import { Button } from '../../ui/controls/Button.tsx';
import { AddStep } from './editor/AddStep.tsx';
import {
  canUndo,
  updateDraft,
  deleteEarlierDraft,
  drafts,
  emptyDraft,
  switchDraft,
  undoChange,
  type Draft,
} from './editor/draft.ts';
import { draftEdits } from './editor/draft-edits.ts';
import { ShareCourse } from './ShareCourse.tsx';
import { isBlank } from './editor/merge-drafts.ts';
import { Rows } from './editor/Rows.tsx';
import { completeDraft } from './editor/complete-draft.ts';
import { savePack } from './editor/save-course.ts';
import controls from '../../ui/style/controls.module.css';
import styles from './parts/teach.module.css';

export function CourseEditor() {
  const { draft, earlier } = useStore(drafts);
  const edits = useStore(draftEdits);
  const { problem } = useStore(drafts.status);
  const [announcement, announce] = useState('');
  const isEmpty = isBlank(draft);
  return (
    <>
      <h1>Make a course</h1>
      <p className={styles['ways']}>
        <Button disabled={!canUndo(edits, draft)} onClick={undoChange}>
          Undo
        </Button>
        <Button disabled={isEmpty} onClick={() => switchDraft(emptyDraft())}>
          Start over
        </Button>
        {!isEmpty && problem === null && (
          <span className={styles['soft']}>Your draft is stored on this device.</span>
        )}
      </p>
      <div className={styles['pinned']}>
        <StorageNotice stored={drafts} subject="Your draft">
          {!isEmpty && (
            <SaveButton onClick={() => savePack(completeDraft(draft))}>
              Save draft as a file
            </SaveButton>
          )}
        </StorageNotice>
      </div>
      {earlier.length > 0 && <EarlierDrafts earlier={earlier} />}
      <About draft={draft} />
      <h2>Steps</h2>
      <p role="status" className={controls['hidden']}>
        {announcement}
      </p>
      {draft.rows.length === 0 && (
        <p className={styles['soft']}>None yet. Add the first one below.</p>
      )}
      <Rows rows={draft.rows} announce={announce} />
      <AddStep />
      <ShareCourse draft={draft} />
    </>
  );
}

function EarlierDrafts({ earlier }: { readonly earlier: readonly Draft[] }) {
  return (
    <ul aria-label="Earlier drafts" className={styles['earlier']}>
      {earlier.map((draft, index) => {
        const title = draft.title || 'Untitled course';
        return (
          <li key={index} className={styles['ways']}>
            <span>{`Earlier draft: “${title}”, ${count(draft.rows.length, 'step')}`}</span>
            <Button look="link" onClick={() => switchDraft(draft)}>
              Open<span className={controls['hidden']}> {title}</span>
            </Button>
            <Button look="link" onClick={() => deleteEarlierDraft(draft)}>
              Delete<span className={controls['hidden']}> {title}</span>
            </Button>
          </li>
        );
      })}
    </ul>
  );
}

function About({ draft }: { readonly draft: Draft }) {
  return (
    <div className={styles['fields']}>
      <label>
        <span>Title</span>
        <input
          className={controls['field']}
          maxLength={MAX_LENGTHS.title}
          value={draft.title}
          onChange={({ target: { value } }) =>
            updateDraft((one) => ({ ...one, title: value }), 'title')
          }
        />
      </label>
      <label>
        <span>Introduction for students</span>
        <textarea
          className={controls['field']}
          rows={2}
          maxLength={MAX_LENGTHS.text}
          value={draft.text}
          onChange={({ target: { value } }) =>
            updateDraft((one) => ({ ...one, text: value }), 'text')
          }
        />
      </label>
    </div>
  );
}
