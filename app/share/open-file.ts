/** Opens a dropped or chosen file. The format detection code is loaded on first use. */
import { load } from '../page/loads.ts';
import { reportRunFailure } from '../session/current.ts';

export async function openFile(file: File): Promise<void> {
  try {
    const open = await fetchOpener();
    await open(file);
  } catch (error) {
    reportRunFailure(error);
  }
}

const fetchOpener = load(async () => (await import('./opener.ts')).openByFormat);
