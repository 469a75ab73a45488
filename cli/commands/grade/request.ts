/** The arguments of `grade`: what the class is graded against, and with which limits. */
import type { Subject } from '../../../grading/class/request.ts';
import { printable } from '../../../sim-core/base/text/quoted.ts';
import { err, ok, type Result } from '../../../sim-core/base/result.ts';
import type { GradeOptions } from '../../../sim-core/teaching/code-grade.ts';
import { readArguments, readCount, readStateLimit, type Arguments } from '../../input/arguments.ts';
import { getOptions } from '../../input/command-options.ts';
import { readNamedPack } from '../../input/named-pack.ts';
import { MAX_CORES } from '../../threads/pool.ts';

interface GradeRequest {
  readonly read: Arguments;
  readonly subject: Subject;
  readonly options: GradeOptions;
  readonly cores: number;
  readonly level: number | undefined;
}

const MAX_SEEDS = 100_000;
const MAX_LEVEL = 100;

export async function readRequest(
  args: readonly string[],
  availableCores: number,
): Promise<Result<GradeRequest>> {
  const parsed = readArguments(args, getOptions('grade'));
  if (!parsed.ok) return parsed;
  const read = parsed.value;
  const conflict = findConflict(read);
  if (conflict !== null) return err(conflict);
  const seeds = readCount(read, 'seeds', MAX_SEEDS, 1);
  if (!seeds.ok) return seeds;
  const states = readStateLimit(read, 1);
  if (!states.ok) return states;
  const cores = readCount(read, 'cores', MAX_CORES, Math.min(availableCores, MAX_CORES));
  if (!cores.ok) return cores;
  const level = readCount(read, 'level', MAX_LEVEL, 1);
  if (!level.ok) return level;
  const subject = await readSubject(read);
  if (!subject.ok) return subject;
  const options = {
    ...(read.values.has('seeds') && { seeds: seeds.value }),
    ...(read.values.has('states') && { states: states.value }),
    showsSteps: read.switches.has('steps'),
  };
  return ok({
    read,
    subject: subject.value,
    options,
    cores: cores.value,
    level: read.values.has('level') ? level.value : undefined,
  });
}

function findConflict({ names, switches, values, lists }: Arguments): string | null {
  const given = [...switches, ...values.keys(), ...lists.keys()];
  const findGiven = (...options: string[]) => options.find((one) => given.includes(one));
  const isTest = switches.has('mutants');
  if (names.length === 0 && !isTest) return 'Name the files or links to grade, such as *.json.';
  if (switches.has('json') && switches.has('csv')) return 'Choose either --json or --csv.';
  const [first, second] = ['pack', 'protocol', 'assignment'].filter((one) => values.has(one));
  if (second !== undefined) return `Choose either --${first} or --${second}.`;
  if (first === undefined || first === 'pack') {
    const stray = findGiven('mutants', 'trust', 'role');
    if (stray) return `--${stray} needs --protocol${stray === 'role' ? '' : ' or --assignment'}.`;
    const limit = first ? undefined : findGiven('seeds', 'states', 'steps');
    return limit ? `--${limit} needs --protocol, --assignment or --pack.` : null;
  }
  if (first === 'assignment' && lists.has('role')) return '--role needs --protocol.';
  if (isTest && names.length > 0) return '--mutants tests the grader, and takes no submissions.';
  const stray = isTest && findGiven('csv', 'trust', 'steps', 'level');
  return stray ? `Choose either --mutants or --${stray}.` : null;
}

async function readSubject({ values, lists }: Arguments): Promise<Result<Subject>> {
  const [pack, id, file] = ['pack', 'assignment', 'protocol'].map((one) => values.get(one));
  if (file !== undefined) return readOwnAssignment(file, lists.get('role') ?? []);
  if (id === undefined) return pack === undefined ? ok({ known: [] }) : readCourse(pack);
  const card = (await import('../../input/assignments.ts')).findAssignment(id);
  return card.ok ? ok({ assignment: { id } }) : card;
}

async function readOwnAssignment(file: string, roles: readonly string[]): Promise<Result<Subject>> {
  const source = (await import('../../protocol/read-source.ts')).readSource(file);
  if (!source.ok) return source;
  const assignment = { source: source.value, isTrusted: true, roles };
  const { loadAssignment } = await import('../../../grading/grade-source.ts');
  const loaded = await loadAssignment(assignment);
  if (loaded.ok) return ok({ assignment });
  return err(`${printable(file)}: ${printable(loaded.error)}`, loaded);
}

function readCourse(named: string): Result<Subject> {
  const read = readNamedPack(named);
  return read.ok ? ok({ pack: read.value.pack }) : read;
}
