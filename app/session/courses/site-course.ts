/** Keeps the stored copy of the site's course (`lightcone site --course`) up to date. */
import { readSiteCourse } from '../../ui/page/site.ts';
import { StoredValue } from '../../ui/page/storage.ts';
import { fetchPack, packs, storePack } from './packs.ts';

/** The course file that this site had at the last visit. Its URL changes with its content. */
const lastFile = new StoredValue<string>({
  key: `lightcone.site-course.${new URL('.', location.href).pathname}`,
  empty: () => '',
  parse: (text) => text,
  serialise: (file) => file,
});

/** Replaces the stored students' copy if the site's has changed. A copy with solutions stays. */
export async function refreshSiteCourse(): Promise<void> {
  const { id, file } = readSiteCourse() ?? {};
  if (file === undefined || lastFile.getState() === file) return;
  const stored = packs.getState().opened.find((pack) => pack.id === id);
  if (lastFile.getState() !== '' && stored && !stored.solutions) {
    const read = await fetchPack(file);
    // The stored copy still works, and the next visit tries again.
    if (!read.ok) return;
    storePack(read.value.pack);
  }
  lastFile.update(() => file);
}
