/** The open course's view of the sketch on the screen. */
import { useEffect } from 'react';
import { useStore } from 'zustand';
import type { SketchLink } from '../../../../sim-core/sketches/notation/link.ts';
import { course } from '../../../session/course.ts';
import { notebook } from '../../../session/answers/notebook.ts';
import { reportPageError } from '../../../ui/failures/page-error.ts';
import { load, trackWork } from '../../../ui/page/loads.ts';
import { findCourseSketch, type CourseSketch } from './course-sketch.ts';

export type { CourseSketch };

/** Returns null if the link is not a step of the open course. */
export function useCourseSketch(link: SketchLink): CourseSketch | null {
  const { open } = useStore(course);
  const { answers } = useStore(notebook);
  return open && findCourseSketch(link, open, answers);
}

/** Enters the course that a sketch's link names, if this browser has it. */
export function useOwnCourse({ step }: SketchLink): void {
  const id = step?.split('/')[0];
  useEffect(() => {
    if (id === undefined || id === course.getState().open?.id) return;
    const entering = loadEntry().then(({ enterStoredCourse }) => enterStoredCourse(id));
    trackWork(entering).catch(reportPageError);
  }, [id]);
}

const loadEntry = load(() => import('../../../session/courses/enter-course.ts'));
