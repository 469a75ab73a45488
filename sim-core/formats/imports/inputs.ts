/**
 * Grouping of files into inputs. An input is what one diagram shows: a history, a run's folder, a
 * recording, all files of spans, or all ShiViz logs. Names matter only inside a run's folder.
 */
import { compareNames } from '../../base/names.ts';
import type { Detected } from './detect.ts';
import type { InputFile } from './source.ts';

export interface DetectedFile {
  readonly file: InputFile;
  readonly detected: Detected;
}

export interface Input {
  readonly name: string;
  readonly files: readonly DetectedFile[];
  /** True for the folder of a Jepsen or Maelstrom run, whose other files need no notice. */
  readonly isRun: boolean;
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
  const inputs = [...groups].map(([key, members]): Input => {
    const isRun = key.startsWith(RUN);
    const first = members[0]!.file.name;
    if (isRun) return { name: key.slice(RUN.length) || first, files: pickRunFiles(members), isRun };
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

function getGroupKey({ file: { name }, detected }: DetectedFile): string | null {
  const folder = name.replace(/(?:^|\/)(?:net-journal\/)?[^/]*$/, '');
  switch (detected.is) {
    case 'refused':
      return null;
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
  return files.filter((one) => one === best || one.detected.is !== 'history');
}
