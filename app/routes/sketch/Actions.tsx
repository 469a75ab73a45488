/** The buttons below a sketch's questions: Check, Another one and Go live. */
import { useMemo } from 'react';
import { LEVEL_NAMES, LEVELS, type Level } from '../../../sim-core/sketches/notation/dice.ts';
import { StorageNotice } from '../../panels/notices/StorageNotice.tsx';
import { SHOWN_BEFORE } from '../../session/answers/shown-answers.ts';
import { wasSketchShown } from '../../session/answers/shown-sketches.ts';
import { Button } from '../../ui/controls/Button.tsx';
import { Segments } from '../../ui/controls/Segments.tsx';
import { takeFocus } from '../../ui/page/take-focus.ts';
import controls from '../../ui/style/controls.module.css';
import type { CourseSketch } from './course/use-course-sketch.ts';
import { sketchDrafts } from '../../session/answers/sketch-drafts.ts';
import { GoLive } from './GoLive.tsx';
import { linkToAnother, openLink } from './navigation.ts';
import styles from './questions.module.css';
import type { Exercise } from './use-exercise.ts';

export interface ActionsProps {
  readonly exercise: Exercise;
  readonly course: CourseSketch | null;
}

export function Actions({ exercise, course }: ActionsProps) {
  const { link, sketch, isAsking, replies, marks, check, restart } = exercise;
  const { key } = exercise;
  const place = course?.place;
  const isShown = useMemo(() => wasSketchShown({ sketch, key }, place), [sketch, key, place]);
  const level = link.level ?? 1;
  const draw = (next: Level): void => openLink(linkToAnother(link, sketch.kind, next));
  return (
    <div className={styles['actions']}>
      {isAsking && (
        <Button
          look="primary"
          data-check
          disabled={Object.keys(replies).length === 0}
          onClick={check}
        >
          Check
        </Button>
      )}
      {marks && (
        <strong
          ref={takeFocus}
          tabIndex={-1}
        >{`${marks.right} of ${marks.cells.length} right`}</strong>
      )}
      <GoLive exercise={exercise} />
      {marks && !course && <Button onClick={restart}>Try again</Button>}
      {course?.next && (
        <a className={controls[marks ? 'primary' : 'button']} href={course.next.href}>
          {isAsking ? 'Skip' : course.next.label}
        </a>
      )}
      {course && isAsking && (
        <small>
          Check records your answers. Only the first Check counts.
          {isShown && ` ${SHOWN_BEFORE}`}
        </small>
      )}
      {link.ask && !course && (
        <>
          <button
            type="button"
            className={controls[marks ? 'primary' : 'button']}
            onClick={() => draw(level)}
          >
            Another one
          </button>
          <Segments<string>
            name="Level"
            words={LEVEL_NAMES}
            value={link.seed === undefined ? '' : String(level)}
            onChange={(next) => draw(LEVELS.find((one) => String(one) === next) ?? level)}
          />
        </>
      )}
      {isAsking && <StorageNotice stored={sketchDrafts} subject="Your replies" />}
    </div>
  );
}
