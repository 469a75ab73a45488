/** The class job in the page. It goes on, and its result stays, while the user is elsewhere. */
import type { Subject } from '../../../grading/class/request.ts';
import { ASSIGNMENTS } from '../../../scenarios/assignments/all.ts?data';
import { askClassWorker } from '../../session/grading/class-download.ts';
import type { ClassDownload, ClassWorker } from '../../session/grading/class-download.ts';
import { countWorkers } from '../../session/worker-pool.ts';
import { createStore, onReset } from '../../ui/page/state.ts';
import type { ClassResponse, GradeRequest } from '../../worker/class/messages.ts';
import { getStarter } from '../assignments/starters.ts';

export interface Job {
  readonly download: ClassDownload;
  readonly subject: Subject;
  readonly latest: ClassResponse | { readonly type: 'stopped' };
}

export const classJob = createStore<{ readonly job: Job | null }>(() => ({ job: null }));

let worker: ClassWorker | undefined;
let isInterrupted = false;
/** A further drop, and the rest of a stopped job, do not grade the same code again. */
let known: GradeRequest['known'] = new Map();

export function clearJob(): void {
  worker?.stop();
  known = new Map();
  classJob.setState({ job: null });
}

onReset(clearJob);

export function startJob(download: ClassDownload, subject: Subject): void {
  worker?.stop();
  isInterrupted = false;
  const show = (latest: Job['latest']): void => {
    if (latest.type === 'graded') known = latest.known;
    classJob.setState({ job: { download, subject, latest } });
  };
  const starters = Object.fromEntries(ASSIGNMENTS.map(({ id }) => [id, getStarter(id)]));
  const { files, level } = download;
  const workers = countWorkers();
  show({ type: 'progress', text: 'Loading the grader' });
  worker = askClassWorker({ type: 'grade', files, subject, starters, workers, level, known }, show);
}

/** Keeps the finished rows. Before marking has begun, or on a second call, it waits for nothing. */
export function stopJob(): void {
  const { job } = classJob.getState();
  if (job?.latest.type !== 'progress') return;
  if (job.latest.fraction !== undefined && !isInterrupted) {
    isInterrupted = true;
    return worker?.interrupt();
  }
  worker?.stop();
  classJob.setState({ job: { ...job, latest: { type: 'stopped' } } });
}

/** A stored pack stays the same object until it is replaced. */
export function isJobFor(job: Job | null, download: ClassDownload, subject: Subject): job is Job {
  const identify = (one: Subject): unknown => {
    if ('assignment' in one) return JSON.stringify(one.assignment);
    return 'pack' in one ? one.pack : one.known;
  };
  return job?.download === download && identify(job.subject) === identify(subject);
}
