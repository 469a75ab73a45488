/**
 * `lightcone grade files…`: grades students' submissions and prints a class table. The work is the
 * class job's, which the page runs too.
 */
import { resolve } from 'node:path';
import { gradeClass } from '../../grading/class/grade-class.ts';
import { writeGradebook } from '../../grading/class/gradebook.ts';
import type { GradedClass } from '../../grading/class/graded-class.ts';
import { toJsonReport } from '../../grading/class/json-report.ts';
import type { FrontEnd, GradingLibrary } from '../../grading/class/request.ts';
import { describeLevel, describePartial } from '../../grading/class/summary.ts';
import { classifyFile } from '../../grading/downloads/readers/file-kinds.ts';
import type { DownloadItem } from '../../grading/downloads/readers/input.ts';
import { describeUnreadable } from '../../grading/downloads/warnings.ts';
import { printable } from '../../sim-core/base/text/quoted.ts';
import { getDetails } from '../../sim-core/base/result.ts';
import { packCode } from '../../sim-core/spec/protocol-code.ts';
import { PROTOCOL_ID } from '../../sim-core/spec/protocol-link.ts';
import { toStarter } from '../../sim-core/teaching/students-copy.ts';
import type { Arguments } from '../input/arguments.ts';
import {
  commandResult,
  toJson,
  inputError,
  type CommandResult,
} from '../terminal/command-result.ts';
import { isFile } from '../input/input.ts';
import { catchInterrupts } from '../terminal/interrupts.ts';
import { formatCommand } from '../protocol/format-command.ts';
import type { Terminal } from '../terminal/terminal.ts';
import { gradeOnThreads } from '../threads/grade-on-threads.ts';
import { formatClassTable } from './grade/class-table.ts';
import { listDownload } from './grade/list-download.ts';
import { readRequest } from './grade/request.ts';

/** npm forwards a signal that the whole process group has got, so it arrives twice. */
const DUPLICATE_SIGNAL_MS = 1000;

export async function grade(
  args: readonly string[],
  library: GradingLibrary,
  terminal: Terminal,
  availableCores = 1,
): Promise<CommandResult> {
  const request = await readRequest(args, availableCores);
  if (!request.ok) return inputError(request);
  const { read, subject, options, cores, level } = request.value;
  if (read.switches.has('mutants') && 'assignment' in subject) {
    const { reportMutants } = await import('./grade/mutants.ts');
    const gradeAll = gradeOnThreads(cores);
    return reportMutants(subject.assignment, { gradeAll, options, read }, terminal);
  }
  const own = ['protocol', 'pack'].flatMap((name) => read.values.get(name) ?? []);
  const { items, base, restorePath } = listDownload(read.names, own.filter(isFile));
  const interrupts = isOnePiece(items) ? null : catchInterrupts();
  const signal = interrupts?.signal;
  // A later Ctrl+C ends the process at once.
  signal?.addEventListener('abort', () => {
    setTimeout(() => interrupts?.release(), DUPLICATE_SIGNAL_MS).unref();
  });
  const graded = await gradeClass(items, subject, {
    library,
    gradeAll: gradeOnThreads(cores, signal),
    level,
    signal,
    options,
    isTrusted: read.switches.has('trust'),
    advice: ADVICE,
    readStarter,
    reproduce({ file, source }) {
      if ('known' in subject) return null;
      const code = file ? resolve(base, file) : `#/${PROTOCOL_ID}?code=${packCode(source)}`;
      return formatCommand('grade', code, ...listRepeatedOptions(read), '--steps');
    },
    onProgress: ({ text }) => terminal.progress(text),
  }).finally(() => signal?.aborted || interrupts?.release());
  terminal.progress('');
  // A program may open the paths in JSON. The table and the CSV are the same as the page's.
  const shown = read.switches.has('json') ? withPaths(graded, restorePath) : graded;
  const broken = graded.unreadable.map(describeUnreadable).map(printable);
  if (hasNoResult(graded)) {
    const none = broken.length > 0 ? broken : [describeNoAnswers(read)];
    return { ...getDetails(graded.unreadable.at(-1)), out: '', errors: none, exit: 2 };
  }
  const doubts = [graded.warnings, askForLevel(graded), describePartial(graded) ?? []].flat();
  const errors = [...broken, ...doubts.map(printable)];
  return { ...commandResult(format(shown, read, terminal)), errors, exit: chooseExit(graded) };
}

/** A link or a file of code is one student's, so an interruption has no finished row to keep. */
function isOnePiece([first, ...others]: readonly DownloadItem[]): boolean {
  return (
    others.length === 0 && (!first || 'link' in first || classifyFile(first.path) === 'script')
  );
}

function askForLevel({ levels }: GradedClass): readonly string[] {
  if (levels.length === 0) return [];
  return [
    'The paths do not show who the students are. Grade again with the level that holds them:',
    ...levels.map((one) => `  --level ${one.level}  ${describeLevel(one)}`),
  ];
}

function withPaths(graded: GradedClass, convert: (from: string) => string): GradedClass {
  const students = graded.students.map((student) => ({
    ...student,
    files: student.files.map(convert),
    marks: student.marks.map((mark) =>
      mark?.code ? { ...mark, code: { ...mark.code, from: convert(mark.code.from) } } : mark,
    ),
  }));
  const unreadable = graded.unreadable.map((one) => ({ ...one, from: convert(one.from) }));
  return { ...graded, students, unreadable };
}

/** A table would only repeat the error of one nameless file, or of code without an assignment. */
function hasNoResult(graded: GradedClass): boolean {
  const { students, needsAssignment } = graded;
  const isOneFile = students.length === 1 && students[0]?.name === null;
  return students.length === 0 || ((isOneFile || needsAssignment) && isNothingRead(graded));
}

function isNothingRead({ students, unreadable }: GradedClass): boolean {
  const broken = new Set(unreadable.map(({ from }) => from));
  return students.every(({ marks, files }) => {
    return marks.every((mark) => mark === null) && files.some((file) => broken.has(file));
  });
}

function chooseExit(graded: GradedClass): 0 | 1 | 2 {
  if (isNothingRead(graded) || describePartial(graded) !== null) return 2;
  return graded.unreadable.length > 0 || graded.levels.length > 0 ? 1 : 0;
}

const ADVICE: FrontEnd['advice'] = {
  forCode:
    'To grade it, name your assignment: --protocol ./assignment.ts. ' +
    'For a built-in one, use --assignment.',
  forAnswers: 'Grade them without --protocol or --assignment.',
  forPack: 'Name the pack with --pack.',
};

async function readStarter(id: string): Promise<string> {
  const starter = toStarter((await import('../input/assignments.ts')).readBuiltIn(id));
  return starter.ok ? starter.value : '';
}

/** Lists the options that give the same result again. */
function listRepeatedOptions({ values, lists }: Arguments): readonly string[] {
  const given = [...values, ...(lists.get('role') ?? []).map((role) => ['role', role] as const)];
  return given.flatMap(([name, value]) =>
    name === 'cores' || name === 'level' ? [] : [`--${name}`, value],
  );
}

function format(graded: GradedClass, { switches }: Arguments, terminal: Terminal): string {
  // The command ends its output with \n, which completes the last CRLF.
  if (switches.has('csv')) return writeGradebook(graded).slice(0, -1);
  return switches.has('json')
    ? toJson(toJsonReport(graded))
    : formatClassTable(graded, terminal, switches.has('steps'));
}

function describeNoAnswers({ values }: Arguments): string {
  const none = 'There are no answers in these files.';
  return values.has('protocol') ? `${none} The file of --protocol does not count as one.` : none;
}
