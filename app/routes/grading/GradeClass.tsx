/** The grading screen: what to grade against, the choice of a download, and the job's state. */
import { useEffect, useMemo, useRef, useState, type ChangeEvent } from 'react';
import { useStore } from 'zustand';
import type { GradedClass } from '../../../grading/class/graded-class.ts';
import type { Subject } from '../../../grading/class/request.ts';
import {
  describeLevel,
  describePartial,
  describeUnsolved,
  listUnsolved,
} from '../../../grading/class/summary.ts';
import { ASSIGNMENTS } from '../../../scenarios/assignments/all.ts?data';
import { COURSES } from '../../../scenarios/courses/all.ts';
import type { Pack } from '../../../sim-core/teaching/pack.ts';
import { FOLDER, takeFiles } from '../../panels/share/chosen-files.ts';
import { addFiles, classDownload, setDownload } from '../../session/grading/class-download.ts';
import { toGradingLink, type ClassDownload } from '../../session/grading/class-download.ts';
import { Button } from '../../ui/controls/Button.tsx';
import { SafeText } from '../../ui/controls/SafeText.tsx';
import controls from '../../ui/style/controls.module.css';
import { ClassResult } from './ClassResult.tsx';
import styles from './grading.module.css';
import { classJob, clearJob, isJobFor, startJob, stopJob, type Job } from './job.ts';
import { noteShownKeys } from './note-keys.ts';

export interface GradeClassProps {
  readonly query: string;
  /** The course that the query names, if this device has it. */
  readonly pack: Pack | null;
  /** The courses that were opened on this device. */
  readonly opened: readonly Pack[];
}

export function GradeClass({ query, pack, opened }: GradeClassProps) {
  const link = toGradingLink(query);
  const id = ASSIGNMENTS.find((one) => link === toGradingLink(`grade=${one.id}`))?.id;
  const subject = useMemo((): Subject => {
    if (id !== undefined) return { assignment: { id } };
    return pack ? { pack } : { known: opened };
  }, [id, pack, opened]);
  const download = useStore(classDownload, ({ chosen }) => chosen[link]);
  const job = useStore(classJob, ({ job }) =>
    download && isJobFor(job, download, subject) ? job : null,
  );
  useEffect(() => {
    if (download && !job) startJob(download, subject);
  }, [download, subject, job]);
  const isMissing = 'known' in subject && link !== toGradingLink('');
  const graded = job?.latest.type === 'graded' ? job.latest.graded : null;
  useEffect(() => {
    if (graded) noteShownKeys(graded, opened);
  }, [graded, opened]);
  const unsolved = 'pack' in subject ? listUnsolved(subject.pack) : (graded?.unsolved ?? []);
  return (
    <div className={styles['screen']}>
      <h1>Grade a class</h1>
      <SubjectChoice
        link={isMissing ? toGradingLink('') : link}
        opened={opened}
        download={download}
      />
      {isMissing && (
        <p role="alert" className={styles['notice']}>
          That course or assignment is not on this device. Open the course’s file, or choose
          another.
        </p>
      )}
      {unsolved.length > 0 && (
        <p className={styles['notice']}>
          <SafeText text={describeUnsolved(unsolved)} />
        </p>
      )}
      <DownloadChoice link={link} hasFiles={download !== undefined} />
      {download && graded && <LevelChoice link={link} download={download} levels={graded.levels} />}
      {job && <JobState job={job} />}
    </div>
  );
}

interface SubjectChoiceProps extends Pick<GradeClassProps, 'opened'> {
  readonly link: string;
  /** It is graded again after a change. */
  readonly download: ClassDownload | undefined;
}

function SubjectChoice({ link, opened, download }: SubjectChoiceProps) {
  const courses = [...opened, ...COURSES.filter(({ id }) => !opened.some((one) => one.id === id))];
  const choose = ({ target: { value } }: ChangeEvent<HTMLSelectElement>): void => {
    if (download) setDownload(value, download);
    location.replace(value);
  };
  const listOptions = (field: string, all: readonly Pick<Pack, 'id' | 'title'>[]) =>
    all.map(({ id, title }) => (
      <option key={id} value={toGradingLink(`${field}=${id}`)}>
        {title}
      </option>
    ));
  return (
    <label className={styles['row']}>
      <span>Grade against</span>
      <select className={controls['field']} value={link} onChange={choose}>
        <option value={toGradingLink('')}>The course that the answers name</option>
        <optgroup label="Courses">{listOptions('course', courses)}</optgroup>
        <optgroup label="Assignments">{listOptions('grade', ASSIGNMENTS)}</optgroup>
      </select>
    </label>
  );
}

const FIRST_DROP =
  'Drop the download from your course platform here: a ZIP, a spreadsheet, a folder or several ' +
  'files.';

/** The whole page takes a drop, so this only looks like the target. */
function DownloadChoice({ link, hasFiles }: { readonly link: string; readonly hasFiles: boolean }) {
  const [isFolderChosen, setFolderChosen] = useState(false);
  const files = useRef<HTMLInputElement>(null);
  const folder = useRef<HTMLInputElement>(null);
  const choose = ({ target }: ChangeEvent<HTMLInputElement>): void => {
    const chosen = takeFiles(target);
    setFolderChosen(target === folder.current);
    if (chosen.length > 0) addFiles(chosen, link);
  };
  const startAgain = (): void => {
    setDownload(link, undefined);
    setFolderChosen(false);
    clearJob();
  };
  return (
    <div className={styles['target']}>
      <p>
        {hasFiles ? 'Drop more files here to add them to the table.' : FIRST_DROP} Nothing leaves
        your browser.
      </p>
      <div className={styles['row']}>
        <Button onClick={() => files.current?.click()}>Choose files</Button>
        <Button onClick={() => folder.current?.click()}>Choose a folder</Button>
        {hasFiles && <Button onClick={startAgain}>Start again</Button>}
      </div>
      {isFolderChosen && (
        <p className={styles['soft']}>
          Browsers leave out empty folders here. If a student’s folder may be empty, drop the
          class’s folder too.
        </p>
      )}
      <input ref={files} type="file" multiple aria-label="Class files" hidden onChange={choose} />
      <input
        ref={folder}
        type="file"
        {...FOLDER}
        aria-label="Class folder"
        hidden
        onChange={choose}
      />
    </div>
  );
}

interface LevelChoiceProps extends Pick<GradedClass, 'levels'> {
  readonly link: string;
  readonly download: ClassDownload;
}

function LevelChoice({ link, download, levels }: LevelChoiceProps) {
  const choose = (level: number | undefined) => () => setDownload(link, { ...download, level });
  if (download.level !== undefined) {
    return (
      <p className={styles['row']}>
        {`Each name at level ${download.level} of the paths is a student.`}
        <Button onClick={choose(undefined)}>Change</Button>
      </p>
    );
  }
  if (levels.length === 0) return null;
  return (
    <div role="group" aria-label="Level of the students" className={styles['notice']}>
      <p>The paths do not show who the students are. Which of these are the students?</p>
      <div className={styles['row']}>
        {levels.map((one) => (
          <Button key={one.level} onClick={choose(one.level)}>
            <bdi>{describeLevel(one)}</bdi>
          </Button>
        ))}
      </div>
    </div>
  );
}

function JobState({ job: { download, subject, latest } }: { readonly job: Job }) {
  const partial = latest.type === 'graded' ? describePartial(latest.graded) : null;
  const restart = () => startJob(download, subject);
  const isWorking = latest.type === 'progress';
  return (
    <>
      <p role="status" className={controls['hidden']}>
        {partial === null ? STATUS[latest.type] : STATUS.stopped}
      </p>
      {partial !== null && (
        <p className={`${styles['notice']} ${styles['row']}`}>
          {partial}
          <Button onClick={restart}>Grade the rest</Button>
        </p>
      )}
      {latest.type === 'graded' ? (
        <ClassResult graded={latest.graded} unreadable={latest.unreadable} />
      ) : (
        <div className={styles['row']}>
          <Button onClick={isWorking ? stopJob : restart}>
            {isWorking ? 'Stop' : 'Grade again'}
          </Button>
          {isWorking && <progress value={latest.fraction} aria-label="Grading" />}
          <span>
            <SafeText text={isWorking ? latest.text : STATUS[latest.type]} />{' '}
            {latest.type === 'error' && <SafeText text={latest.error} />}
          </span>
        </div>
      )}
    </>
  );
}

const STATUS: Readonly<Record<Job['latest']['type'], string>> = {
  progress: 'Grading …',
  recognised: '',
  graded: 'Grading has finished.',
  stopped: 'You have stopped the grading.',
  error: 'The grader stopped.',
};
