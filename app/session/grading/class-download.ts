/** The download that a lecturer has chosen to grade, and the page's end of its worker. */
import { trackPending, trackWork } from '../../ui/page/loads.ts';
import { createSpareWorker } from '../../ui/page/spare-worker.ts';
import { createStore, onReset } from '../../ui/page/state.ts';
import type { ClassRequest, ClassResponse, StopRequest } from '../../worker/class/messages.ts';
import { joinFiles } from './join-files.ts';

export interface ClassDownload {
  /** The files of all drops so far. */
  readonly files: readonly File[];
  /** The level of the paths that holds the students, if the lecturer has chosen one. */
  readonly level?: number | undefined;
}

interface DownloadState {
  /** By the link of the screen that grades them. */
  readonly chosen: Readonly<Record<string, ClassDownload | undefined>>;
  /** The latest file that became a link. Its name may be all that identifies its student. */
  readonly dropped: { readonly link: string; readonly name: string } | null;
}

export const classDownload = createStore<DownloadState>(() => ({ chosen: {}, dropped: null }));

/** Returns the link of the grading screen, for the course or assignment that a query names. */
export function toGradingLink(query: string): string {
  const fields = new URLSearchParams(query);
  const course = fields.get('course');
  const assignment = fields.get('grade');
  if (assignment) return `#/teach?grade=${encodeURIComponent(assignment)}`;
  return course === null ? '#/teach?grade' : `#/teach?course=${encodeURIComponent(course)}&grade`;
}

/** Opens the grading screen of the course or assignment that a query names, and adds the files. */
export function showGrading(files: readonly File[], query: string): void {
  const link = toGradingLink(query);
  addFiles(files, link);
  location.hash = link;
}

/** @param download undefined empties the screen */
export function setDownload(link: string, download: ClassDownload | undefined): void {
  classDownload.setState(({ chosen }) => ({ chosen: { ...chosen, [link]: download } }));
}

/** Reading a drop takes time, and the next drop must build on its result. */
let lastDrop = Promise.resolve();
onReset(() => (lastDrop = Promise.resolve()));

export function addFiles(added: readonly File[], link: string): void {
  const getDownload = () => classDownload.getState().chosen[link];
  lastDrop = lastDrop.then(async () => {
    const files = await joinFiles(getDownload()?.files ?? [], added);
    setDownload(link, { ...getDownload(), files });
  });
  void trackWork(lastDrop);
}

const NOT_LOADED = 'Check the connection, and try again.';

const spare = createSpareWorker(startWorker);

export const prepareClassWorker = spare.prepare;

export interface ClassWorker {
  /** Asks for the rows that are finished. */
  interrupt(): void;
  /** Ends the worker at once, and with it the workers that grade code. */
  stop(): void;
}

export function askClassWorker(
  request: ClassRequest,
  onResponse: (response: ClassResponse) => void,
): ClassWorker {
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
  return { interrupt: () => worker.postMessage({ type: 'stop' } satisfies StopRequest), stop };
}

function startWorker(): Worker {
  return new Worker(new URL('../../worker/class/class-worker.ts', import.meta.url), {
    type: 'module',
  });
}
