/** The page's end of the worker that reads files. */
import { ok, err, type Result } from '../../../sim-core/base/result.ts';
import type { Imported } from '../../../sim-core/formats/open/open.ts';
import { FetchError, trackPending } from '../../ui/page/loads.ts';
import type { ImportRequest, ImportResponse } from '../../worker/imports/messages.ts';
import { imports } from './import-state.ts';
import { createSpareWorker } from '../../ui/page/spare-worker.ts';
import { onReset } from '../../ui/page/state.ts';

/** The worker that has parsed the open recording's files, if their options can change. */
let kept: { readonly files: readonly File[]; readonly worker: Worker } | null = null;

onReset(() => {
  kept?.worker.terminate();
  kept = null;
});

const spare = createSpareWorker(startWorker);

export const prepareImport = spare.prepare;

/** Resolves to null if the user cancels, or if the signal aborts. */
export function requestImport(
  request: ImportRequest,
  signal: AbortSignal,
): Promise<Result<Imported> | null> {
  const worker = takeWorker(request.files);
  const release = trackPending();
  return new Promise((resolve, reject) => {
    let imported: Imported | null = null;
    const stopReading = (): void => {
      signal.removeEventListener('abort', cancel);
      imports.setState({ reading: null });
    };
    const finish = (isWorthKeeping: boolean): void => {
      worker.onmessage = null;
      if (isWorthKeeping && !signal.aborted) kept = { files: request.files, worker };
      else worker.terminate();
      // The page is not idle before the caller has shown the result.
      setTimeout(release);
    };
    const abandon = (): void => (stopReading(), finish(false));
    const cancel = (): void => (abandon(), resolve(null));
    signal.addEventListener('abort', cancel);
    worker.onerror = () => (abandon(), reject(new FetchError()));
    worker.onmessage = ({ data }: MessageEvent<ImportResponse>) => {
      switch (data.type) {
        case 'progress':
          return imports.setState({ reading: { ...data, cancel } });
        case 'imported':
          imported = data;
          stopReading();
          return resolve(ok(data));
        case 'details':
          for (const page of data.pages) imported?.recording.trace.annotations?.details.push(page);
          return finish(Object.keys(imported?.choices ?? {}).length > 0);
        default:
          abandon();
          return data.type === 'inputError'
            ? resolve({ ...err(data.error), manual: data.manual })
            : reject(new Error(data.error));
      }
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
  return spare.take();
}

function startWorker(): Worker {
  return new Worker(new URL('../../worker/imports/import-worker.ts', import.meta.url), {
    type: 'module',
  });
}
