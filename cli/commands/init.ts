/** `lightcone init [file]`: writes a starter protocol, or the starter file of an assignment. */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { ASSIGNMENTS, toStarter, type AssignmentCard } from '../../scenarios/assignments/all.ts';
import { printable, quoted } from '../../sim-core/base/quoted.ts';
import { readArguments } from '../arguments.ts';
import { findAssignment } from '../assignments.ts';
import { commandResult, inputError, type CommandResult } from '../command-result.ts';
import { PACKAGE_ROOT } from '../package-root.ts';
import { formatCommand } from '../protocol/format-command.ts';

const STARTER = new URL('examples/starter.ts', PACKAGE_ROOT);
const ASSIGNMENT_STARTERS = new URL('scenarios/assignments/starters/', PACKAGE_ROOT);

export function init(args: readonly string[]): CommandResult {
  const read = readArguments(args, { switches: ['list'], values: ['assignment'] });
  if (!read.ok) return inputError(read);
  if (read.value.switches.has('list')) {
    if (args.length > 1) return inputError('--list takes no other arguments.');
    return commandResult(ASSIGNMENTS.map(({ id, title }) => `${id.padEnd(18)}${title}`).join('\n'));
  }
  const id = read.value.values.get('assignment');
  const card = id === undefined ? null : findAssignment(id);
  if (card?.ok === false) return inputError(card);
  const [file = `./${id ?? 'mine'}.ts`, more] = read.value.names;
  if (more !== undefined) return inputError(`Unexpected argument ${quoted(more)}. Name one file.`);
  if (!/\.m?ts$/.test(file)) {
    return inputError(`The file’s name should end in .ts, such as mine.ts, not ${quoted(file)}.`);
  }
  const source = card
    ? toStarter(readFileSync(new URL(`${id}.ts`, ASSIGNMENT_STARTERS), 'utf8'))
    : readFileSync(STARTER);
  try {
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, source, { flag: 'wx' });
  } catch (error) {
    const { code, syscall } = error as NodeJS.ErrnoException;
    const isTaken = code === 'EEXIST' && syscall === 'open';
    const problem = isTaken ? 'already exists' : `cannot be written (${code})`;
    return inputError(`${printable(file)} ${problem}. Name another file.`);
  }
  if (card) return commandResult(describeAssignment(card.value, file));
  const lines = [
    `Wrote ${printable(file)}, a small protocol with a planted bug.`,
    `Check every variant:\n  ${formatCommand('check', file)}`,
    `See the shortest run with the bug:\n  ${formatCommand('shrink', file)}`,
    `Watch the diagram while you edit:\n  ${formatCommand('open', file)}`,
  ];
  return commandResult(lines.join('\n\n'));
}

function describeAssignment({ id, task, source }: AssignmentCard, file: string): string {
  return [
    `Wrote ${printable(file)}. ${task}`,
    `The rule is from ${source}. The lesson classics/${id} explains it.`,
    `Grade your code:\n  ${formatCommand('grade', file, '--assignment', id)}`,
  ].join('\n\n');
}
