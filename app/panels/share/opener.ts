/**
 * Opens a run, a protocol, a sketch, a course, a student's answers or a class's download.
 * Recordings and other tools' files go to the worker that reads them.
 */
import { decodeFileText } from '../../../sim-core/base/text/file-text.ts';
import { writeLink, type ParsedLink } from '../../../sim-core/spec/link.ts';
import { startsWithQuestion } from '../../../sim-core/spec/link-fields.ts';
import { MAX_RUN_FILE_SIZE } from '../../../sim-core/spec/write-run-file.ts';
import { err, type Result } from '../../../sim-core/base/result.ts';
import type { ImportOptions } from '../../../sim-core/formats/imports/source.ts';
import { MAX_SUBMISSION_SIZE } from '../../../sim-core/teaching/submission.ts';
import { MAX_PACK_SIZE } from '../../../sim-core/teaching/pack.ts';
import { load } from '../../ui/page/loads.ts';
import { current, reportRunFailure, showProblem } from '../../session/current.ts';
import { classDownload } from '../../session/grading/class-download.ts';
import { openInPlayground } from '../../session/protocol/dropped-source.ts';
import { isSourceFile } from '../../session/protocol/source-file.ts';
import { prepareImport } from '../../session/recording/import-client.ts';
import { showRecording } from '../../session/show-recording.ts';
import { followFile } from '../../session/visit.ts';
import { listDroppedFiles } from './dropped-files.ts';
import { isGradingCode, openDownload, peekText, prepareDownload } from './open-download.ts';

/** Starts the workers that the files will need. */
export function prepareWorkers(): void {
  prepareImport();
  prepareDownload();
}

/** Only the entries of a drop lead into its folders. */
export async function openDropped(
  files: readonly File[],
  entries: readonly FileSystemEntry[],
): Promise<void> {
  const hasFolder = entries.some(({ isDirectory }) => isDirectory);
  return openByFormat(hasFolder ? await listDroppedFiles(entries) : files, {});
}

/** Opens the files' content, or shows an error. */
export async function openByFormat(all: readonly File[], options: ImportOptions): Promise<void> {
  const files = all.filter(({ name }) => !name.endsWith('/'));
  const [first] = files;
  const isSmall = first !== undefined && files.length === 1 && first.size <= 3 * MAX_PACK_SIZE;
  const file = isSmall ? await toUtf8(first) : first;
  const isSource = file !== undefined && files.length === 1 && isSourceFile(file);
  const handler = file && files.length === 1 && !isSource ? await chooseHandler(file) : null;
  // A folder with one file of code may still be a class's download.
  const mayBeDownload = !isSource || file.name.includes('/') || (await isGradingCode(file));
  if (mayBeDownload && (await openDownload(all, handler !== null))) return;
  if (isSource) return openInPlayground(file);
  if (first && files.every(isSourceFile)) return current.setState(showProblem(SEVERAL_SOURCES));
  if (first && files.length === 1 && !handler && (await tryAsSketch(first, options))) return;
  if (!file || !handler) return showRecording(files, options);
  const opened = await handler(file);
  if (opened.ok) return;
  const gallery = { title: 'See all lessons', href: '#/' };
  const manual = handler === followRun ? 'reference/run-format' : 'reference/course-format';
  current.setState(showProblem({ sentence: opened.error, links: [gallery], manual }));
}

const SEVERAL_SOURCES = {
  sentence:
    'The playground opens one file at a time. If a protocol imports other files, open it with ' +
    'lightcone open.',
  links: [],
};

/** JSON and EDN start with a brace, and need not wait for the code of sketches. */
async function tryAsSketch(file: File, options: ImportOptions): Promise<boolean> {
  if (/^[\s[]*\{/.test(await peekText(file.slice(0, END_BYTES)))) return false;
  return (await fetchSketchOpener()).openSketch(file, options);
}

const fetchSketchOpener = load(() => import('./open-sketch.ts'));

/** Converts UTF-16, which some programs write, to the UTF-8 that the parsers expect. */
async function toUtf8(file: File): Promise<File> {
  const text = await readText(file);
  return text.ok ? new File([text.value], file.name) : file;
}

async function readText(file: File): Promise<Result<string>> {
  return decodeFileText(new Uint8Array(await file.arrayBuffer()));
}

type Handler = (file: File) => Promise<Result<unknown>>;

/** Chooses a handler by the format name in the file. Returns null for all other files. */
async function chooseHandler(file: File): Promise<Handler | null> {
  const isLarge = file.size > MAX_READ_BYTES;
  const text = await peekText(isLarge ? sliceEnds(file) : file);
  const format = /"format"\s*:\s*"\s*lightcone-(\w+)\s*"/i.exec(text)?.[1]?.toLowerCase();
  if (format === 'pack' || format === 'answers' || format === 'run') {
    // A character takes at most three bytes.
    if (file.size > 3 * KINDS[format].max) return async () => err(tooLarge(format, file.size));
    return format === 'run' ? followRun : followCourse;
  }
  // The reader of run files explains a missing or misspelt format.
  const isRun = format !== 'recording' && /"spec"\s*:\s*\{[^{}]*"scenario"/.test(text);
  return isRun && file.size <= MAX_RUN_FILE_SIZE ? followRun : null;
}

/** Only the ends of a larger file are searched for its format. */
const MAX_READ_BYTES = 1_500_000;

const KINDS = {
  pack: { name: 'a pack', max: MAX_PACK_SIZE },
  answers: { name: 'an answers file', max: MAX_SUBMISSION_SIZE },
  run: { name: 'a run', max: MAX_RUN_FILE_SIZE },
};

function tooLarge(kind: keyof typeof KINDS, bytes: number): string {
  const { name, max } = KINDS[kind];
  const limit = `${name} may have at most ${max} characters`;
  return `This file is too large: it has ${bytes} bytes, and ${limit}.`;
}

/**
 * Returns the start and end of a file, where its format name is. Avoids reading a recording twice.
 */
function sliceEnds(file: File): Blob {
  return new Blob([file.slice(0, END_BYTES), file.slice(-END_BYTES)]);
}

const END_BYTES = 10_000;

/** Passes the file in the URL to the courses page, which stores it and removes it from the URL. */
async function followCourse(file: File): Promise<Result<unknown>> {
  const { fileToLink } = await fetchTeaching();
  const text = await readText(file);
  const link = text.ok ? fileToLink(text.value) : text;
  if (!link.ok) return link;
  classDownload.setState({ dropped: { link: link.value, name: file.name } });
  location.hash = link.value;
  return link;
}

const fetchTeaching = load(() => import('../../../sim-core/teaching/file-to-link.ts'));

async function followRun(file: File): Promise<Result<null>> {
  try {
    const { readRunFile } = await fetchReader();
    const text = await readText(file);
    const read = text.ok ? readRunFile(text.value) : text;
    if (!read.ok) return read;
    followFile(writeLink(withoutQuestion(read.value)), read.value.notices);
  } catch (error) {
    reportRunFailure(error);
  }
  return { ok: true, value: null };
}

/** A run file skips the lesson's question unless the file asks for it. */
function withoutQuestion(link: ParsedLink): ParsedLink {
  const { view } = link;
  return startsWithQuestion(link) && view.ask === undefined
    ? { ...link, view: { ask: false } }
    : link;
}

const fetchReader = load(() => import('../../../sim-core/spec/run-file.ts'));
