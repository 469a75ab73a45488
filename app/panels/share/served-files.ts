/** Opens the files that `lightcone open` serves. The page converts them like dropped files. */
import type { ImportOptions } from '../../../sim-core/formats/imports/source.ts';
import { current, showProblem } from '../../session/current.ts';
import { openFiles } from './open-file.ts';

interface Listing {
  readonly names: readonly string[];
  readonly options: ImportOptions;
}

const NOT_SERVED = 'The files are no longer served. Run “lightcone open” again, or drop them here.';

export async function openServedFiles(): Promise<void> {
  const served = await fetchFiles().catch(() => null);
  if (served) return openFiles(served.files, served.options);
  current.setState(showProblem({ sentence: NOT_SERVED, links: [] }));
}

async function fetchFiles(): Promise<{ files: readonly File[]; options: ImportOptions }> {
  const { names, options }: Listing = await (await request('./files')).json();
  const files: File[] = [];
  for (const [index, name] of names.entries()) {
    files.push(new File([await (await request(`./files/${index}`)).blob()], name));
  }
  return { files, options };
}

async function request(path: string): Promise<Response> {
  const response = await fetch(path);
  if (!response.ok) throw new Error(`${path}: ${response.status}`);
  return response;
}
