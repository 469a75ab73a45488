/** Keeps the stored copy of the site's course (`lightcone site --course`) up to date. */
import { readSiteCourse } from '../../ui/page/site.ts';
import { StoredValue } from '../../ui/page/storage.ts';
import { fetchPack, packs, storePack } from './packs.ts';

interface Visit {
  /** The site's course file. Its URL changes with its content. */
  readonly file: string;
  /** When the tab loaded its build. */
  readonly loadedAt: number;
}

const lastVisit = new StoredValue<Visit>({
  key: `lightcone.site-course.${new URL('.', location.href).pathname}`,
  empty: () => ({ file: '', loadedAt: 0 }),
  parse(text) {
    const [, time, file] = /^(\d+) (.+)$/.exec(text) ?? [];
    return file === undefined ? undefined : { file, loadedAt: Number(time) };
  },
  serialise: ({ file, loadedAt }) => `${loadedAt} ${file}`,
});

/**
 * Replaces the stored students' copy if the site's has changed. A copy with solutions stays, and a
 * tab of an earlier build does not bring its own back.
 */
export async function refreshSiteCourse(): Promise<void> {
  const { id, file } = readSiteCourse() ?? {};
  const last = lastVisit.getState();
  const loadedAt = Math.floor(performance.timeOrigin);
  if (file === undefined || last.file === file || last.loadedAt > loadedAt) return;
  const stored = packs.getState().opened.find((pack) => pack.id === id);
  if (last.file !== '' && stored && !stored.solutions) {
    const read = await fetchPack(file);
    // The stored copy still works, and the next visit tries again.
    if (!read.ok) return;
    storePack(read.value.pack);
  }
  lastVisit.update(() => ({ file, loadedAt }));
}
