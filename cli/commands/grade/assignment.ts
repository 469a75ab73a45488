/** `grade --protocol` and `--assignment`: checks each student's handlers against given claims. */
import { resolve } from 'node:path';
import { chooseCode, type WantedAssignment } from '../../../grading/downloads/choose-code.ts';
import type { Student } from '../../../grading/downloads/list-students.ts';
import { gradeSource, loadAssignment } from '../../../grading/grade-source.ts';
import type { AssignmentOrigin, GradeTask } from '../../../grading/task.ts';
import { printable } from '../../../sim-core/base/quoted.ts';
import { err, ok, type Result } from '../../../sim-core/base/result.ts';
import { packCode, PROTOCOL_ID } from '../../../sim-core/spec/protocol-code.ts';
import type { MarkedAnswer } from '../../../sim-core/teaching/mark.ts';
import { readCount, readStateLimit, type Arguments } from '../../arguments.ts';
import { findAssignment } from '../../assignments.ts';
import type { GradedClass } from './class-table.ts';
import type { GradedStudent } from './class.ts';
import { formatCommand } from '../../protocol/format-command.ts';
import { readSource } from '../../protocol/load.ts';
import type { Terminal } from '../../terminal.ts';

export interface Assignment {
  readonly title: string;
  readonly task: Omit<GradeTask, 'source'>;
  /** The options that give the same result again. */
  readonly options: readonly string[];
}

const MAX_SEEDS = 100_000;

export async function readAssignment(args: Arguments): Promise<Result<Assignment>> {
  const { values, switches } = args;
  const named = args.lists.get('role') ?? [];
  const file = values.get('protocol');
  const origin =
    file === undefined ? findBuiltIn(values.get('assignment') ?? '', named) : readFile(file, named);
  if (!origin.ok) return origin;
  const loaded = await loadAssignment(origin.value);
  if (!loaded.ok) return err(`${printable(file ?? '')}: ${printable(loaded.error)}`, loaded);
  const seeds = readCount(args, 'seeds', MAX_SEEDS, 1);
  if (!seeds.ok) return seeds;
  const states = readStateLimit(args, 0);
  if (!states.ok) return states;
  const options = {
    ...(values.has('seeds') && { seeds: seeds.value }),
    ...(values.has('states') && { states: states.value }),
    showsSteps: switches.has('steps'),
  };
  const given = [...values, ...named.map((role) => ['role', role])];
  return ok({
    title: loaded.value.program.title,
    task: { assignment: origin.value, isTrusted: switches.has('trust'), options },
    options: given.flatMap(([name, value = '']) => [`--${name}`, value]),
  });
}

function findBuiltIn(id: string, named: readonly string[]): Result<AssignmentOrigin> {
  if (named.length > 0) return err('--role needs --protocol.');
  const card = findAssignment(id);
  return card.ok ? ok({ id }) : card;
}

function readFile(file: string, roles: readonly string[]): Result<AssignmentOrigin> {
  const source = readSource(file);
  return source.ok ? ok({ source: source.value, isTrusted: true, roles }) : source;
}

export async function gradeAssignment(
  assignment: Assignment,
  students: readonly Student[],
  base: string,
  terminal: Terminal,
): Promise<GradedClass> {
  const { title } = assignment;
  const wanted: WantedAssignment = { id: '', title, roles: [], starter: '' };
  const graded: GradedStudent[] = [];
  for (const student of students) {
    terminal.progress(`${graded.length} of ${students.length} students`);
    const { source = '', file = null } = chooseCode(student, wanted).chosen ?? {};
    const { mark, sentence, failure } = await gradeSource({ ...assignment.task, source });
    const said = mark === 'right' ? '' : sentence;
    const marked: MarkedAnswer = { mark, ask: title, said, right: '', key: '', link: null };
    const submission = file ? resolve(base, file) : `#/${PROTOCOL_ID}?code=${packCode(source)}`;
    const reproduce = formatCommand('grade', submission, ...assignment.options, '--steps');
    graded.push({ ...student, marks: [marked], failure: failure && { ...failure, reproduce } });
  }
  terminal.progress('');
  const asked = [{ id: PROTOCOL_ID, variant: null, title, findAnswer: () => null }];
  return { title, asked, students: graded, commonest: [] };
}
