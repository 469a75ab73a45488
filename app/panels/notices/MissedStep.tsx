/** Warning for a user who is about to predict another run than the one in the course's step. */
import { useStore } from 'zustand';
import { course } from '../../session/course.ts';
import { current } from '../../session/current.ts';
import { notebook } from '../../session/answers/notebook.ts';
import styles from './banners.module.css';
import controls from '../../ui/style/controls.module.css';
import { findMissedStep } from '../../session/course-answers.ts';

export function MissedStep() {
  const spec = useStore(current, ({ asking, embed }) => (embed ? null : asking?.whole.spec));
  const { open } = useStore(course);
  const { answers } = useStore(notebook);
  const href = spec && findMissedStep(spec, answers);
  if (!open || !href) return null;
  return (
    <div role="status" className={styles['notice']}>
      <p>{`“${open.title}” asks about another run, so an answer here does not count for it.`}</p>
      <a className={controls['button']} href={href}>
        Open the course’s run
      </a>
    </div>
  );
}
