/** `grade --protocol`: checks each student's handlers against the lecturer's claims and faults. */
import { loadAssets } from '../../quickjs/assets.ts';
import { DEFAULT_LIMITS, loadIsolatedProgram } from '../../quickjs/load.ts';
import { combinePrograms, selectRoles } from '../../sim-core/authoring/program/combine.ts';
import type { Program } from '../../sim-core/authoring/program/program.ts';
import { createScenario } from '../../sim-core/authoring/scenario/create-scenario.ts';
import { loadTrustedProgram } from '../../sim-core/authoring/source/load-trusted.ts';
import { printable } from '../../sim-core/base/quoted.ts';
import { err, ok, type Result } from '../../sim-core/base/result.ts';
import { PROTOCOL_ID, unpackCode } from '../../sim-core/spec/protocol-code.ts';
import type { MarkedAnswer } from '../../sim-core/teaching/mark.ts';
import { readCount, readStateLimit, type Arguments } from '../arguments.ts';
import type { GradedClass } from '../class-table.ts';
import type { GradedStudent, Student } from '../class.ts';
import { formatCommand } from '../protocol/format-command.ts';
import { readSource } from '../protocol/load.ts';
import type { Terminal } from '../terminal.ts';
import { findCode } from './code.ts';
import { findFailure, type Effort, type Failure } from './find-failure.ts';

export interface Assignment extends Effort {
  readonly program: Program;
  readonly roles: readonly string[];
  readonly isTrusted: boolean;
  /** The options that give the same result again. */
  readonly options: readonly string[];
}

const [DEFAULT_SEEDS, MAX_SEEDS, DEFAULT_STATES] = [100, 100_000, 20_000];

export function readAssignment(file: string, args: Arguments): Result<Assignment> {
  const seeds = readCount(args, 'seeds', MAX_SEEDS, DEFAULT_SEEDS);
  if (!seeds.ok) return seeds;
  const states = readStateLimit(args, DEFAULT_STATES);
  if (!states.ok) return states;
  const source = readSource(file);
  if (!source.ok) return source;
  const named = args.lists.get('role') ?? [];
  const loaded = loadAssignment(source.value, named);
  if (!loaded.ok) return err(`${printable(file)}: ${printable(loaded.error)}`);
  const options = [...args.values, ...named.map((role) => ['role', role])];
  return ok({
    ...loaded.value,
    seeds: seeds.value,
    states: states.value,
    showsSteps: args.switches.has('steps'),
    isTrusted: args.switches.has('trust'),
    options: options.flatMap(([name, value = '']) => [`--${name}`, value]),
  });
}

function loadAssignment(
  source: string,
  named: readonly string[],
): Result<Pick<Assignment, 'program' | 'roles'>> {
  const program = loadTrustedProgram(source);
  if (!program.ok) return program;
  const scenario = createScenario(program.value, null);
  if (!scenario.ok) return scenario;
  const build = program.value.build({ variant: null, parameters: {} });
  const roles = build.ok ? selectRoles(build.value.declaration, named) : build;
  return roles.ok ? ok({ program: program.value, roles: roles.value }) : roles;
}

export async function gradeAssignment(
  assignment: Assignment,
  students: readonly Student[],
  terminal: Terminal,
): Promise<GradedClass> {
  const { title } = assignment.program;
  const graded: GradedStudent[] = [];
  for (const student of students) {
    terminal.progress(`${graded.length} of ${students.length} students`);
    const code = findCode(student.answers) ?? '';
    const failure = await gradeCode(assignment, code);
    const said = failure?.sentence ?? '';
    const mark = failure ? 'wrong' : 'right';
    const marked: MarkedAnswer = { mark, ask: title, said, right: '', key: '', link: null };
    const { file = '', isLink = true } = student.submissions.at(-1) ?? {};
    const submission = isLink ? `#/${PROTOCOL_ID}?code=${code}` : file;
    const reproduce = formatCommand('grade', submission, ...assignment.options, '--steps');
    graded.push({ ...student, marks: [marked], failure: failure && { ...failure, reproduce } });
  }
  terminal.progress('');
  const asked = [{ id: PROTOCOL_ID, variant: null, title, findAnswer: () => null }];
  return { title, asked, students: graded, commonest: [] };
}

async function gradeCode(assignment: Assignment, code: string): Promise<Failure | null> {
  const reject = (sentence: string): Failure => ({ claim: null, sentence, seed: null });
  const submission = await loadSubmission(assignment, code);
  if (!submission.ok) return reject(submission.error);
  const combined = combinePrograms(assignment.program, submission.value, assignment.roles);
  try {
    const scenario = createScenario(combined, null);
    return scenario.ok ? findFailure(scenario.value, assignment) : reject(scenario.error);
  } catch (error) {
    // The rest of the class must still be graded.
    return reject(`Lightcone could not finish this check, so check it by hand. ${String(error)}`);
  }
}

/** Each submission gets a new sandbox, with fuel for about 500 steps per seed and one per state. */
async function loadSubmission(
  { isTrusted, seeds, states }: Assignment,
  code: string,
): Promise<Result<Program>> {
  const source = unpackCode(code);
  if (!source.ok) return source;
  if (isTrusted) return loadTrustedProgram(source.value);
  const total = 2e9 + 1e5 * (500 * seeds + states);
  return loadIsolatedProgram(await loadAssets(), source.value, { ...DEFAULT_LIMITS, total });
}
