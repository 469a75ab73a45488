/** The download that a lecturer has chosen to grade, and the page's end of its worker. */
import { trackPending } from '../../ui/page/loads.ts';
import { createSpareWorker } from '../../ui/page/spare-worker.ts';
import { createStore } from '../../ui/page/state.ts';
import type { ClassRequest, ClassResponse } from '../../worker/class/messages.ts';

interface ClassDownload {
  readonly files: readonly File[];
  /** The link of the screen that grades them. */
  readonly link: string;
}

interface DownloadState {
  readonly chosen: ClassDownload | null;
  /** The latest file that became a link. Its name may be all that identifies its student. */
  readonly dropped: { readonly link: string; readonly name: string } | null;
}

export const classDownload = createStore<DownloadState>(() => ({ chosen: null, dropped: null }));

/** Returns the link of the grading screen, for the course or assignment that a query names. */
export function toGradingLink(query: string): string {
  const fields = new URLSearchParams(query);
  const [course, assignment] = [fields.get('course'), fields.get('grade')];
  if (assignment) return `#/teach?grade=${encodeURIComponent(assignment)}`;
  return course === null ? '#/teach?grade' : `#/teach?course=${encodeURIComponent(course)}&grade`;
}

/** Opens the grading screen with these files, for the course or assignment that a query names. */
export function showGrading(files: readonly File[], query: string): void {
  const link = toGradingLink(query);
  classDownload.setState({ chosen: { files, link } });
  location.hash = link;
}

const NOT_LOADED = 'Check the connection, and try again.';

const spare = createSpareWorker(startWorker);

export const prepareClassWorker = spare.prepare;

/** Returns a function that stops the worker, and with it the workers that grade code. */
export function askClassWorker(
  request: ClassRequest,
  onResponse: (response: ClassResponse) => void,
): () => void {
  const worker = spare.take();
  const release = trackPending();
  const stop = (): void => {
    worker.onmessage = worker.onerror = null;
    worker.terminate();
    release();
  };
  const receive = (response: ClassResponse): void => {
    onResponse(response);
    if (response.type !== 'progress') stop();
  };
  worker.onmessage = ({ data }: MessageEvent<ClassResponse>) => receive(data);
  worker.onerror = ({ message }) => receive({ type: 'error', error: message || NOT_LOADED });
  worker.postMessage(request);
  return stop;
}

function startWorker(): Worker {
  return new Worker(new URL('../../worker/class/class-worker.ts', import.meta.url), {
    type: 'module',
  });
}
