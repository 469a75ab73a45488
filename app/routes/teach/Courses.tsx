/** Course list. Shows the featured courses and those opened on this device. */
import { useStore } from 'zustand';
import { COURSES } from '../../../scenarios/courses/all.ts';
import { SEMESTER } from '../../../scenarios/courses/semester.ts';
import { count } from '../../../sim-core/base/text/format.ts';
import type { Pack } from '../../../sim-core/teaching/pack.ts';
import { course, leaveCourse } from '../../session/course.ts';
import { Button } from '../../ui/controls/Button.tsx';
import { useWork } from './code/work.ts';
import { SubmitAnswers } from './SubmitAnswers.tsx';
import { findPack, packs, removePack, undoRemoval } from '../../session/courses/packs.ts';
import { PacksNotice } from './PacksNotice.tsx';
import { getAvailableSteps, isAnswered } from './progress.ts';
import { ErrorNotice } from './parts/ErrorNotice.tsx';
import controls from '../../ui/style/controls.module.css';
import styles from './parts/teach.module.css';

export interface CoursesProps {
  readonly error: string | null;
}

export function Courses({ error }: CoursesProps) {
  const { opened } = useStore(packs);
  const openId = useStore(course, ({ open }) => open?.id);
  // The second fourteen-week course has a card only while the user is taking it.
  const featured = COURSES.filter((pack) => pack !== SEMESTER || pack.id === openId).filter(
    ({ id }) => !opened.some((one) => one.id === id),
  );
  return (
    <>
      {error !== null && <ErrorNotice sentence={error} />}
      <PacksNotice />
      <MissingCourse />
      <h1>Courses</h1>
      <p className={styles['lead']}>
        A course is a sequence of lessons that ask you to predict before they explain. Take one on
        your own, or teach with it. There are also six{' '}
        <a href="#/assignments">coding assignments</a>.
      </p>
      <ul className={styles['courses']}>
        {[...opened, ...featured].map((pack) => (
          <CourseCard key={pack.id} pack={pack} />
        ))}
      </ul>
      <RemovalNotice />
      <section aria-labelledby="for-teachers">
        <h2 id="for-teachers">For teachers</h2>
        <p>
          To make your own course, pick lessons and assignments or add your own, put them in order,
          and add your notes and questions. Students open the course from a file or a link, and
          submit their answers the same way. You can also teach from{' '}
          <a href={`#/teach?course=${SEMESTER.id}`}>a course built around real systems</a>, which
          has weekly tasks and model answers.
        </p>
        <p>
          A student who reads this page’s source can find the answers to the lessons’ questions.
          Scores cannot be forged, though: the grader replays the run for each answer.
        </p>
        <p className={styles['ways']}>
          <a href="#/teach?make" className={controls['primary']}>
            Make a course
          </a>
          <a href="#/teach?grade" className={controls['button']}>
            Grade a class
          </a>
        </p>
      </section>
      <SubmitAnswers pack={null} />
    </>
  );
}

/**
 * Notice that lets the user leave the open course if its pack is missing. Such a course has no page
 * of its own.
 */
function MissingCourse() {
  const { open } = useStore(course);
  const { opened } = useStore(packs);
  if (!open || findPack(open.id, opened)) return null;
  return (
    <p role="status" className={styles['notice']}>
      {`You are in the course “${open.title}”, but this browser does not have its file.`}{' '}
      <Button onClick={() => leaveCourse()}>Leave the course</Button>
    </p>
  );
}

function CourseCard({ pack }: { readonly pack: Pack }) {
  const answers = useWork([pack]);
  const steps = getAvailableSteps(pack);
  const done = steps.filter((step) => isAnswered(step, pack, answers)).length;
  const minutes = pack.steps.reduce((sum, step) => sum + (step.minutes ?? 0), 0);
  const isOpened = packs.getState().opened.includes(pack);
  return (
    <li className={styles['course']}>
      <h2>
        <a href={`#/teach?course=${pack.id}`}>{pack.title}</a>
      </h2>
      {pack.text && <p className={styles['own']}>{pack.text}</p>}
      <p className={styles['facts']}>
        <span>{count(steps.length, 'step')}</span>
        {minutes > 0 && <span>{minutes} minutes</span>}
        {done > 0 && <span>{done} answered</span>}
        {isOpened && (
          <Button look="link" onClick={() => removePack(pack)}>
            Remove<span className={controls['hidden']}> {pack.title}</span>
          </Button>
        )}
      </p>
    </li>
  );
}

function RemovalNotice() {
  const { removal } = useStore(packs);
  return (
    <p role="status" className={styles['undo']}>
      {removal && (
        <>
          {removal.hasSolvedCopy
            ? 'The copy without solutions was removed. Your copy with solutions is still stored.'
            : 'The course was removed. Your answers are still stored.'}{' '}
          <Button onClick={undoRemoval}>Undo</Button>
        </>
      )}
    </p>
  );
}
