/** File import. Detects and opens a run, a recording, a course or a student's answers. */
import { encodingOf } from '../../sim-core/base/encoding.ts';
import { asksFirst, writeLink, type ParsedLink } from '../../sim-core/run/link.ts';
import { LARGEST_RUN_FILE } from '../../sim-core/run/write-run-file.ts';
import { wrong, type Result } from '../../sim-core/base/result.ts';
import { LARGEST_ANSWERS } from '../../sim-core/teaching/handed-in.ts';
import { LARGEST_PACK } from '../../sim-core/teaching/pack.ts';
import { load } from '../page/loads.ts';
import { current, failToRun, meetProblem } from '../session/current.ts';
import { showRecording } from '../session/show-recording.ts';
import { followFile } from '../session/visit.ts';

/** Opens the file's content, or shows an error. */
export async function openWhatItIs(given: File): Promise<void> {
  const file = await inUtf8(given);
  const opened = await (await openerOf(file))(file);
  if (opened.ok) return;
  const gallery = { title: 'See all lessons', href: '#/' };
  current.setState(meetProblem({ sentence: opened.error, links: [gallery] }));
}

/** Converts UTF-16, which some programs write, to the UTF-8 that the parsers expect. */
async function inUtf8(file: File): Promise<File> {
  const encoding = encodingOf(new Uint8Array(await file.slice(0, 2).arrayBuffer()));
  if (encoding === 'utf-8') return file;
  return new File([new TextDecoder(encoding).decode(await file.arrayBuffer())], file.name);
}

/** Chooses a handler by the format name in the file. */
async function openerOf(file: File): Promise<(file: File) => Promise<Result<unknown>>> {
  const isLarge = file.size > LARGEST_READ;
  const text = await (isLarge ? endsOf(file) : file).text();
  const said = /"lightcone-(recording|pack|answers|run)"/.exec(text)?.[1];
  if (said === 'pack' || said === 'answers' || said === 'run') {
    if (isLarge) return async () => wrong(tooLarge(said, file.size));
    return said === 'run' ? followRun : followCourse;
  }
  // JSON Lines and bare lists of events need not name their format.
  const hasEvents = /"at"\s*:/.test(text) && /"kind"\s*:/.test(text);
  const isLog = hasEvents || /\.(?:jsonl|ndjson)$/i.test(file.name);
  return said === 'recording' || isLog || file.size > LARGEST_RUN_FILE ? showRecording : followRun;
}

/** Size limit in bytes for files other than recordings, at three bytes per character. */
const LARGEST_READ = 1_500_000;

function tooLarge(kind: 'pack' | 'answers' | 'run', bytes: number): string {
  const [called, most] = {
    pack: ['a pack', LARGEST_PACK],
    answers: ['an answers file', LARGEST_ANSWERS],
    run: ['a run', LARGEST_RUN_FILE],
  }[kind];
  const limit = `${called} may have at most ${most} characters`;
  return `This file is too large: it has ${bytes} bytes, and ${limit}.`;
}

/**
 * Returns the start and end of a file, where its format name is. Avoids reading a recording twice.
 */
function endsOf(file: File): Blob {
  return new Blob([file.slice(0, END), file.slice(-END)]);
}

const END = 10_000;

/** Passes the file in the URL to the courses page, which stores it and removes it from the URL. */
async function followCourse(file: File): Promise<Result<unknown>> {
  const { linkOfFile } = await fetchTeaching();
  const link = linkOfFile(await file.text());
  if (link.ok) location.hash = link.value;
  return link;
}

const fetchTeaching = load(() => import('../../sim-core/teaching/link-of-file.ts'));

async function followRun(file: File): Promise<Result<null>> {
  try {
    const { readRunFile } = await fetchReader();
    const read = readRunFile(await file.text());
    if (!read.ok) return read;
    followFile(writeLink(shownAtOnce(read.value)), read.value.notices);
  } catch (error) {
    failToRun(error);
  }
  return { ok: true, value: null };
}

/** A run file skips the lesson's question unless the file asks for it. */
function shownAtOnce(link: ParsedLink): ParsedLink {
  const { view } = link;
  return asksFirst(link) && view.ask === undefined ? { ...link, view: { ask: false } } : link;
}

const fetchReader = load(() => import('../../sim-core/run/run-file.ts'));
