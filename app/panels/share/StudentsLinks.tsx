/** The students' links of a user's protocol, and a warning if its own links hold a solution. */
import { useMemo } from 'react';
import type { Lesson } from '../../../sim-core/lesson/lesson.ts';
import { getStudentsLinks, isForTeaching, linkToCode } from '../../model/run/students-links.ts';
import { toFullUrl } from '../../session/build-link.ts';
import { SafeText } from '../../ui/controls/SafeText.tsx';
import { CopyField } from './CopyField.tsx';
import styles from './share.module.css';

export function StudentsLinks({ lesson }: { readonly lesson: Lesson }) {
  const links = useMemo(() => getStudentsLinks(lesson), [lesson]);
  if (!isForTeaching(lesson) && !(links.ok && links.value.hasSolution)) return null;
  if (!links.ok) {
    const text = `Links to this run hold the whole source, with any solution. ${links.error}`;
    return (
      <p role="alert" className={styles['warning']}>
        <SafeText text={text} />
      </p>
    );
  }
  const { code, hasSolution, lesson: asked, assignment } = links.value;
  const fields = [
    ['Lesson', asked],
    ['Assignment', assignment],
    ['Students’ copy', (asked ?? assignment) === null ? linkToCode(code) : null],
  ] as const;
  const hint = hasSolution ? 'For students, without the solution.' : 'For students.';
  return (
    <div role="group" aria-label="Links for students" className={styles['students']}>
      {hasSolution && (
        <p role="alert" className={styles['warning']}>
          This run’s own link, embed and exports contain the marked solution. Give students these
          links instead.
        </p>
      )}
      {fields.map(
        ([name, hash]) =>
          hash !== null && <CopyField key={name} name={name} text={toFullUrl(hash)} hint={hint} />,
      )}
    </div>
  );
}
