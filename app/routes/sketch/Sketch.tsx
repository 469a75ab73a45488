/** The sketch screen: a few typed rows, their figure, and the answers or the questions. */
import { useLayoutEffect, useMemo } from 'react';
import { useStore } from 'zustand';
import { readSketchLink, writeSketchLink } from '../../../sim-core/sketches/notation/link.ts';
import { toFullUrl } from '../../session/build-link.ts';
import { present, presenting } from '../../session/presenting.ts';
import { SafeText } from '../../ui/controls/SafeText.tsx';
import { Section } from '../../ui/failures/Section.tsx';
import { Magnified } from '../lab/Magnified.tsx';
import { Actions } from './Actions.tsx';
import { useCourseSketch, useOwnCourse } from './course/use-course-sketch.ts';
import { Editor } from './Editor.tsx';
import { Figure } from './Figure.tsx';
import { Header } from './Header.tsx';
import { changeLink, completeLink } from './navigation.ts';
import { Questions } from './Questions.tsx';
import styles from './sketch.module.css';
import { Slides } from './Slides.tsx';
import { useExercise, useSolved } from './use-exercise.ts';

export function Sketch({ query }: { readonly query: string }) {
  const given = useMemo(() => readSketchLink(query), [query]);
  const named = useMemo(() => completeLink(given), [given]);
  const course = useCourseSketch(named);
  const isWithheld = course?.isWithheld === true;
  const link = useMemo(() => (isWithheld ? { ...named, ask: true } : named), [named, isWithheld]);
  useOwnCourse(link);
  const { solved, problem } = useSolved(link);
  const canPresent = problem === null && !link.embed && !isWithheld;
  const isPresented = useStore(presenting, ({ on }) => on) && canPresent;
  useLayoutEffect(() => {
    // The presentation would otherwise replace the marks after Check.
    if (isWithheld) present(false);
  }, [isWithheld, query]);
  const exercise = useExercise(link, solved, course, isPresented);
  const question = link.ask ? link.text : null;
  useLayoutEffect(() => void scrollTo(0, 0), [question]);
  useLayoutEffect(() => {
    // A reload or Back must not draw another sketch, or show one that was typed since.
    if (given.text === undefined) changeLink(link);
  }, [given, link]);
  const isEditing = !isPresented && !link.embed && (problem !== null || !(link.ask || course));
  const page = (
    <div
      className={styles['page']}
      data-mode={link.embed ? 'framed' : isPresented ? 'large' : 'whole'}
    >
      {!link.embed && !isPresented && <Header link={link} exercise={exercise} course={course} />}
      <main className={styles[isEditing ? 'editing' : 'answering']} data-kind={solved?.sketch.kind}>
        {isEditing && <Editor link={link} kind={solved?.sketch.kind} problem={problem} />}
        {!isEditing && problem && (
          <p role="alert" className={styles['problem']}>
            <SafeText text={problem.error} />
          </p>
        )}
        {exercise && (
          <Section name="The sketch" about={exercise.sketch}>
            <Figure exercise={exercise} isStale={problem !== null} />
            <Questions key={question} exercise={exercise} showsWarnings={isEditing}>
              {!isPresented && <Actions exercise={exercise} course={course} />}
            </Questions>
          </Section>
        )}
      </main>
      {isPresented && exercise && <Slides exercise={exercise} course={course} />}
      {link.embed && (
        <a
          className={styles['full']}
          href={toFullUrl(writeSketchLink({ ...link, embed: false, theme: undefined }))}
          target="_blank"
          rel="noopener"
        >
          Open in Lightcone <span aria-hidden>↗</span>
        </a>
      )}
    </div>
  );
  return isPresented ? <Magnified content="tall">{page}</Magnified> : page;
}
