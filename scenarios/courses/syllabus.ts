/** A fourteen-week course in the order of a typical university syllabus. */
import type { Pack, Step } from '../../sim-core/teaching/pack.ts';
import { prose } from '../shared/vocabulary.ts';
import { createLessonStep } from './lesson-step.ts';
import { CLASSIC_NOTES, WEEKS, type Week } from './syllabus-weeks.ts';

export const SYLLABUS: Pack = {
  id: 'syllabus',
  title: 'Distributed systems: a standard syllabus',
  text: prose`Fourteen weeks, from failure models to Byzantine faults. Each week has learning goals
    and readings, and six weeks have a coding assignment. Students can read and edit the code of
    every classic algorithm.`,
  steps: [...WEEKS.flatMap(listSteps), ...listAssignments()],
};

/** The assignments come last, because links refer to the released steps by their numbers. */
function listAssignments(): readonly Step[] {
  const steps = WEEKS.flatMap(({ title, assignment }, index) => {
    return assignment ? [{ assignment, text: `For week ${index + 1}: ${title}.` }] : [];
  });
  return [{ heading: 'Coding assignments', text: 'Your submission includes your code.' }, ...steps];
}

function listSteps(week: Week, index: number): readonly Step[] {
  const { title, goals, lessons, sketches = [], assignment } = week;
  const steps = lessons.split(' ').map((name): Step => {
    if (name.includes('/')) return createLessonStep(name);
    return { lesson: `classics/${name}`, text: CLASSIC_NOTES[name] ?? '' };
  });
  const task = assignment ? `\n\nCoding assignment: #/assignments?open=${assignment}` : '';
  return [
    { heading: `${index + 1}. ${title}`, text: `Goals: ${goals}${task}` },
    ...steps,
    ...sketches,
  ];
}
