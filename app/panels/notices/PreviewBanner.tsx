/** The banner of “Preview as a student”, with the file's other half and the way back. */
import { useStore } from 'zustand';
import { current } from '../../session/current.ts';
import { getPreview } from '../../session/protocol/preview.ts';
import controls from '../../ui/style/controls.module.css';
import styles from './banners.module.css';

export function PreviewBanner() {
  const isLesson = useStore(current, ({ forStudents }) => forStudents);
  const preview = getPreview();
  if (!preview) return null;
  const other = isLesson ? preview.assignment : preview.lesson;
  return (
    <div role="region" aria-label="Preview" className={styles['preview']}>
      <p>
        <strong>Preview as a student.</strong>{' '}
        {isLesson ? 'Answers are not saved.' : 'Edits here do not change your file.'}
      </p>
      {other !== null && <a href={other}>{isLesson ? 'See the assignment' : 'See the lesson'}</a>}
      <a className={controls['button']} href={preview.back}>
        Back to your code
      </a>
    </div>
  );
}
