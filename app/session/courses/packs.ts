/** Courses opened on this device. Each is stored as the text of its file and parsed like one. */
import { COURSES } from '../../../scenarios/courses/all.ts';
import { decodeFileText } from '../../../sim-core/base/text/file-text.ts';
import { err, type Result } from '../../../sim-core/base/result.ts';
import { unpackText } from '../../../sim-core/teaching/packed-text.ts';
import {
  getStepName,
  isNamed,
  MAX_PACK_SIZE,
  writePack,
  type Pack,
} from '../../../sim-core/teaching/pack.ts';
import { readPack, type ParsedPack } from '../../../sim-core/teaching/read-pack.ts';
import { FETCH_ERROR_HINT, FetchError, load } from '../../ui/page/loads.ts';
import { StoredValue } from '../../ui/page/storage.ts';
import { readTabHistory, writeTabHistory } from '../../ui/page/tab-history.ts';
import { leaveCourse } from '../course.ts';
import { resolveSameOrigin } from './same-origin.ts';
import { createStore } from '../../ui/page/state.ts';
import { mergeLists } from '../../ui/page/merge-lists.ts';

export interface Packs {
  /** Newest first, with only the newest copy of each course. */
  readonly opened: readonly Pack[];
  /** This tab's last removal, while it can be undone. It survives a reload. */
  readonly removal: Removal | null;
  /** The id of the pack that was opened last, and messages about its ignored fields. */
  readonly ignored: { readonly id: string; readonly notices: readonly string[] } | null;
}

interface Removal {
  readonly before: Files;
  readonly after: Files;
  /** True if a copy of the course with more solutions remains. */
  readonly hasSolvedCopy: boolean;
}

/** The text of each pack. Entries that this version cannot read are written back unchanged. */
type Files = readonly unknown[];

/** Parsing is cached, so a pack stays the same object until its text changes. */
const parsed = new Map<string, Pack | null>();

const REMOVAL_KEY = 'lightcone.packs-undo';

export const packFiles = new StoredValue<Files>({
  key: 'lightcone.packs',
  empty: () => [],
  parse: (text) => {
    const files: unknown = JSON.parse(text);
    return Array.isArray(files) ? files : undefined;
  },
  serialise: (files) => JSON.stringify(files),
  merge: (base, mine, theirs) =>
    mergeLists(base, mine, theirs, { keyOf: getMergeKey, resolve: (_, my) => my }),
});

export const packs = createStore<Packs>(() => ({
  opened: newestCopies(packFiles.getState()),
  removal: readRemoval(),
  ignored: null,
}));

packFiles.subscribe((files) => packs.setState({ opened: newestCopies(files) }));

export function listPacks(opened: readonly Pack[]): readonly Pack[] {
  return [...opened, ...COURSES];
}

export function findPack(id: string, opened: readonly Pack[]): Pack | null {
  return listPacks(opened).find((pack) => pack.id === id) ?? null;
}

/** Finds a stored copy of this course with solutions that this copy lacks. */
export function findSolvedCopy(pack: Pack, files: Files): Pack | null {
  return parseFiles(files).find((one) => one.id === pack.id && hasMoreSolutions(one, pack)) ?? null;
}

/**
 * Stores a pack. It replaces older copies of the course, except those with more solutions. Answers
 * are not affected.
 */
export function storePack(pack: Pack, notices: readonly string[] = []): void {
  const file = writePack(pack, 'with solutions');
  // Indentation can push the text over the size limit for reading.
  const readable = parseFile(file) ? file : JSON.stringify(JSON.parse(file));
  packFiles.update((files) => [readable, ...withoutCopies(files, pack)]);
  setRemoval(null);
  packs.setState({ ignored: { id: pack.id, notices } });
}

/** Removes a pack and leaves its course, so that the lessons stop hiding text and verdicts. */
export function removePack(pack: Pack): void {
  leaveCourse(pack.id);
  packFiles.update((before) => {
    const after = withoutCopies(before, pack);
    const hasSolvedCopy = findSolvedCopy(pack, after) !== null;
    setRemoval({ before, after, hasSolvedCopy });
    packs.setState({ ignored: null });
    return after;
  });
}

export function undoRemoval(): void {
  const { removal } = packs.getState();
  if (!removal) return;
  packFiles.update((files) => {
    return mergeLists(removal.after, removal.before, files, {
      keyOf: getMergeKey,
      resolve: (_, __, its) => its,
    });
  });
  setRemoval(null);
}

function setRemoval(removal: Removal | null): void {
  packs.setState({ removal });
  const states = removal ? [removal.before, removal.after] : [];
  writeTabHistory(REMOVAL_KEY, { states, position: 1 });
}

function readRemoval(): Removal | null {
  const [before, after] = readTabHistory<Files>(REMOVAL_KEY).states;
  if (!before || !after) return null;
  const [removed] = parseFiles(before.filter((file) => !after.includes(file)));
  const hasSolvedCopy = removed !== undefined && findSolvedCopy(removed, after) !== null;
  return { before, after, hasSolvedCopy };
}

/** Returns the packs that exist only in this tab, because storage is full or blocked. */
export function unsavedPacks(): readonly Pack[] {
  return parseFiles(packFiles.getState().filter((file) => !packFiles.getSaved().includes(file)));
}

export async function parsePackedLink(packed: string): Promise<Result<ParsedPack>> {
  const text = unpackText(packed, MAX_PACK_SIZE);
  return text.ok ? readNewPack(text.value) : text;
}

/** @param path relative to the page: `courses/databases.json` */
export async function fetchPack(path: string): Promise<Result<ParsedPack>> {
  const url = resolveSameOrigin(path, document.baseURI);
  if (!url) return err(OTHER_HOST_ERROR);
  try {
    // A host may let browsers cache a course that its author has since changed.
    const response = await fetch(url, { cache: 'no-cache' });
    if (!response.ok) return err(`There is no pack at ${url.pathname}.`);
    const text = decodeFileText(new Uint8Array(await response.arrayBuffer()));
    return text.ok ? await readNewPack(text.value) : text;
  } catch {
    return err(`The pack at ${url.pathname} could not be loaded. Check your connection.`);
  }
}

/** Checks and generates the sketches of a pack that has any. A stored pack needs neither. */
async function readNewPack(text: string): Promise<Result<ParsedPack>> {
  const read = readPack(text);
  if (!read.ok || !read.value.pack.steps.some((step) => 'sketch' in step)) return read;
  try {
    const { completeSketchStep } = await loadSketchTexts();
    return readPack(text, completeSketchStep);
  } catch (thrown) {
    if (thrown instanceof FetchError) return err(`${thrown.message} ${FETCH_ERROR_HINT}`);
    throw thrown;
  }
}

const loadSketchTexts = load(() => import('../../../sim-core/teaching/sketch-texts.ts'));

const OTHER_HOST_ERROR =
  'This page opens packs only from its own host. Download the pack and drop it onto the page.';

/** Counts the stored entries that this version cannot read. */
export function countUnreadable(files: Files): number {
  return files.length - parseFiles(files).length;
}

function newestCopies(files: Files): readonly Pack[] {
  const parsedPacks = parseFiles(files);
  return parsedPacks.filter((pack) => parsedPacks.find(({ id }) => id === pack.id) === pack);
}

/**
 * Removes the copies of a course, except those with more solutions. The teacher's copy has the same
 * id as the students' copy and must survive.
 */
function withoutCopies(files: Files, pack: Pack): Files {
  return files.filter((file) => {
    const other = parseFile(file);
    return other?.id !== pack.id || hasMoreSolutions(other, pack);
  });
}

/**
 * True if `other` has solutions that the pack lacks. If the pack has any solutions, steps that
 * it has dropped do not count.
 */
function hasMoreSolutions(other: Pack, { steps, solutions }: Pack): boolean {
  if (!solutions) return other.solutions !== undefined;
  return Object.keys(other.solutions ?? {}).some((name) => {
    const isAsked = steps.some((step) => isNamed(step) && getStepName(step) === name);
    return isAsked && !Object.hasOwn(solutions, name);
  });
}

function parseFiles(files: Files): readonly Pack[] {
  return files.flatMap((file) => parseFile(file) ?? []);
}

function parseFile(file: unknown): Pack | null {
  if (typeof file !== 'string') return null;
  if (!parsed.has(file)) {
    const read = readPack(file);
    parsed.set(file, read.ok ? read.value.pack : null);
  }
  return parsed.get(file) ?? null;
}

/** Identifies a stored copy by its course id and by the steps that it has solutions for. */
function getMergeKey(file: unknown): string {
  const pack = parseFile(file);
  if (!pack) return `unreadable ${JSON.stringify(file)}`;
  const names = pack.solutions ? ['', ...Object.keys(pack.solutions).toSorted()] : [];
  return [pack.id, ...names].join('/');
}
