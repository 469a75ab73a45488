/** Facts about this build and its site, which `cli/site/` writes into `index.html`. */

/** The development server has no build. */
export function readBuild(): { readonly id: string; readonly bytes: number } | null {
  const [id, bytes] = readMeta('build')?.split(' ') ?? [];
  return id === undefined ? null : { id, bytes: Number(bytes) };
}

interface SiteCourse {
  readonly id: string;
  readonly title: string;
  /** The pack's path, with its hash as the query. A built-in course has none. */
  readonly file?: string;
}

export function readSiteCourse(): SiteCourse | null {
  return JSON.parse(readMeta('course') ?? 'null');
}

function readMeta(name: string): string | undefined {
  return document.querySelector<HTMLMetaElement>(`meta[name="lightcone-${name}"]`)?.content;
}
