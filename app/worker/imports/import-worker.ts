/**
 * The worker that reads recordings and other tools' files. It is separate from the page's worker,
 * so that the readers load on demand and the page can cancel them by terminating it.
 */
import type { Result } from '../../../sim-core/base/result.ts';
import { openFiles, type Imported, type OpenedFiles } from '../../../sim-core/formats/open/open.ts';
import type { ReportProgress } from '../../../sim-core/formats/imports/source.ts';
import type { Schedule } from '../../../sim-core/trace/annotation-columns.ts';
import { getBuffers } from '../../../sim-core/trace/columns.ts';
import { toInputFile } from './input-file.ts';
import type { ImportRequest, ImportResponse } from './messages.ts';

/** The worker's global scope, which the DOM types do not declare. */
interface WorkerScope {
  postMessage(response: ImportResponse, transfer?: ArrayBufferLike[]): void;
  onmessage: ((event: MessageEvent<ImportRequest>) => void) | null;
}

const scope = globalThis as unknown as WorkerScope;

let parsed: { readonly input: string | undefined; readonly opened: OpenedFiles } | null = null;

scope.onmessage = ({ data }) => {
  try {
    const postponed: (() => void)[] = [];
    const imported = convert(data, (work) => postponed.push(work));
    if (!imported.ok) return scope.postMessage({ type: 'inputError', ...imported });
    const { trace } = imported.value.recording;
    scope.postMessage({ type: 'imported', ...imported.value }, getBuffers(trace));
    // The page draws the first frame while the details are packed.
    for (const work of postponed) work();
    const pages = postponed.length > 0 ? (trace.annotations?.details ?? []) : [];
    scope.postMessage(
      { type: 'details', pages },
      pages.map(({ buffer }) => buffer),
    );
  } catch (thrown) {
    const isUnreadable = thrown instanceof DOMException && thrown.name !== 'DataCloneError';
    const error = thrown instanceof Error ? thrown.message : String(thrown);
    scope.postMessage(
      isUnreadable ? { type: 'inputError', error: UNREADABLE } : { type: 'internalError', error },
    );
  }
};

const UNREADABLE = 'The browser cannot read the file. It may have changed or moved. Open it again.';

function convert({ files, options }: ImportRequest, schedule: Schedule): Result<Imported> {
  if (parsed === null || parsed.input !== options.input) {
    parsed = null;
    const opened = openFiles(files.map(toInputFile), report, options);
    if (!opened.ok) return opened;
    parsed = { input: options.input, opened: opened.value };
  }
  return parsed.opened.convert(options, report, schedule);
}

const REPORT_EVERY_MS = 100;
let last = { stage: '', at: 0 };

const report: ReportProgress = (stage, fraction) => {
  const at = performance.now();
  const isNewStage = fraction === undefined && stage !== last.stage;
  if (!isNewStage && at - last.at < REPORT_EVERY_MS) return;
  last = { stage, at };
  scope.postMessage({ type: 'progress', stage, fraction });
};
