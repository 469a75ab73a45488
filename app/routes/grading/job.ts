/** The class job in the page. It goes on, and its result stays, while the user is elsewhere. */
import type { Subject } from '../../../grading/class/request.ts';
import { ASSIGNMENTS } from '../../../scenarios/assignments/all.ts?data';
import { askClassWorker } from '../../session/grading/class-download.ts';
import { countWorkers } from '../../session/worker-pool.ts';
import { createStore, onReset } from '../../ui/page/state.ts';
import type { ClassResponse } from '../../worker/class/messages.ts';
import { getStarter } from '../assignments/starters.ts';

export interface Job {
  readonly files: readonly File[];
  readonly subject: Subject;
  readonly latest: ClassResponse | { readonly type: 'stopped' };
}

export const classJob = createStore<{ readonly job: Job | null }>(() => ({ job: null }));

let stopWorker: (() => void) | undefined;
onReset(() => stopWorker?.());

export function startJob(files: readonly File[], subject: Subject): void {
  stopWorker?.();
  const show = (latest: Job['latest']) => classJob.setState({ job: { files, subject, latest } });
  const starters = Object.fromEntries(ASSIGNMENTS.map(({ id }) => [id, getStarter(id)]));
  const workers = countWorkers();
  show({ type: 'progress', text: 'Loading the grader' });
  stopWorker = askClassWorker({ type: 'grade', files, subject, starters, workers }, show);
}

export function stopJob(): void {
  stopWorker?.();
  classJob.setState(({ job }) => ({ job: job && { ...job, latest: { type: 'stopped' } } }));
}

/** A stored pack stays the same object until it is replaced. */
export function isJobFor(job: Job | null, files: readonly File[], subject: Subject): job is Job {
  const identify = (one: Subject): unknown => {
    if ('assignment' in one) return JSON.stringify(one.assignment);
    return 'pack' in one ? one.pack : one.known;
  };
  return job?.files === files && identify(job.subject) === identify(subject);
}
