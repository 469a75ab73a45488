/** The page's end of the worker that reads files. */
import { ok, err, type Result } from '../../../sim-core/base/result.ts';
import type { Imported } from '../../../sim-core/imports/open.ts';
import { FetchError, trackPending } from '../../page/loads.ts';
import type { ImportRequest, ImportResponse } from '../../worker/imports/messages.ts';
import { imports } from './import-state.ts';

/** The worker that has parsed the open recording's files, if their options can change. */
let kept: { readonly files: readonly File[]; readonly worker: Worker } | null = null;

let spare: Worker | null = null;

/** Starts a worker while the user is still choosing or dragging the files. */
export function prepareImport(): void {
  if (spare) return;
  spare = startWorker();
  // The request starts another worker, and reports its failure.
  spare.onerror = () => (spare = null);
}

/** Resolves to null if the user cancels, or if the signal aborts. */
export function requestImport(
  request: ImportRequest,
  signal: AbortSignal,
): Promise<Result<Imported> | null> {
  const worker = takeWorker(request.files);
  const release = trackPending();
  return new Promise((resolve, reject) => {
    const finish = (isWorthKeeping: boolean): void => {
      signal.removeEventListener('abort', cancel);
      worker.onmessage = null;
      if (isWorthKeeping) kept = { files: request.files, worker };
      else worker.terminate();
      imports.setState({ reading: null });
      // The page is not idle before the caller has shown the result.
      setTimeout(release);
    };
    const cancel = (): void => (finish(false), resolve(null));
    signal.addEventListener('abort', cancel);
    worker.onerror = () => (finish(false), reject(new FetchError()));
    worker.onmessage = ({ data }: MessageEvent<ImportResponse>) => {
      if (data.type === 'progress') return imports.setState({ reading: { ...data, cancel } });
      finish(data.type === 'imported' && Object.keys(data.choices).length > 0);
      if (data.type === 'internalError') reject(new Error(data.error));
      else resolve(data.type === 'imported' ? ok(data) : err(data.error));
    };
    imports.setState({ reading: { stage: 'Reading', fraction: undefined, cancel } });
    worker.postMessage(request);
  });
}

function takeWorker(files: readonly File[]): Worker {
  const before = kept;
  kept = null;
  if (before?.files === files) return before.worker;
  before?.worker.terminate();
  const worker = spare ?? startWorker();
  spare = null;
  return worker;
}

function startWorker(): Worker {
  return new Worker(new URL('../../worker/imports/import-worker.ts', import.meta.url), {
    type: 'module',
  });
}
