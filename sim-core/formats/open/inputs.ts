/**
 * Grouping of files into inputs. An input is what one diagram shows: a history, a run's folder, a
 * recording, all files of spans, or all ShiViz logs. Names matter only inside a run's folder.
 */
import { compareNames } from '../../base/names.ts';
import type { Detected } from './detect.ts';
import type { InputFile } from '../imports/source.ts';

export interface DetectedFile {
  readonly file: InputFile;
  readonly detected: Detected;
}

export interface Input {
  readonly name: string;
  readonly files: readonly DetectedFile[];
  /** True for the folder of a Jepsen or Maelstrom run, whose other files need no notice. */
  readonly isRun: boolean;
  /** The run's `jepsen.log`, unless it is among the files. Its start has the test's options. */
  readonly log?: InputFile | undefined;
}

/** Leaves out hidden files, and the folders of a run that hold neither history nor messages. */
export function omitIrrelevant(files: readonly InputFile[]): readonly InputFile[] {
  const irrelevant = /\/(?:independent|node-logs|__MACOSX)\/|(?:^|\/)\.[^/]*$/;
  const relevant = files.filter(({ name }) => !irrelevant.test(name));
  return relevant.length > 0 ? relevant : files;
}

/** Returns the inputs: first the runs' folders, the latest first, and then the others by name. */
export function groupInputs(files: readonly DetectedFile[]): readonly Input[] {
  const groups = new Map<string, DetectedFile[]>();
  for (const one of files.toSorted((a, b) => compareNames(a.file.name, b.file.name))) {
    const key = getGroupKey(one);
    if (key === null) continue;
    if (!groups.has(key)) groups.set(key, []);
    groups.get(key)!.push(one);
  }
  const inputs = [...groups].flatMap(([key, members]): Input | [] => {
    if (members.every(({ detected }) => detected.is === 'refused')) return [];
    const isRun = key.startsWith(RUN);
    const first = members[0]!.file.name;
    if (isRun) {
      const picked = pickRunFiles(members);
      const log = members.find((one) => isLog(one.file) && !picked.includes(one))?.file;
      return { name: key.slice(RUN.length) || first, files: picked, isRun, log };
    }
    const more = members.length > 1 ? ` and ${members.length - 1} more` : '';
    return { name: first + more, files: members, isRun };
  });
  return [
    ...inputs.filter(({ isRun }) => isRun).sort((a, b) => compareNames(getStart(b), getStart(a))),
    ...inputs.filter(({ isRun }) => !isRun),
  ];
}

/** A run's folder is named by its start time. */
function getStart({ name }: Input): string {
  return name.slice(name.lastIndexOf('/') + 1);
}

const RUN = 'run ';

/** Results count by their name, so that a damaged file of results is not overlooked. */
export function isResults({ name }: { readonly name: string }): boolean {
  return /(?:^|\/)results\.edn(?:\.gz)?$/.test(name);
}

export function isLog({ name }: { readonly name: string }): boolean {
  return /(?:^|\/)jepsen\.log(?:\.gz)?$/.test(name);
}

function getGroupKey({ file, detected }: DetectedFile): string | null {
  const { name } = file;
  const folder = name.replace(/(?:^|\/)(?:net-journal\/)?[^/]*$/, '');
  switch (detected.is) {
    case 'refused':
      return isResults(file) || isLog(file) ? RUN + folder : null;
    case 'spans':
    case 'shiviz':
      return detected.is;
    case 'journal':
    case 'maelstrom-results':
      return RUN + folder;
    default: {
      const isOfRun = /(?:^|\/)(?:history\.(?:edn|txt|json)|jepsen\.log)(?:\.gz)?$/.test(name);
      return isOfRun && detected.is === 'history' ? RUN + folder : `file ${name}`;
    }
  }
}

/** Jepsen writes a history several times. EDN has the most, and only `history.txt` lacks times. */
function pickRunFiles(files: readonly DetectedFile[]): readonly DetectedFile[] {
  const histories = files.filter(({ detected }) => detected.is === 'history');
  const best = ['history.edn', 'history.json', 'jepsen.log', 'history.txt']
    .map((name) => histories.find(({ file }) => file.name.replace(/\.gz$/, '').endsWith(name)))
    .find((found) => found !== undefined);
  return files.filter((one) => one === best || (one.detected.is !== 'history' && !isLog(one.file)));
}
