/**
 * Course files in a download. The lecturer's copy supplies the course. Any other copy was handed in
 * by mistake, and is a student's unreadable file.
 */
import { err } from '../../../sim-core/base/result.ts';
import type { Pack } from '../../../sim-core/teaching/pack.ts';
import { readPack } from '../../../sim-core/teaching/read-pack.ts';
import { isGenericLabel, splitWords } from '../readers/owner.ts';
import { getStem } from '../readers/paths.ts';
import type { Place } from './places.ts';
import type { Source } from '../readers/sources.ts';

export interface FoundPack {
  readonly pack: Pack;
  readonly isStudents: boolean;
}

interface CourseFiles {
  readonly packs: FoundPack[];
  readonly notices: string[];
  /** The sources without the lecturer's copies. */
  readonly rest: Source[];
}

/** @param hasCourse true if the lecturer has supplied the course with this id in another way */
export function readCourseFiles(
  sources: readonly Source[],
  findPlace: (source: Source) => Place,
  hasCourse: (id: string) => boolean,
): CourseFiles {
  const reads = new Map(
    sources.filter(({ isPack }) => isPack).map((one) => [one, readPack(one.text ?? '')]),
  );
  const copies = [...reads].flatMap(([source, read]) => {
    return read.ok && !findPlace(source).isStudents ? { source, pack: read.value.pack } : [];
  });
  const solved = copies.filter(({ pack }) => pack.solutions);
  const named = copies.filter(({ source, pack }) => isNamedAfterCourse(source, pack));
  const first = solved.find((one) => named.includes(one)) ?? solved[0] ?? named[0];
  const own = copies.filter((one) => {
    if (solved.includes(one) && named.includes(one)) return true;
    return one === first && !hasCourse(one.pack.id);
  });
  const all: CourseFiles = { packs: [], notices: [], rest: [] };
  for (const source of sources) {
    const read = reads.get(source);
    const isStudents = !own.some((one) => one.source === source);
    if (read?.ok) {
      const { solutions: _, ...questions } = read.value.pack;
      // A student's copy of a pack supplies no solutions.
      all.packs.push({ pack: isStudents ? questions : read.value.pack, isStudents });
      all.notices.push(...read.value.notices.map((notice) => `In ${source.from}: ${notice}`));
    }
    if (read?.ok === false) {
      const entries = [{ where: '', owner: {}, handIns: [err(read.error)] }];
      all.rest.push({ ...source, weight: 'serious', entries });
    } else if (isStudents) all.rest.push(source);
  }
  return all;
}

/** True for `races-solutions.json`, and false for `Dan.json`. */
function isNamedAfterCourse({ file }: Source, { id, title }: Pack): boolean {
  const words = splitWords(`${id} ${title} pack course with without solution solutions`);
  const others = splitWords(getStem(file)).filter((word) => !words.includes(word));
  return others.length < splitWords(getStem(file)).length && others.every(isGenericLabel);
}
