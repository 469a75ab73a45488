/** `lightcone init [file]`: writes a starter protocol, or the starter file of an assignment. */
import { readFileSync } from 'node:fs';
import { checkStarter } from '../../grading/check-starter.ts';
import { ASSIGNMENTS } from '../../scenarios/assignments/all.ts';
import { listRules } from '../../sim-core/conventions/assignment.ts';
import { printable, quoted } from '../../sim-core/base/text/quoted.ts';
import { err, errIn, ok, type Result } from '../../sim-core/base/result.ts';
import { toStarter } from '../../sim-core/teaching/students-copy.ts';
import { readArguments } from '../input/arguments.ts';
import { getOptions } from '../input/command-options.ts';
import { findAssignment, readBuiltIn } from '../input/assignments.ts';
import { commandResult, inputError, type CommandResult } from '../terminal/command-result.ts';
import { writeOutput } from '../terminal/output-file.ts';
import { PACKAGE_ROOT } from '../input/package-root.ts';
import { formatCommand } from '../protocol/format-command.ts';
import { readSource } from '../protocol/read-source.ts';

const STARTER = new URL('examples/starter.ts', PACKAGE_ROOT);

export async function init(args: readonly string[]): Promise<CommandResult> {
  const read = readArguments(args, getOptions('init'));
  if (!read.ok) return inputError(read);
  if (read.value.switches.has('list')) {
    if (args.length > 1) return inputError('--list takes no other arguments.');
    return commandResult(ASSIGNMENTS.map(({ id, title }) => `${id.padEnd(18)}${title}`).join('\n'));
  }
  const id = read.value.values.get('assignment');
  const isOwn = id !== undefined && /\.m?[jt]s$/.test(id);
  const [file = `./${isOwn ? 'starter' : (id ?? 'mine')}.ts`, more] = read.value.names;
  const starter =
    id === undefined ? ok(readExample(file)) : await (isOwn ? readOwn : readAssignment)(id, file);
  if (!starter.ok) return inputError(starter);
  if (more !== undefined) return inputError(`Unexpected argument ${quoted(more)}. Name one file.`);
  if (!/\.m?ts$/.test(file)) {
    return inputError(`The file’s name should end in .ts, such as mine.ts, not ${quoted(file)}.`);
  }
  const error = writeOutput(file, starter.value.source);
  if (error !== null) return inputError(error);
  return commandResult(starter.value.paragraphs.join('\n\n'));
}

interface Starter {
  readonly source: string;
  /** What to print once the file is written. */
  readonly paragraphs: readonly string[];
}

function readExample(file: string): Starter {
  const paragraphs = [
    `Wrote ${printable(file)}, a small protocol with a planted bug.`,
    `Check every variant:\n  ${formatCommand('check', file)}`,
    `See the shortest run with the bug:\n  ${formatCommand('shrink', file)}`,
    `Watch the diagram while you edit:\n  ${formatCommand('open', file)}`,
  ];
  return { source: readFileSync(STARTER, 'utf8'), paragraphs };
}

function readAssignment(id: string, file: string): Result<Starter> {
  const card = findAssignment(id);
  if (!card.ok) return card;
  const source = toStarter(readBuiltIn(id));
  const paragraphs = [
    `Wrote ${printable(file)}. ${card.value.task}`,
    listRules(card.value).join(' '),
    `The rule is from ${card.value.source}. The lesson classics/${id} explains it.`,
    `Grade your code:\n  ${formatCommand('grade', file, '--assignment', id)}`,
  ];
  return source.ok ? ok({ source: source.value, paragraphs }) : source;
}

/** @param assignment a lecturer's file, with its solution */
async function readOwn(assignment: string, file: string): Promise<Result<Starter>> {
  const read = readSource(assignment);
  if (!read.ok) return read;
  const source = toStarter(read.value);
  if (!source.ok) return errIn(printable(assignment), source);
  const { gradeSource } = await import('../../grading/grade-source.ts');
  const error = await checkStarter(source.value, gradeSource);
  if (error !== null) return errIn(printable(assignment), err(error));
  const paragraphs = [
    `Wrote ${printable(file)}, the students’ copy of ${printable(assignment)}.`,
    `Grade it:\n  ${formatCommand('grade', file, '--protocol', assignment)}`,
  ];
  return ok({ source: source.value, paragraphs });
}
