/** Header of the prediction view. It does not reveal the outcome. */
import type { Lesson } from '../../../sim-core/lesson/lesson.ts';
import { Breadcrumb } from '../../ui/controls/Breadcrumb.tsx';
import { ScreenIcon } from '../../ui/controls/icons.tsx';
import { ThemeSwitch } from '../../ui/controls/ThemeSwitch.tsx';
import { present } from '../../session/presenting.ts';
import controls from '../../ui/style/controls.module.css';
import styles from './ask.module.css';
import { findLessonPosition } from '../../session/next-lesson.ts';

export function PredictionHeader({ lesson }: { readonly lesson: Lesson }) {
  const { list, label } = findLessonPosition(lesson.id);
  return (
    <header className={styles['head']}>
      <Breadcrumb>
        <a href={list.href}>{list.title}</a>
      </Breadcrumb>
      <h1>{lesson.title}</h1>
      {lesson.concept && <p className={styles['concept']}>{lesson.concept}</p>}
      <span className={styles['space']} />
      <p className={styles['step']}>{label}</p>
      <button
        type="button"
        className={controls['icon']}
        aria-label="Present"
        title="Present on a projector"
        onClick={() => present(true)}
      >
        <ScreenIcon />
      </button>
      <ThemeSwitch />
    </header>
  );
}
