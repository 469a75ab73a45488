/** The files of several drops as one download, in which each path stands for one file. */
import { isSkipped } from '../../../grading/downloads/readers/input.ts';

/** In bytes. Larger files stay on disk. */
const MAX_COPY = 20_000_000;
const MAX_COPIES = 200_000_000;

/**
 * A file that was dropped before counts once, also if it now comes with its folder. Another file
 * with a known path gets a number, as in `answers (1).json`.
 */
export async function joinFiles(
  earlier: readonly File[],
  dropped: readonly File[],
): Promise<readonly File[]> {
  const files = new Map(earlier.map((file) => [file.name, file]));
  const candidates = Map.groupBy(earlier, ({ size }) => size);
  const twins = new Map<File, File | undefined>();
  for (const file of await copyFiles(dropped)) {
    twins.set(file, await findTwin(file, candidates.get(file.size) ?? []));
  }
  const clashing = [...twins].flatMap(([{ name }, twin]) => (!twin && files.has(name) ? name : []));
  const folders = new Map(
    clashing.filter(isCode).map((name) => [getBranch(name), moveAside(name, earlier)]),
  );
  const namesakes = new Map(
    clashing.filter(mayBeNamesakes).map((name) => [name, moveNamesake(name, earlier)]),
  );
  for (const [file, twin] of twins) {
    const top = folders.get(getBranch(file.name));
    if (twin && top === undefined) {
      if (stripNumbers(twin.name).length >= stripNumbers(file.name).length) continue;
      files.delete(twin.name);
    }
    const path = top ? replaceTop(file.name, top) : (namesakes.get(file.name) ?? file.name);
    let name = path;
    for (let number = 1; files.has(name); number++) name = addNumber(path, number);
    files.set(name, name === file.name ? file : new File([file], name));
  }
  return [...files.values()];
}

/** Code has no typed name and imports its neighbours, so its folder gets the number instead. */
function isCode(path: string): boolean {
  return /\/.*\.[cm]?[jt]s$/i.test(path);
}

/** True if only a name, and no platform's identifier, says whose folder the file is in. */
function mayBeNamesakes(path: string): boolean {
  const folders = path.split('/').slice(0, -1);
  const inner = folders.length > 1 ? folders.slice(1) : folders;
  return inner.length > 0 && !inner.some((name) => /[\d(@]/.test(name));
}

/**
 * Two files in one student's folder count as one student. In two folders of that name they do so
 * only if no answer differs, so the student's folder keeps its name and gets another parent.
 */
function moveNamesake(path: string, earlier: readonly File[]): string {
  const nested = path.split('/').length > 2 ? path : `upload/${path}`;
  return replaceTop(nested, moveAside(nested, earlier));
}

function replaceTop(path: string, top: string): string {
  return top + path.slice(path.indexOf('/'));
}

/** The folder or file directly inside the dropped folder. */
function getBranch(path: string): string {
  return path.split('/').slice(0, 2).join('/');
}

/** Returns an unused name for the dropped folder. */
function moveAside(path: string, earlier: readonly File[]): string {
  const [top] = path.split('/');
  let number = 1;
  while (earlier.some(({ name }) => name.startsWith(`${top} (${number})/`))) number++;
  return `${top} (${number})`;
}

/**
 * Every drop grades all files again. By then the user may have moved a file, or saved the next
 * student's file over it, and the browser could no longer read it.
 */
async function copyFiles(files: readonly File[]): Promise<readonly File[]> {
  const copies: File[] = [];
  let room = MAX_COPIES;
  for (const file of files) {
    if (file.name.split('/').slice(1).some(isSkipped)) continue;
    const bytes = file.size <= Math.min(MAX_COPY, room) ? await readBytes(file) : null;
    room -= bytes?.length ?? 0;
    copies.push(bytes ? new File([bytes], file.name) : file);
  }
  return copies;
}

async function findTwin(file: File, candidates: readonly File[]): Promise<File | undefined> {
  const toPath = ({ name }: File) => `/${stripNumbers(name)}`;
  const path = toPath(file);
  for (const other of candidates) {
    const isInside = path.endsWith(toPath(other)) || toPath(other).endsWith(path);
    // Two students may both hand in an empty file of one name.
    const isSamePlace = file.size > 0 ? isInside : file.name === other.name;
    if (isSamePlace && (await hasSameBytes(file, other))) return other;
  }
  return undefined;
}

async function hasSameBytes(a: File, b: File): Promise<boolean> {
  // A large archive has the checksums of its files at its end.
  const [x, y] = await Promise.all([a, b].map((file) => readBytes(file.slice(-MAX_COPY))));
  return !!x && !!y && x.every((byte, index) => byte === y[index]);
}

/** Returns null if the file cannot be read. The grader then says so in its row. */
function readBytes(file: Blob): Promise<Uint8Array<ArrayBuffer> | null> {
  return file.arrayBuffer().then(
    (buffer) => new Uint8Array(buffer),
    () => null,
  );
}

const EXTENSION = /(?=(?:\.[^./]*)?$)/;

function addNumber(path: string, number: number): string {
  return path.replace(EXTENSION, ` (${number})`);
}

function stripNumbers(path: string): string {
  return path.replaceAll(/ \(\d+\)(?=\/|(?:\.[^./]*)?$)/g, '');
}
