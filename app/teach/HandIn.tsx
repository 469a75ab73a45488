/**
 * Submission form. A student saves their answers as a file or a link, with an optional name. The
 * page sends nothing.
 */
import { useEffect, useId, useState } from 'react';
import { useStore } from 'zustand';
import { count } from '../../sim-core/base/numbers-in-words.ts';
import type { GivenAnswer } from '../../sim-core/teaching/answer.ts';
import { linkOfAnswers, LONGEST_NAME, type HandedIn } from '../../sim-core/teaching/handed-in.ts';
import { LONGEST_PACKED } from '../../sim-core/teaching/in-link.ts';
import type { Pack } from '../../sim-core/teaching/pack.ts';
import { currentTime, saveAnswers, toHandIn } from '../panels/notices/save-answers.ts';
import { StorageNotice } from '../panels/notices/StorageNotice.tsx';
import { mergeAnswers, notebook, studentName, updateAnswers } from '../session/notebook.ts';
import { Copied } from '../share/Copied.tsx';
import { answersIn } from './progress.ts';
import controls from '../style/controls.module.css';
import styles from './teach.module.css';

export interface HandInProps {
  /** Null to submit all answers, whatever their course. */
  readonly pack: Pack | null;
}

export function HandIn({ pack }: HandInProps) {
  const { answers, unreadable } = useStore(notebook);
  const name = useStore(studentName);
  const isSaved = useStore(notebook.status, ({ problem }) => problem === null);
  const isNameSaved = useStore(studentName.status, ({ problem }) => problem === null);
  const id = useId();
  const mine = pack ? answersIn(pack, answers) : answers;
  const where = isSaved && isNameSaved ? ', stored only on this device' : '';
  return (
    <section aria-labelledby={`${id}-title`} className={styles['hand-in']}>
      <h2 id={`${id}-title`}>Hand in</h2>
      <StorageNotice stored={notebook} subject="Your answers" />
      {isSaved && <StorageNotice stored={studentName} subject="Your name" />}
      {unreadable.length > 0 && (
        <p className={styles['notice']}>
          {'This version of Lightcone cannot read ' +
            `${count(unreadable.length, 'stored answer')}. The data has not been deleted, but ` +
            'it will not be submitted.'}
        </p>
      )}
      {mine.length === 0 ? (
        <p className={styles['soft']}>
          You have no answers here yet. To continue from a file that you saved, drop it onto this
          page.
        </p>
      ) : (
        <>
          <p className={styles['soft']}>
            {`${count(mine.length, 'answer')}${where}. Send your teacher a file or a link to ` +
              'submit. Browsers can clear their storage, so save a file: it also restores your ' +
              'answers.'}
          </p>
          <label htmlFor={id}>Your name or number, if your teacher wants one</label>
          <input
            id={id}
            className={controls['field']}
            maxLength={LONGEST_NAME}
            autoComplete="off"
            value={name}
            onChange={({ target }) => studentName.update(() => target.value)}
          />
          <WaysToHandIn handed={toHandIn(name, mine, pack?.id)} />
        </>
      )}
      <Forget answers={answers} />
    </section>
  );
}

function WaysToHandIn({ handed }: { readonly handed: HandedIn }) {
  const [saved, setSaved] = useState(currentTime);
  useEffect(() => notebook.subscribe(() => setSaved(currentTime())), []);
  const link = linkOfAnswers({ ...handed, saved });
  return (
    <>
      <button type="button" className={controls['primary']} onClick={() => saveAnswers(handed)}>
        Save as a file
      </button>
      {link.length <= LONGEST_PACKED ? (
        <Copied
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

const NOTHING = { answers: [] as readonly GivenAnswer[], name: '' };

/** Deletes all answers, for use on a shared device. */
function Forget({ answers }: { readonly answers: readonly GivenAnswer[] }) {
  const [forgotten, setForgotten] = useState(NOTHING);
  const forgetAll = () => {
    notebook.sync();
    studentName.sync();
    setForgotten({ answers: notebook.getState().answers, name: studentName.getState() });
    updateAnswers(() => []);
    studentName.update(() => '');
  };
  const undo = () => {
    updateAnswers((stored) => mergeAnswers([], stored, forgotten.answers));
    studentName.update((stored) => stored || forgotten.name);
    setForgotten(NOTHING);
  };
  return (
    <p role="status" className={styles['undo']}>
      {answers.length > 0 && (
        <button type="button" className={controls['link']} onClick={forgetAll}>
          Delete all my answers
        </button>
      )}
      {answers.length === 0 && forgotten.answers.length > 0 && (
        <>
          {count(forgotten.answers.length, 'answer')} deleted.{' '}
          <button type="button" className={controls['button']} onClick={undo}>
            Undo
          </button>
        </>
      )}
    </p>
  );
}
