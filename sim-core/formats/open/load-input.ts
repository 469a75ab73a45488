/**
 * Loading of an input's files, and their dispatch to the readers of histories. The other readers
 * are in `read-input.ts`, so that `judge` starts without them.
 */
import { decodeFileText, decodeLoosely, EMPTY_FILE_ERROR } from '../../base/text/file-text.ts';
import { printable } from '../../base/text/quoted.ts';
import { ok, err, type Result } from '../../base/result.ts';
import type { Detected } from './detect.ts';
import { readHistory } from '../imports/history/read.ts';
import { isLog, isResults, type Input } from './inputs.ts';
import { INPUT_TOO_LARGE, MAX_INPUT_BYTES } from '../imports/limits.ts';
import { readRun } from '../imports/maelstrom/read.ts';
import type { InputFile, ReportProgress, Source, TextFile } from '../imports/source.ts';
import { readStart, unpack, type Unpacked } from '../imports/unpack.ts';

interface LoadedFile extends Unpacked, Pick<InputFile, 'name'> {
  readonly detected: Detected;
  /** It is '' for a journal, which is binary. */
  readonly text: string;
}

export interface LoadedInput {
  readonly files: readonly LoadedFile[];
  /** The start of a run's log, if it has one. */
  readonly log: string;
}

export function loadInput(
  { files, log = files.find(({ file }) => isLog(file))?.file }: Input,
  report: ReportProgress,
): Result<LoadedInput> {
  let room = MAX_INPUT_BYTES;
  if (files.reduce((sum, { file }) => sum + file.size, 0) > room) return err(INPUT_TOO_LARGE);
  const loaded: LoadedFile[] = [];
  for (const { file, detected } of files) {
    report('Reading', loaded.length / files.length);
    const one = loadFile(file, detected, room, report);
    if (!one.ok) return files.length > 1 ? err(`${printable(file.name)}: ${one.error}`) : one;
    room -= one.value.bytes.length;
    loaded.push(one.value);
  }
  report('Parsing');
  return ok({ files: loaded, log: log ? decodeLoosely(readStart(log, LOG_START)) : '' });
}

function loadFile(
  file: InputFile,
  detected: Detected,
  room: number,
  report: ReportProgress,
): Result<LoadedFile> {
  const unpacked = unpack(file, room, report);
  if (!unpacked.ok) return unpacked;
  const text = decodeContent(unpacked.value, detected);
  return text.ok ? ok({ name: file.name, detected, ...unpacked.value, text: text.value }) : text;
}

/** A run's other files may be empty, such as the results of a test that was stopped. */
function decodeContent({ bytes, isCut }: Unpacked, { is }: Detected): Result<string> {
  if (is === 'journal') return ok('');
  const text = decodeFileText(bytes, isCut);
  const mayBeEmpty = is !== 'history' && is !== 'recording';
  return !text.ok && text.error === EMPTY_FILE_ERROR && mayBeEmpty ? ok('') : text;
}

/** A log states the test's options within this many bytes. */
const LOG_START = 65_536;

/** Returns null if the input is neither a history nor a run. */
export function readHistoryInput(
  { files, log }: LoadedInput,
  report: ReportProgress,
): Result<Source> | null {
  const find = (is: Detected['is']): readonly LoadedFile[] =>
    files.filter(({ detected }) => detected.is === is);
  const [history] = find('history');
  const [ofMaelstrom] = find('maelstrom-results');
  const journals = find('journal');
  const results = ofMaelstrom ?? files.find((file) => file !== history && isResults(file));
  const syntax = history?.detected.is === 'history' ? history.detected.syntax : 'edn';
  const isMaelstrom = ofMaelstrom !== undefined || journals.length > 0;
  if (isMaelstrom || ((results || log) && syntax !== 'lightcone')) {
    return readRun(
      {
        tool: isMaelstrom ? 'maelstrom' : 'jepsen',
        history: history && syntax !== 'lightcone' ? { ...toText(history), syntax } : null,
        results: results ? toText(results) : null,
        journals,
        log,
      },
      report,
    );
  }
  return history && history === files[0] ? readHistory(toText(history), syntax, report) : null;
}

export function toText({ name, text: decoded, isCut }: LoadedFile): TextFile {
  const text = decoded.includes('\n') ? decoded : decoded.replaceAll('\r', '\n');
  // Messages cut a long name, and its folders matter least.
  return { name: name.slice(name.lastIndexOf('/') + 1), text, isCut };
}
