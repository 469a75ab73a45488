/**
 * Writer of a site's folder. A hidden file lists what it wrote, so that the next run replaces
 * exactly those files and keeps the user's own, such as `CNAME` or `.git`.
 */
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, statSync } from 'node:fs';
import { writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { err, ok, type Result } from '../../sim-core/base/result.ts';
import { listFiles, type SiteFiles } from './seal-build.ts';

const LIST = '.lightcone-site';

export function writeSite(folder: string, files: SiteFiles): Result<null> {
  try {
    const earlier = findEarlierOutput(folder, files);
    if (!earlier.ok) return earlier;
    const write = (path: string, content: string | Buffer): void => {
      mkdirSync(dirname(join(folder, path)), { recursive: true });
      writeFileSync(join(folder, path), content);
    };
    // If this run is interrupted, the next one must recognise the files of both.
    write(LIST, [...earlier.value, ...files.keys(), ''].join('\n'));
    for (const path of earlier.value) rmSync(join(folder, path));
    for (const [path, content] of files) write(path, content);
    write(LIST, [...files.keys(), ''].join('\n'));
    return ok(null);
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (code === undefined) throw error;
    return err(`The site could not be written to ${folder} (${code}). Name another folder.`);
  }
}

function findEarlierOutput(folder: string, files: SiteFiles): Result<readonly string[]> {
  if (!existsSync(folder)) return ok([]);
  if (!statSync(folder).isDirectory()) return err(`${folder} is a file. Name a folder.`);
  if (readdirSync(folder).every((name) => name === '.git')) return ok([]);
  if (!existsSync(join(folder, LIST))) {
    return err(
      `${folder} has files that “lightcone site” did not write. Name a new or empty folder.`,
    );
  }
  const listed = new Set(readFileSync(join(folder, LIST), 'utf8').split(/\r?\n/));
  // Only paths that are found in the folder count, so an edited list cannot reach outside.
  const present = listFiles(folder);
  const foreign = present.find((path) => files.has(path) && !listed.has(path));
  if (foreign === undefined) return ok(present.filter((path) => listed.has(path)));
  return err(`“lightcone site” did not write ${join(folder, foreign)}. Move it, and try again.`);
}
