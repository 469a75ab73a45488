/**
 * Writer of a site's folder. It writes all files to a hidden folder first, and then moves them into
 * place, so a full disk or Ctrl+C leaves the earlier site whole. The user's own files, such as
 * `CNAME` or `.git`, never move.
 */
import { existsSync, mkdirSync, mkdtempSync, readdirSync, renameSync, rmdirSync } from 'node:fs';
import { rmSync, writeFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import { printable } from '../../sim-core/base/text/quoted.ts';
import { err, ok, type Result } from '../../sim-core/base/result.ts';
import { catchInterrupts } from '../terminal/interrupts.ts';
import { findEarlierSite, formatList, LIST, UNFINISHED, type ListEntry } from './earlier-site.ts';
import { listSolutions } from './find-solutions.ts';
import { hashFile, type SiteFiles } from './seal-build.ts';

/** The steps that take back what was done so far, the latest last. */
type Undo = (() => void)[];

const NO_SOLUTIONS = 'Students could read that. Remove the solution, or move the file away.';

export async function writeSite(folder: string, files: SiteFiles): Promise<Result<null>> {
  const interrupts = catchInterrupts();
  const undo: Undo = [];
  try {
    const written = await replaceSite(folder, files, undo, interrupts.signal);
    if (!written.ok) for (const step of undo.toReversed()) step();
    return written;
  } finally {
    interrupts.release();
  }
}

async function replaceSite(
  folder: string,
  files: SiteFiles,
  undo: Undo,
  signal: AbortSignal,
): Promise<Result<null>> {
  const name = printable(folder);
  const state = existsSync(join(folder, LIST))
    ? 'The earlier site is unchanged.'
    : 'Nothing was written.';
  try {
    const before = findEarlierSite(folder, files);
    if (!before.ok) return before;
    const solutions = await listSolutions(folder, files, before.value);
    if (solutions.length > 0) return err(`${solutions.join(' ')} ${NO_SOLUTIONS} ${state}`);
    createFolder(folder, undo);
    removeUnfinished(folder);
    const staging = mkdtempSync(join(folder, UNFINISHED));
    undo.push(() => rmSync(staging, { recursive: true, force: true }));
    for (const [index, content] of [...files.values()].entries()) {
      writeFileSync(join(staging, `new-${index}`), content);
      await setImmediate();
      if (signal.aborted) return err(`Writing the site to ${name} was interrupted. ${state}`);
    }
    const earlier = findEarlierSite(folder, files);
    if (!earlier.ok) return earlier;
    moveIntoPlace({ folder, staging, files, earlier: earlier.value }, undo);
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (code === undefined) throw error;
    const advice = 'Check the free space and the permissions, or name another folder.';
    return err(`The site could not be written to ${name} (${code}). ${state} ${advice}`);
  }
  removeUnfinished(folder);
  return ok(null);
}

interface Replacement {
  readonly folder: string;
  readonly staging: string;
  readonly files: SiteFiles;
  readonly earlier: readonly ListEntry[];
}

function moveIntoPlace({ folder, staging, files, earlier }: Replacement, undo: Undo): void {
  const move = (from: string, to: string): void => {
    renameSync(from, to);
    undo.push(() => renameSync(to, from));
  };
  const remove = (path: string): void =>
    move(join(folder, path), join(staging, `old-${undo.length}`));
  const put = (staged: string, path: string): void => {
    if (existsSync(join(folder, path))) remove(path);
    else createFolder(dirname(join(folder, path)), undo);
    move(join(staging, staged), join(folder, path));
  };
  const entries = [...files].map(([path, content]): ListEntry => [path, hashFile(content)]);
  writeFileSync(join(staging, 'both'), formatList([...earlier, ...entries]));
  writeFileSync(join(staging, 'final'), formatList(entries));
  // If the process is killed, the next run must recognise the files of both sites.
  put('both', LIST);
  for (const [index, [path]] of entries.entries()) put(`new-${index}`, path);
  for (const [path] of earlier) if (!files.has(path)) remove(path);
  put('final', LIST);
}

function createFolder(folder: string, undo: Undo): void {
  if (existsSync(folder)) return;
  createFolder(dirname(resolve(folder)), undo);
  mkdirSync(folder);
  undo.push(() => rmdirSync(folder));
}

function removeUnfinished(folder: string): void {
  for (const name of readdirSync(folder))
    if (name.startsWith(UNFINISHED)) rmSync(join(folder, name), { recursive: true, force: true });
}
