/** Teaching page. Shows the course list, one course, the course editor or a submission. */
import { useEffect, useLayoutEffect, useState } from 'react';
import { useStore } from 'zustand';
import type { Result } from '../../../sim-core/base/result.ts';
import { trimPunctuation } from '../../../sim-core/spec/repair-link.ts';
import type { ParsedPack } from '../../../sim-core/teaching/read-pack.ts';
import { Logo } from '../../ui/controls/icons.tsx';
import { lazyComponent } from '../../ui/controls/lazy-component.tsx';
import { ThemeSwitch } from '../../ui/controls/ThemeSwitch.tsx';
import { trackPending, trackWork } from '../../ui/page/loads.ts';
import { readSiteCourse } from '../../ui/page/site.ts';
import { Banners } from '../../panels/notices/Banners.tsx';
import { OpenFile } from '../../panels/share/OpenFile.tsx';
import { Answers } from './Answers.tsx';
import { CourseView, SolvedCopy } from './CourseView.tsx';
import { Courses } from './Courses.tsx';
import {
  fetchPack,
  findPack,
  storePack,
  parsePackedLink,
  packs,
} from '../../session/courses/packs.ts';
import { refreshSiteCourse } from '../../session/courses/site-course.ts';
import { resetScroll, noteLinkClick } from './scrolling.ts';
import styles from './parts/teach.module.css';

// The editor loads the readers and the generators of sketches.
const CourseEditor = lazyComponent(async () => (await import('./CourseEditor.tsx')).CourseEditor);
const GradeClass = lazyComponent(
  async () => (await import('../grading/GradeClass.tsx')).GradeClass,
);

export interface TeachProps {
  /** Query string of the URL, without the `?`. */
  readonly query: string;
}

export function Teach({ query: rawQuery }: TeachProps) {
  const query = trimPunctuation(rawQuery);
  useLayoutEffect(resetScroll, [query]);
  useEffect(() => void trackWork(refreshSiteCourse()), []);
  return (
    <div className={styles['teach']} onClick={noteLinkClick}>
      <header className={styles['top']}>
        <a href="#/" className={styles['brand']}>
          <Logo /> <span>Lightcone</span>
        </a>
        <a href="#/teach">Courses</a>
        <OpenFile />
        <ThemeSwitch />
      </header>
      <Banners />
      <main>
        <TeachRoute query={query} />
      </main>
    </div>
  );
}

function TeachRoute({ query }: TeachProps) {
  const { opened } = useStore(packs);
  const fields = new URLSearchParams(query);
  const answers = fields.get('answers');
  if (answers !== null) return <Answers key={answers} packed={answers} />;
  if (fields.has('pack') || fields.has('packed')) return <PackLoader key={query} query={query} />;
  if (fields.has('make')) return <CourseEditor />;
  const id = fields.get('course');
  const pack = id === null ? null : findPack(id, opened);
  const own = readSiteCourse();
  if (!pack && own?.file !== undefined && own.id === id)
    return <PackLoader query={String(new URLSearchParams({ pack: own.file }))} />;
  if (fields.has('grade')) {
    return (
      <>
        {pack && <SolvedCopy pack={pack} />}
        <GradeClass query={query} pack={pack} opened={opened} />
      </>
    );
  }
  if (pack) {
    const step = Number(fields.get('step')) - 1;
    return <CourseView key={pack.id} pack={pack} step={step} showsHandIn={fields.has('hand-in')} />;
  }
  return (
    <Courses
      error={id === null ? null : 'That course is not on this device. Open its file or link again.'}
    />
  );
}

/** Loads a pack from the URL or from the page's own host. */
function PackLoader({ query }: TeachProps) {
  const [error, setError] = useState<string | null>(null);
  useEffect(() => {
    let isWanted = true;
    const endWait = trackPending();
    const open = async () => {
      const read = await loadPack(query);
      endWait();
      if (!isWanted) return;
      if (read.ok) enter(read.value);
      else setError(read.error);
    };
    void open();
    return () => {
      isWanted = false;
    };
  }, [query]);
  return error === null ? <p role="status">Opening the course …</p> : <Courses error={error} />;
}

async function loadPack(query: string): Promise<Result<ParsedPack>> {
  const fields = new URLSearchParams(query);
  const packed = fields.get('packed');
  return packed === null ? fetchPack(fields.get('pack') ?? '') : parsePackedLink(packed);
}

/** Replaces the URL with a short one, so that Back does not load the pack again. */
function enter({ pack, notices }: ParsedPack): void {
  storePack(pack, notices);
  // The short URL of a site's own course stays, with its other fields.
  if (/[?&]pack(?:ed)?=/.test(location.hash)) location.replace(`#/teach?course=${pack.id}`);
}
