/** The open course above one of its sketches, or a warning that an answer would not count. */
import { useStore } from 'zustand';
import type { SketchLink } from '../../../../sim-core/sketches/notation/link.ts';
import { AnswersNotice } from '../../../panels/notices/AnswersNotice.tsx';
import { StepPosition } from '../../../panels/notices/CourseStrip.tsx';
import { course } from '../../../session/course.ts';
import { findSketchStop } from './course-sketch.ts';
import { useCourseSketch } from './use-course-sketch.ts';
import styles from '../../../panels/notices/banners.module.css';

export function CourseBar({ link }: { readonly link: SketchLink }) {
  const { open } = useStore(course);
  const next = useCourseSketch(link)?.next;
  if (link.step === undefined || link.embed) return null;
  const stop = open && findSketchStop(link, open);
  if (open && stop && next) {
    return (
      <div className={styles['banners']}>
        <StepPosition open={open} stop={stop} next={next} />
        <AnswersNotice />
      </div>
    );
  }
  const [courseId = ''] = link.step.split('/');
  return (
    <div className={styles['banners']}>
      <div role="status" className={styles['notice']}>
        <p>
          {stop ? 'The course has another sketch here' : 'This sketch’s course is not open'}, so
          your answers are not stored.
        </p>
        {stop ? (
          <a href={stop.sketches?.[(link.number ?? 1) - 1] ?? stop.href}>
            Open the course’s sketch
          </a>
        ) : (
          <a href={`#/teach?course=${encodeURIComponent(courseId)}`}>Open the course</a>
        )}
      </div>
    </div>
  );
}
