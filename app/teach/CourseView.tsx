/** Course page. Lists the steps, marks the answered ones and links to the next. */
import { useEffect, useRef } from 'react';
import { useStore } from 'zustand';
import type { Pack, Step } from '../../sim-core/teaching/pack.ts';
import { Said } from '../controls/Said.tsx';
import { course, enterCourse, leaveCourse } from '../session/course.ts';
import { notebook } from '../session/notebook.ts';
import { draftOf, switchDraft } from './draft.ts';
import { goTo } from './scrolling.ts';
import { HandIn } from './HandIn.tsx';
import { OwnQuestion } from './OwnQuestion.tsx';
import { findSolvedCopy, keepPack, packFiles, packs } from './packs.ts';
import { PacksNotice } from './PacksNotice.tsx';
import { askingSteps, isAnswered, wayOf } from './progress.ts';
import controls from '../style/controls.module.css';
import styles from './teach.module.css';

export interface CourseViewProps {
  readonly pack: Pack;
  /** Index of the step named in the URL. May not match any step. */
  readonly step: number;
}

export function CourseView({ pack, step }: CourseViewProps) {
  const { answers } = useStore(notebook);
  // Viewing a course enters it, so that its lessons link to the next step.
  useEffect(() => enterCourse(pack), [pack]);
  const asking = askingSteps(pack);
  const done = asking.filter((one) => isAnswered(one, pack, answers)).length;
  const next = asking.find((one) => !isAnswered(one, pack, answers));
  return (
    <>
      <PacksNotice />
      <Ignored pack={pack} />
      <SolvedCopy pack={pack} />
      <h1>{pack.title}</h1>
      {pack.text && <p className={styles['own']}>{pack.text}</p>}
      <p className={styles['progress']}>
        <progress max={asking.length} value={done} aria-label="Answered" />
        <span>
          {done} of {asking.length} answered
        </span>
        {next && <GoOn step={next} index={pack.steps.indexOf(next)} hasStarted={done > 0} />}
      </p>
      <ol className={styles['steps']}>
        {pack.steps.map((one, place) => (
          <StepOf
            key={place}
            pack={pack}
            step={one}
            isNext={one === next}
            isNamed={place === step}
            isDone={isAnswered(one, pack, answers)}
          />
        ))}
      </ol>
      <HandIn pack={pack} />
      <Ways pack={pack} />
    </>
  );
}

/** Warns about pack fields that this version cannot show, such as newer or hand-written ones. */
function Ignored({ pack }: { readonly pack: Pack }) {
  const { ignored } = useStore(packs);
  if (ignored?.id !== pack.id || ignored.notices.length === 0) return null;
  return (
    <p role="status" className={styles['notice']}>
      <Said text={ignored.notices.join(' ')} />
    </p>
  );
}

/** A teacher who previews the students' copy can return to their own. */
function SolvedCopy({ pack }: { readonly pack: Pack }) {
  const solved = useStore(packFiles, (files) => findSolvedCopy(pack, files));
  if (!solved) return null;
  return (
    <p role="status" className={styles['notice']}>
      This copy of the course lacks solutions. Your earlier copy has them and is still stored.{' '}
      <button type="button" className={controls['button']} onClick={() => keepPack(solved)}>
        Use the copy with solutions
      </button>
    </p>
  );
}

interface GoOnProps {
  readonly step: Step;
  readonly index: number;
  readonly hasStarted: boolean;
}

/** Links to the next step, or scrolls to it if it is a teacher's question on this page. */
function GoOn({ step, index, hasStarted }: GoOnProps) {
  const words = hasStarted ? 'Continue' : 'Start';
  const href = wayOf(step)?.href;
  if (href) {
    return (
      <a href={href} className={controls['primary']}>
        {words}
      </a>
    );
  }
  const show = () => document.getElementById(`step-${index + 1}`)?.scrollIntoView();
  return (
    <button type="button" className={controls['primary']} onClick={show}>
      {words}
    </button>
  );
}

interface StepProps {
  readonly pack: Pack;
  readonly step: Step;
  readonly isNext: boolean;
  /** True if the URL names this step. */
  readonly isNamed: boolean;
  readonly isDone: boolean;
}

function StepOf({ pack, step, isNext, isNamed, isDone }: StepProps) {
  const row = useRef<HTMLLIElement>(null);
  useEffect(() => {
    if (isNamed) row.current?.scrollIntoView({ block: 'center' });
  }, [isNamed]);
  const id = `step-${pack.steps.indexOf(step) + 1}`;
  if ('heading' in step) {
    return (
      <li ref={row} id={id} className={styles['part']}>
        <h2>{step.heading}</h2>
        <Beside step={step} />
      </li>
    );
  }
  const way = wayOf(step);
  return (
    <li ref={row} id={id} data-done={isDone || undefined} data-next={isNext || undefined}>
      <Sign isDone={isDone} isNext={isNext} />
      <div>
        {way && (
          <h3>
            {way.href === null ? way.title : <a href={way.href}>{way.title}</a>}
            {way.note !== '' && <small>{way.note}</small>}
          </h3>
        )}
        {'question' in step && <OwnQuestion pack={pack} question={step} />}
        {way && way.question !== '' && <p className={styles['soft']}>{way.question}</p>}
        <Beside step={step} />
      </div>
    </li>
  );
}

/** The teacher's note, shown verbatim. */
function Beside({ step: { text, minutes } }: { readonly step: Step }) {
  if (text === undefined && minutes === undefined) return null;
  return (
    <p className={styles['own']}>
      {text}
      {minutes !== undefined && <small>{minutes} min</small>}
    </p>
  );
}

/** Shows the status as a symbol and as text, so that colour is not the only signal. */
function Sign({ isDone, isNext }: { readonly isDone: boolean; readonly isNext: boolean }) {
  const words = isDone ? 'answered' : isNext ? 'next' : 'not answered';
  return (
    <span className={styles['sign']} title={words}>
      <span aria-hidden="true">{isDone ? '✓' : isNext ? '→' : ''}</span>
      <span className={controls['hidden']}>{words}</span>
    </span>
  );
}

function Ways({ pack }: { readonly pack: Pack }) {
  const isOpen = useStore(course, ({ open }) => open?.id === pack.id);
  // Only the author's copy of a course has the solutions.
  const isMine = pack.solutions !== undefined;
  const copy = () => {
    const title = `${pack.title} (copy)`;
    switchDraft(isMine ? draftOf(pack, pack.id) : draftOf({ ...pack, title }));
    goTo('#/teach?make');
  };
  return (
    <p className={styles['ways']}>
      <button type="button" className={controls['button']} onClick={copy}>
        {isMine ? 'Edit this course' : 'Copy and edit'}
      </button>
      {isOpen && (
        <button
          type="button"
          className={controls['button']}
          onClick={() => {
            leaveCourse();
            goTo('#/teach');
          }}
        >
          Leave the course
        </button>
      )}
    </p>
  );
}
