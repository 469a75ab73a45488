/** Opens dropped or chosen files. The format detection code is loaded on first use. */
import type { ImportOptions } from '../../../sim-core/formats/imports/source.ts';
import { load, trackWork } from '../../ui/page/loads.ts';
import { reportRunFailure } from '../../session/current.ts';

/** A file's name may be a path. */
export function openFiles(files: readonly File[], options: ImportOptions = {}): Promise<void> {
  return callOpener(({ openByFormat }) => openByFormat(files, options));
}

/** Loads the code that opening needs. A failure is reported only when a file is opened. */
export function prepareToOpen(): void {
  fetchOpener().then(
    ({ prepareWorkers }) => prepareWorkers(),
    () => undefined,
  );
}

/** Must be called during the drop event, because the browser withdraws the data afterwards. */
export function openDrop({ files, items }: DataTransfer): void {
  const entries = [...items].flatMap((item) => item.webkitGetAsEntry() ?? []);
  const dropped = [...files];
  void callOpener(({ openDropped }) => openDropped(dropped, entries));
}

const fetchOpener = load(() => import('./opener.ts'));

type Opener = Awaited<ReturnType<typeof fetchOpener>>;

function callOpener(call: (opener: Opener) => Promise<void>): Promise<void> {
  return trackWork(fetchOpener().then(call)).catch(reportRunFailure);
}
