/** The state column of a lesson or a user's protocol. A live system does not load it. */
import { StateColumn, type StateColumnProps } from '../StateColumn.tsx';
import { layOutLesson } from './layout.ts';
import styles from '../state.module.css';

export function LessonColumn(props: StateColumnProps) {
  return (
    <div className={styles['lesson']}>
      <StateColumn {...props} layOut={layOutLesson} />
    </div>
  );
}
