/**
 * Names that only resemble a platform's. `Races, week 3 (late)` has the form of a student's folder
 * in Sakai, and would turn a class into one student. The files under such a name must therefore
 * look like one student's work.
 */
import { isProjectFolder } from '../readers/file-kinds.ts';
import { nameFolder } from './folders.ts';
import { isGenericLabel, isNamedAfter, isOnePerson } from '../readers/owner.ts';
import { getStem, listFolders } from '../readers/paths.ts';

/** A file of answers, or a protocol. */
export interface Work {
  /** Equal for files that can replace each other: all answers, or protocols with one title. */
  readonly kind: string;
  readonly typedNames: readonly string[];
}

/** The `kind` of a file of answers. */
export const ANSWERS = '\0answers';

/** A file whose path has a name in the form of a platform. */
export interface NamedFile {
  /** The platform and the path up to that name. */
  readonly place: string;
  readonly platform: string;
  /** The student's identifier, and the student's name or else that identifier. */
  readonly who: string;
  readonly label: string;
  /** The folder around that name, and the rest of the path. */
  readonly scope: string;
  readonly inner: string;
  readonly isFolder: boolean;
  /** True if an ordinary name can have this form by chance. */
  readonly isVague: boolean;
  readonly work: Work | undefined;
}

/** Returns the `place` of each name that may stand for several students. */
export function findLookalikes(files: readonly NamedFile[]): readonly string[] {
  const toScope = ({ platform, scope }: NamedFile) => `${platform}\0${scope}`;
  const mixed = new Set(
    [...Map.groupBy(files, toScope)]
      .filter(([, peers]) => peers.some(({ label }) => label !== peers[0]?.label))
      .map(([scope]) => scope),
  );
  const byStudent = Map.groupBy(files, ({ platform, who }) => `${platform}\0${who}`);
  return [...byStudent.values()].flatMap((own) => {
    const isAlone = !own.some((one) => mixed.has(toScope(one)));
    const works = own.filter(({ work }) => work);
    const kinds = [...Map.groupBy(works, ({ work }) => work?.kind).values()];
    const isFalse =
      kinds.some((rivals) => mayBeSeveralStudents(rivals, isAlone)) ||
      mayHideStudents(own, isAlone);
    return isFalse ? own.map(({ place }) => place) : [];
  });
}

/** @param isAlone true if no other student has a name of this form beside it */
function mayBeSeveralStudents(rivals: readonly NamedFile[], isAlone: boolean): boolean {
  const isVague = rivals.some((one) => one.isVague);
  if (rivals.length < 2 || !(isVague || isAlone)) return false;
  const typed = rivals.map(({ work }) => work?.typedNames ?? []);
  if (!isOnePerson(typed.flat())) return true;
  const count = (read: (one: NamedFile) => string) => new Set(rivals.map(read)).size;
  const isSigned = typed.every(({ length }) => length > 0) && new Set(typed.flat()).size === 1;
  if (count(findPersonalFolder) > 1) return true;
  if (isSigned) return false;
  const isAnswers = rivals[0]?.work?.kind === ANSWERS;
  // A student's code may stand beside the starter.
  if (count(findPersonalStem) > (isAnswers ? 1 : 2)) return true;
  if (!isVague) return false;
  if (count(({ label }) => label) > 1) return true;
  // Canvas adds `-1`, `-2` … to the name of a file that is uploaded again, so no name repeats.
  if (count(({ scope, inner }) => `${scope}/${inner}`) < rivals.length) return true;
  const toUpload = ({ scope, inner, isFolder }: NamedFile) =>
    `${scope}/${isFolder ? inner : inner.replace(/-\d+(?=\.\w+$)/, '')}`;
  return isAlone && count(toUpload) > 1;
}

/** True if other students may have handed in only files that cannot be read. */
function mayHideStudents(own: readonly NamedFile[], isAlone: boolean): boolean {
  const hasCode = own.some(({ work }) => work && work.kind !== ANSWERS);
  if (hasCode || !own.some(({ isVague }) => isVague)) return false;
  const count = (read: (one: NamedFile) => string) => new Set(own.map(read).filter(Boolean)).size;
  const isStranger = own.some(({ label, work }) => {
    return work?.typedNames.some((name) => !isNamedAfter(label, name));
  });
  if (count(findPersonalFolder) > 1) return isAlone || isStranger;
  return isAlone && isStranger && count(findPersonalStem) > 1;
}

function findPersonalFolder({ inner }: NamedFile): string {
  const names = listFolders(inner).map(nameFolder);
  return names.filter((name) => !isGenericLabel(name) && !isProjectFolder(name)).join('/');
}

function findPersonalStem({ inner, isFolder }: NamedFile): string {
  return isFolder && !isGenericLabel(getStem(inner)) ? getStem(inner) : '';
}
