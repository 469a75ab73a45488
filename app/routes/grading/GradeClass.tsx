/** The grading screen: what to grade against, the choice of a download, and the job's state. */
import { useEffect, useMemo, useRef, type ChangeEvent } from 'react';
import { useStore } from 'zustand';
import type { Subject } from '../../../grading/class/request.ts';
import { describeUnsolved, listUnsolved } from '../../../grading/class/summary.ts';
import { ASSIGNMENTS } from '../../../scenarios/assignments/all.ts?data';
import { COURSES } from '../../../scenarios/courses/all.ts';
import type { Pack } from '../../../sim-core/teaching/pack.ts';
import { FOLDER, takeFiles } from '../../panels/share/chosen-files.ts';
import { classDownload, toGradingLink } from '../../session/grading/class-download.ts';
import { Button } from '../../ui/controls/Button.tsx';
import { SafeText } from '../../ui/controls/SafeText.tsx';
import controls from '../../ui/style/controls.module.css';
import { ClassResult } from './ClassResult.tsx';
import styles from './grading.module.css';
import { classJob, isJobFor, startJob, stopJob, type Job } from './job.ts';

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
  const files = useStore(classDownload, ({ chosen }) => chosen?.link === link && chosen.files);
  const job = useStore(classJob, ({ job }) =>
    files && isJobFor(job, files, subject) ? job : null,
  );
  useEffect(() => {
    if (files && !job) startJob(files, subject);
  }, [files, subject, job]);
  const isMissing = 'known' in subject && link !== toGradingLink('');
  const found = job?.latest.type === 'graded' ? job.latest.graded.unsolved : [];
  const unsolved = 'pack' in subject ? listUnsolved(subject.pack) : found;
  return (
    <div className={styles['screen']}>
      <h1>Grade a class</h1>
      <SubjectChoice link={isMissing ? toGradingLink('') : link} opened={opened} files={files} />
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
      <DownloadChoice link={link} />
      {job && <JobState job={job} />}
    </div>
  );
}

interface SubjectChoiceProps extends Pick<GradeClassProps, 'opened'> {
  readonly link: string;
  /** These are graded again after a change. */
  readonly files: readonly File[] | false;
}

function SubjectChoice({ link, opened, files }: SubjectChoiceProps) {
  const courses = [...opened, ...COURSES.filter(({ id }) => !opened.some((one) => one.id === id))];
  const choose = ({ target: { value } }: ChangeEvent<HTMLSelectElement>): void => {
    if (files) classDownload.setState({ chosen: { files, link: value } });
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

/** The whole page takes a drop, so this only looks like the target. */
function DownloadChoice({ link }: { readonly link: string }) {
  const files = useRef<HTMLInputElement>(null);
  const folder = useRef<HTMLInputElement>(null);
  const choose = ({ target }: ChangeEvent<HTMLInputElement>): void => {
    const chosen = takeFiles(target);
    if (chosen.length > 0) classDownload.setState({ chosen: { files: chosen, link } });
  };
  return (
    <div className={styles['target']}>
      <p>
        Drop the download from your course platform here: a ZIP, a spreadsheet, a folder or several
        files. Nothing leaves your browser.
      </p>
      <div className={styles['row']}>
        <Button onClick={() => files.current?.click()}>Choose files</Button>
        <Button onClick={() => folder.current?.click()}>Choose a folder</Button>
      </div>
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

function JobState({ job: { files, subject, latest } }: { readonly job: Job }) {
  const isWorking = latest.type === 'progress';
  return (
    <>
      <p role="status" className={controls['hidden']}>
        {STATUS[latest.type]}
      </p>
      {latest.type === 'graded' ? (
        <ClassResult graded={latest.graded} unreadable={latest.unreadable} />
      ) : (
        <div className={styles['row']}>
          <Button onClick={isWorking ? stopJob : () => startJob(files, subject)}>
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
