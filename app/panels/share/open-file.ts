/** Opens dropped or chosen files. The format detection code is loaded on first use. */
import type { ImportOptions } from '../../../sim-core/formats/imports/source.ts';
import { load, trackWork } from '../../ui/page/loads.ts';
import { reportRunFailure } from '../../session/current.ts';

/** A file's name may be a path. */
export async function openFiles(
  files: readonly File[],
  options: ImportOptions = {},
): Promise<void> {
  try {
    const { openByFormat } = await fetchOpener();
    await trackWork(openByFormat(files, options));
  } catch (error) {
    reportRunFailure(error);
  }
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
  if (!entries.some(({ isDirectory }) => isDirectory)) return void openFiles([...files]);
  load(async () => (await import('./dropped-files.ts')).listDroppedFiles(entries))().then(
    openFiles,
    reportRunFailure,
  );
}

const fetchOpener = load(() => import('./opener.ts'));
