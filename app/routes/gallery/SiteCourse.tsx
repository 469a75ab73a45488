/** Link to the course that the site was published with (`lightcone site --course`). */
import { readSiteCourse } from '../../ui/page/site.ts';
import styles from './gallery.module.css';
import controls from '../../ui/style/controls.module.css';

export function SiteCourse() {
  const course = readSiteCourse();
  if (!course) return null;
  const { id, title, file } = course;
  const query = file === undefined ? `course=${id}` : `pack=${encodeURIComponent(file)}`;
  return (
    <p className={styles['course']}>
      <strong>{title}</strong>
      <a className={controls['primary']} href={`#/teach?${query}`}>
        Open the course
      </a>
    </p>
  );
}
