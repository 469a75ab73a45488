/**
 * Seal of a built page. It gives the build an id, and lists its files with their hashes for the
 * service worker. Browsers notice an update by a change in the worker's file, so whatever changes
 * a build must seal it again.
 */
import { createHash } from 'node:crypto';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

/** File contents, by path with `/`. */
export type SiteFiles = ReadonlyMap<string, Buffer>;

export const WORKER_FILE = 'lightcone-offline.js';

/** The page never requests these files, and some hosts do not serve them. */
const NOT_SAVED = /^(?:\.|404\.html$|social-card\.png$|licenses[^/]*$|lightcone-offline\.js$)/;

/** Returns the two files that the seal changes. */
export function sealBuild(files: SiteFiles): SiteFiles {
  const readText = (path: string): string => files.get(path)?.toString() ?? '';
  const { code } = splitWorker(readText(WORKER_FILE));
  const others = [...files]
    .filter(([path]) => path !== 'index.html' && !NOT_SAVED.test(path))
    .toSorted(([a], [b]) => (a < b ? -1 : 1))
    .map(describeFile);
  const unsealed = setMeta(readText('index.html'), 'build', '');
  const id = createHash('sha256')
    .update(JSON.stringify([unsealed, others, code]))
    .digest('hex')
    .slice(0, 16);
  const bytes = others.reduce((sum, [, , size]) => sum + size, 0);
  const page = Buffer.from(setMeta(unsealed, 'build', `${id} ${bytes}`));
  // A host that rewrites HTML fails every download, so the page comes first.
  const build = JSON.stringify({ id, files: [describeFile(['index.html', page]), ...others] });
  return new Map([
    ['index.html', page],
    [WORKER_FILE, Buffer.from(`const LIGHTCONE_BUILD = ${build};\n${code}`)],
  ]);
}

/** The seal is the worker's first line, or '' in a build that has none yet. */
export function splitWorker(text: string): { readonly seal: string; readonly code: string } {
  const [seal = ''] = /^const LIGHTCONE_BUILD = .*\n/.exec(text) ?? [];
  return { seal, code: text.slice(seal.length) };
}

export function hashFile(content: Buffer): string {
  return createHash('sha256').update(content).digest('base64');
}

/** Sets a `<meta>` that `app/ui/page/site.ts` reads. It precedes the page's first script. */
export function setMeta(html: string, name: string, content: string): string {
  const start = `<meta name="lightcone-${name}" content="`;
  const tag = `${start}${escapeAttribute(content)}" />`;
  return html.includes(start)
    ? html.replace(new RegExp(`${start}[^"]*" />`), () => tag)
    : html.replace('<title>', () => `${tag}\n    <title>`);
}

export function escapeAttribute(text: string): string {
  return text.replaceAll(/[&"<>]/g, (character) => `&#${character.charCodeAt(0)};`);
}

/** Leaves out hidden files, and any courses that a user has put beside the build. */
export function readBuild(folder: string): Map<string, Buffer> {
  const paths = listFiles(folder).filter((path) => !path.startsWith('courses/'));
  return new Map(paths.map((path) => [path, readFileSync(join(folder, path))]));
}

/** Skips hidden names, and does not follow symbolic links. */
export function listFiles(folder: string): readonly string[] {
  return readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
    if (entry.name.startsWith('.')) return [];
    if (!entry.isDirectory()) return [entry.name];
    return listFiles(join(folder, entry.name)).map((path) => `${entry.name}/${path}`);
  });
}

function describeFile([path, content]: readonly [string, Buffer]) {
  return [path, hashFile(content), content.length] as const;
}
