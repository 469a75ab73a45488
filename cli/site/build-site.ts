/** The files of a static site: the built page, with a course and a public address if given. */
import { createHash } from 'node:crypto';
import { writePack, writePackForLink, MAX_PACK_SIZE } from '../../sim-core/teaching/pack.ts';
import type { Pack } from '../../sim-core/teaching/pack.ts';
import { escapeAttribute, sealBuild, setMeta, type SiteFiles } from './seal-build.ts';

interface SiteOptions {
  readonly course?: { readonly pack: Pack; readonly isBuiltIn: boolean } | undefined;
  /** The URL of the site's folder, with a final slash. */
  readonly address?: string | undefined;
}

interface Site {
  readonly files: SiteFiles;
  /** The fragment that opens the course. */
  readonly courseLink: string | null;
}

export function buildSite(build: SiteFiles, { course, address }: SiteOptions): Site {
  const files = new Map(build);
  let html = build.get('index.html')?.toString() ?? '';
  let courseLink: string | null = null;
  if (course) {
    const { id, title } = course.pack;
    const path = `courses/${id}.json`;
    courseLink = course.isBuiltIn ? `#/teach?course=${id}` : `#/teach?pack=${path}`;
    const content = writeStudentsCopy(course.pack);
    const hash = createHash('sha256').update(content).digest('hex').slice(0, 16);
    if (!course.isBuiltIn) files.set(path, Buffer.from(content));
    const file = course.isBuiltIn ? undefined : `${path}?${hash}`;
    html = setMeta(html, 'course', JSON.stringify({ id, title, file }));
  }
  if (address !== undefined) {
    const card = escapeAttribute(new URL('social-card.png', address).href);
    html = html.replace(/(?<=property="og:image" content=")[^"]*/, () => card);
  }
  files.set('index.html', Buffer.from(html));
  // GitHub Pages would otherwise run Jekyll on a branch, and drop names that start with “_”.
  files.set('.nojekyll', Buffer.alloc(0));
  return { files: new Map([...files, ...sealBuild(files)]), courseLink };
}

/** Indentation can push the text over the size limit for reading. */
function writeStudentsCopy(pack: Pack): string {
  const indented = writePack(pack, 'without');
  return indented.length <= MAX_PACK_SIZE ? indented : writePackForLink(pack);
}
