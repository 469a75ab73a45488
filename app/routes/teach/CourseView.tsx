/** Course page. Lists the steps, marks the answered ones and links to the next. */
import { useEffect, useRef } from 'react';
import { useStore } from 'zustand';
import { COURSES } from '../../../scenarios/courses/all.ts';
import type { Reading } from '../../../sim-core/lesson/lesson.ts';
import {
  isView,
  listNumberedSteps,
  type Pack,
  type Step,
} from '../../../sim-core/teaching/pack.ts';
import { SafeText } from '../../ui/controls/SafeText.tsx';
import { enterCourse } from '../../session/courses/enter-course.ts';
import { openedViews } from '../../session/courses/opened-views.ts';
import { getStepTarget } from '../../session/courses/targets.ts';
import { isLecturersCopy, withholdsCopy } from '../../session/courses/withholding.ts';
import { notebook } from '../../session/answers/notebook.ts';
import { course, leaveCourse } from '../../session/course.ts';
import { linkToCourseStep } from '../../session/next-lesson.ts';
import { Button } from '../../ui/controls/Button.tsx';
import { useWork } from './code/work.ts';
import { packToDraft, switchDraft } from './editor/draft.ts';
import { goTo } from './scrolling.ts';
import { SubmitAnswers } from './SubmitAnswers.tsx';
import { OwnQuestion } from './OwnQuestion.tsx';
import { findSolvedCopy, storePack, packFiles, packs } from '../../session/courses/packs.ts';
import { PacksNotice } from './PacksNotice.tsx';
import { findStepLink, getAvailableSteps, isAnswered, isOpened } from './progress.ts';
import { listReadings } from './readings.ts';
import { SketchProgress } from './sketches/SketchProgress.tsx';
import controls from '../../ui/style/controls.module.css';
import styles from './parts/teach.module.css';

const OWN_ROUTES = /(#\/tour|#\/assignments\?open=[a-z-]+)/;

export interface CourseViewProps {
  readonly pack: Pack;
  /** Index among the numbered steps of the one that the URL names. May not match any step. */
  readonly step: number;
  /** True if the URL names the section “Hand in”. */
  readonly showsHandIn: boolean;
}

export function CourseView({ pack, step, showsHandIn }: CourseViewProps) {
  const answers = useWork([pack]);
  const opened = useStore(openedViews);
  // Viewing a course enters it, so that its lessons link to the next step.
  useEffect(() => enterCourse(pack), [pack]);
  useEffect(() => {
    if (showsHandIn) document.getElementById('hand-in')?.scrollIntoView({ block: 'center' });
  }, [showsHandIn]);
  const available = getAvailableSteps(pack);
  const isDone = (one: Step) => isAnswered(one, pack, answers) || isOpened(one, pack, opened);
  const done = available.filter(isDone).length;
  const next = available.find((one) => !isDone(one));
  const named = listNumberedSteps(pack)[step];
  const hasViews = available.some(isView);
  return (
    <>
      <PacksNotice />
      <IgnoredNotice pack={pack} />
      <SolvedCopy pack={pack} />
      <h1>{pack.title}</h1>
      {pack.text && <p className={styles['own']}>{pack.text}</p>}
      <p className={styles['progress']}>
        <progress max={available.length} value={done} aria-label={hasViews ? 'Done' : 'Answered'} />
        <span>{`${done} of ${available.length} ${hasViews ? 'done' : 'answered'}`}</span>
        {next && (
          <ContinueButton
            pack={pack}
            href={findStepLink(next, pack, answers)}
            index={pack.steps.indexOf(next)}
            hasStarted={done > 0}
          />
        )}
      </p>
      <ol className={styles['steps']}>
        {pack.steps.map((one, index) => (
          <StepRow
            key={index}
            pack={pack}
            step={one}
            isNext={one === next}
            href={findStepLink(one, pack, answers)}
            isNamed={one === named}
            isDone={isDone(one)}
          />
        ))}
      </ol>
      <SubmitAnswers pack={pack} />
      <CourseActions pack={pack} />
    </>
  );
}

/** Warns about pack fields that this version cannot show, such as newer or hand-written ones. */
function IgnoredNotice({ pack }: { readonly pack: Pack }) {
  const { ignored } = useStore(packs);
  if (ignored?.id !== pack.id || ignored.notices.length === 0) return null;
  return (
    <p role="status" className={styles['notice']}>
      <SafeText text={ignored.notices.join(' ')} />
    </p>
  );
}

/** Lets a teacher who has opened the students' copy return to the copy with solutions. */
export function SolvedCopy({ pack }: { readonly pack: Pack }) {
  const solved = useStore(packFiles, (files) => findSolvedCopy(pack, files));
  if (!solved) return null;
  return (
    <p role="status" className={styles['notice']}>
      This copy of the course lacks solutions. Your earlier copy has them and is still stored.{' '}
      <Button onClick={() => storePack(solved)}>Use the copy with solutions</Button>
    </p>
  );
}

interface ContinueButtonProps {
  readonly pack: Pack;
  readonly href: string | null;
  readonly index: number;
  readonly hasStarted: boolean;
}

/** Links to the next step, or scrolls to it if it is a teacher's question on this page. */
function ContinueButton({ pack, href, index, hasStarted }: ContinueButtonProps) {
  const label = hasStarted ? 'Continue' : 'Start';
  if (href) {
    return (
      <a href={linkToStep(href, pack)} className={controls['primary']}>
        {label}
      </a>
    );
  }
  const show = () => document.getElementById(`step-${index + 1}`)?.scrollIntoView();
  return (
    <Button look="primary" onClick={show}>
      {label}
    </Button>
  );
}

function linkToStep(href: string, { id, steps }: Pack): string {
  return linkToCourseStep(
    href,
    steps.flatMap((step) => (isView(step) ? [] : (getStepTarget(step, id)?.href ?? []))),
  );
}

interface StepProps {
  readonly pack: Pack;
  readonly step: Step;
  readonly href: string | null;
  readonly isNext: boolean;
  /** True if the URL names this step. */
  readonly isNamed: boolean;
  readonly isDone: boolean;
}

function StepRow({ pack, step, href, isNext, isNamed, isDone }: StepProps) {
  const row = useRef<HTMLLIElement>(null);
  useEffect(() => {
    if (isNamed) row.current?.scrollIntoView({ block: 'center' });
  }, [isNamed]);
  const id = `step-${pack.steps.indexOf(step) + 1}`;
  if ('heading' in step) {
    return (
      <li ref={row} id={id} className={styles['part']}>
        <h2>{step.heading}</h2>
        <TeacherNote step={step} />
        <Readings readings={listReadings(pack.steps, step)} />
      </li>
    );
  }
  const target = getStepTarget(step, pack.id);
  return (
    <li ref={row} id={id} data-done={isDone || undefined} data-next={isNext || undefined}>
      <StatusMark step={step} isDone={isDone} isNext={isNext} />
      <div>
        {target && (
          <h3>
            {href === null ? target.title : <a href={linkToStep(href, pack)}>{target.title}</a>}
            {target.note !== '' && <small>{target.note}</small>}
          </h3>
        )}
        {'question' in step && <OwnQuestion pack={pack} question={step} />}
        {target && target.question !== '' && <p className={styles['soft']}>{target.question}</p>}
        <TeacherNote step={step} />
        {'sketch' in step && <SketchProgress pack={pack} step={step} />}
      </div>
    </li>
  );
}

function Readings({ readings }: { readonly readings: readonly Reading[] }) {
  if (readings.length === 0) return null;
  return (
    <details className={styles['readings']}>
      <summary>{`Readings (${readings.length})`}</summary>
      <ul>
        {readings.map(({ title, url }) => (
          <li key={url}>
            <a href={url} target="_blank" rel="noreferrer">
              {title}
            </a>
          </li>
        ))}
      </ul>
    </details>
  );
}

/** The teacher's note, shown verbatim. Only the routes of the tour and assignments become links. */
function TeacherNote({ step: { text, minutes } }: { readonly step: Step }) {
  if (text === undefined && minutes === undefined) return null;
  // The pattern captures, so every second piece is a route.
  const pieces = text?.split(OWN_ROUTES) ?? [];
  return (
    <p className={styles['own']}>
      {pieces.map((piece, index) => (
        <span key={index}>{index % 2 === 1 ? <a href={piece}>{piece}</a> : piece}</span>
      ))}
      {minutes !== undefined && <small>{minutes} min</small>}
    </p>
  );
}

/** Shows the status as a symbol and as text, so that colour is not the only signal. */
function StatusMark({ step, isDone, isNext }: Pick<StepProps, 'step' | 'isDone' | 'isNext'>) {
  const state = isView(step) ? 'opened' : 'answered';
  const label = isDone ? state : isNext ? 'next' : `not ${state}`;
  return (
    <span className={styles['sign']} title={label}>
      <span aria-hidden="true">{isDone ? '✓' : isNext ? '→' : ''}</span>
      <span className={controls['hidden']}>{label}</span>
    </span>
  );
}

function CourseActions({ pack }: { readonly pack: Pack }) {
  const isOpen = useStore(course, ({ open }) => open?.id === pack.id);
  const isMine = isLecturersCopy(pack);
  const { answers } = useStore(notebook);
  const isWithheld = withholdsCopy(pack, answers, COURSES.includes(pack));
  const copy = () => {
    const title = `${pack.title} (copy)`;
    switchDraft(isMine ? packToDraft(pack, pack.id) : packToDraft({ ...pack, title }));
    goTo('#/teach?make');
  };
  return (
    <p className={styles['ways']}>
      {!isWithheld && (
        <Button onClick={copy}>{isMine ? 'Edit this course' : 'Copy and edit'}</Button>
      )}
      <a href={`#/teach?course=${pack.id}&grade`} className={controls['button']}>
        Grade a class
      </a>
      {isOpen && (
        <Button
          onClick={() => {
            leaveCourse();
            goTo('#/teach');
          }}
        >
          Leave the course
        </Button>
      )}
    </p>
  );
}
