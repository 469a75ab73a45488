/** An assignment's place in the open course, and the links to the course and its next step. */
import { useStore } from 'zustand';
import controls from '../../../ui/style/controls.module.css';
import { course } from '../../../session/course.ts';
import { linkToCourseStep } from '../../../session/next-lesson.ts';
import styles from './workbench.module.css';

export interface CourseStep {
  readonly course: { readonly title: string; readonly href: string };
  /** "Step 3 of 19". */
  readonly label: string;
  readonly next: string | null;
  /** The teacher's note, or ''. */
  readonly text: string;
}

/** @param name the name of the draft, which is also the last field of the step's link */
export function useCourseStep(name: string): CourseStep | null {
  const { open } = useStore(course);
  const links = open?.stops.map(({ href }) => href) ?? [];
  const index = links.findIndex((href) => {
    return /^#\/assignments\?(?:.*&)?open=(.*)$/.exec(href)?.[1] === name;
  });
  if (!open || index < 0) return null;
  const next = links.slice(index).find((href) => href !== links[index]);
  return {
    course: { title: open.title, href: `#/teach?course=${open.id}` },
    label: `Step ${index + 1} of ${links.length}`,
    next: next === undefined ? null : linkToCourseStep(next, links),
    text: open.stops[index]?.text ?? '',
  };
}

export function ParentLink({ step }: { readonly step: CourseStep | null }) {
  return <a href={step?.course.href ?? '#/assignments'}>{step?.course.title ?? 'Assignments'}</a>;
}

export function NextStep({ step }: { readonly step: CourseStep }) {
  return (
    <nav aria-label="Course" className={styles['course']}>
      {step.label}
      <a className={controls['button']} href={step.next ?? step.course.href}>
        {step.next === null ? 'Back to the course' : 'Next step'}
      </a>
    </nav>
  );
}
