/** `lightcone check`: checks each claim's expectation, for lessons or for a user's protocols. */
import { printable, quoted } from '../../sim-core/base/text/quoted.ts';
import { ok, err, type Result } from '../../sim-core/base/result.ts';
import { MAX_SEEDS } from '../../sim-core/jobs/schemas.ts';
import type { CheckRow } from '../../sim-core/lesson/check-row.ts';
import { DEFAULT_CHECK_SEEDS, DEFAULT_CHECK_STATES } from '../../sim-core/lesson/coverage.ts';
import type { Lesson } from '../../sim-core/lesson/lesson.ts';
import { findVariantId } from '../../sim-core/lesson/protocol-names.ts';
import { resolveSpec } from '../../sim-core/lesson/resolve.ts';
import { isNamed, selectLessons } from '../../sim-core/lesson/select-lessons.ts';
import { applyStrict, STRICT_NEEDS_PROTOCOL } from '../../sim-core/reports/strict.ts';
import { PROTOCOL_ID } from '../../sim-core/spec/protocol-link.ts';
import { parseSpec } from '../../sim-core/spec/schema.ts';
import type { RunSpec } from '../../sim-core/spec/spec.ts';
import {
  commandResult,
  toJson,
  inputError,
  type CommandResult,
} from '../terminal/command-result.ts';
import { readArguments, readCount, readStateLimit, type Arguments } from '../input/arguments.ts';
import { getOptions } from '../input/command-options.ts';
import { nameProtocol, type ProtocolArguments } from '../protocol/arguments.ts';
import { toArgument } from '../protocol/format-command.ts';
import type { ProtocolScenario } from '../protocol/load.ts';
import { readEffort } from '../protocol/read-effort.ts';
import { readParameters } from '../input/read-parameters.ts';
import { writeShard, parseSharding, type Sharding } from '../shards/shard-file.ts';
import type { Terminal } from '../terminal/terminal.ts';
import { MAX_CORES } from '../threads/pool.ts';
import { formatLessonCheck } from './check/lesson-text.ts';
import { formatCheck } from './check/protocol-text.ts';
import { CheckRunner, concludeChecks, openChecks } from './check/run-checks.ts';
import {
  readCheckShards,
  toCheckWork,
  type CheckRequest,
  type CheckShards,
} from './check/shards.ts';
import type { CheckedProtocols } from './check/summary.ts';

/** @param availableCores the default for --cores */
export async function check(
  args: readonly string[],
  lessons: readonly Lesson[],
  terminal: Terminal,
  availableCores: number,
): Promise<CommandResult> {
  const read = readArguments(args, getOptions('check'));
  if (!read.ok) return inputError(read);
  if (read.value.switches.has('strict')) return inputError(STRICT_NEEDS_PROTOCOL);
  const stray = ['states', 'effort'].find((option) => read.value.values.has(option));
  if (stray) return inputError(`--${stray} applies only to your own protocol, such as ./mine.ts.`);
  const selected = selectVariants(read.value, lessons);
  if (!selected.ok) return inputError(selected);
  const options = readOptions(
    read.value,
    availableCores,
    selected.value.map(({ lesson }) => lesson),
  );
  if (!options.ok) return inputError(options);
  const runner = new CheckRunner(options.value.cores, terminal);
  const running = runRequest(selected.value, options.value, runner);
  const rows = await running.finally(() => runner.close());
  return Array.isArray(rows) ? reportLessons(rows, lessons, read.value.switches, terminal) : rows;
}

/** Checks one protocol after another. One that cannot be checked does not stop the others. */
export async function checkProtocols(
  { args, protocols, failures }: ProtocolArguments,
  terminal: Terminal,
  availableCores: number,
): Promise<CommandResult> {
  const read = readArguments(args, getOptions('check'));
  if (!read.ok) return inputError(read);
  const options = readOptions(read.value, availableCores, []);
  if (!options.ok) return inputError(options);
  const refusal = findRefusal(read.value);
  if (refusal !== null) return inputError(refusal);
  const named = read.value.values.get('variant');
  const refused = failures.map(inputError);
  const hasSeveral = protocols.length + failures.length > 1;
  const checked = [];
  const runner = new CheckRunner(options.value.cores, terminal);
  try {
    for (const protocol of protocols) {
      const variant = named && findVariantId(protocol, named);
      const selected = [{ lesson: protocol.lesson, variant }];
      const rows = await runRequest(selected, options.value, runner, protocol);
      if (Array.isArray(rows)) checked.push({ protocol, rows });
      else refused.push(hasSeveral ? withName(rows, protocol) : nameProtocol(rows, protocol));
    }
  } finally {
    await runner.close();
  }
  const last = refused.at(-1);
  const errors = refused.flatMap((one) => one.errors);
  if (last && checked.length === 0) return { ...last, errors };
  const all = { checked, limits: options.value.limits, refused: errors };
  const result = reportProtocols(all, read.value.switches, terminal);
  return last ? { ...result, errors, areErrorsFirst: true, exit: 2 } : result;
}

/** Among several protocols, every error has to name its own. */
function withName(result: CommandResult, protocol: ProtocolScenario): CommandResult {
  const name = printable(protocol.origin.file ?? protocol.lesson.title);
  const named = nameProtocol(result, protocol);
  const error = named.errors.join('\n');
  // An error with a line gets its file. Any other is named only where it had the protocol's id.
  const isNamed = result.line ? protocol.origin.file !== null : error !== result.errors.join('\n');
  return { ...named, errors: [isNamed ? error : `${name}: ${error}`] };
}

function findRefusal({ names, values, switches }: Arguments): string | null {
  const other = names.find((name) => name !== PROTOCOL_ID);
  if (other !== undefined) {
    return `${quoted(other)} is not a protocol’s file or link. Check lessons in another command.`;
  }
  if (!values.has('shard')) return null;
  if (names.length > 1) return '--shard takes one protocol at a time.';
  return switches.has('strict') ? 'A shard has no verdict. Give --strict to merge instead.' : null;
}

/** Merges the results of all shards into the result that a single machine would print. */
export async function mergeCheck(
  shards: CheckShards,
  switches: ReadonlySet<string>,
  subject: readonly Lesson[] | ProtocolScenario,
  terminal: Terminal,
): Promise<CommandResult> {
  const isProtocol = 'lesson' in subject;
  const read = readCheckShards(shards, isProtocol ? [subject.lesson] : subject);
  if (!read.ok) return inputError(read);
  const jobs = await openChecks(read.value, isProtocol ? subject : undefined);
  const rows = jobs.ok ? concludeChecks(jobs.value, read.value.parts) : jobs;
  if (!rows.ok) return inputError(rows);
  if (!isProtocol) return reportLessons(rows.value, subject, switches, terminal);
  const checked = [{ protocol: subject, rows: rows.value }];
  return reportProtocols({ checked, limits: read.value.limits, refused: [] }, switches, terminal);
}

interface CheckOptions extends Pick<CheckRequest, 'limits'> {
  readonly cores: number;
  readonly sharding: Sharding | null;
}

function readOptions(
  read: Arguments,
  availableCores: number,
  lessons: readonly Lesson[],
): Result<CheckOptions> {
  const seeds = readCount(read, 'seeds', MAX_SEEDS, DEFAULT_CHECK_SEEDS);
  if (!seeds.ok) return seeds;
  const cores = readCount(read, 'cores', MAX_CORES, Math.min(availableCores, MAX_CORES));
  if (!cores.ok) return cores;
  const sharding = parseSharding(read);
  if (!sharding.ok) return sharding;
  const states = readStateLimit(read, DEFAULT_CHECK_STATES);
  if (!states.ok) return states;
  const effort = readEffort(read);
  if (!effort.ok) return effort;
  const parameters = readParameters(read, lessons);
  if (!parameters.ok) return parameters;
  const limits = {
    seeds: seeds.value,
    states: states.value,
    effort: effort.value,
    ...(read.lists.has('param') && { parameters: parameters.value }),
  };
  return ok({ limits, cores: cores.value, sharding: sharding.value });
}

/** Returns the rows, or else the command's result: an error, or a shard. */
async function runRequest(
  selected: CheckRequest['selected'],
  { limits, sharding }: CheckOptions,
  runner: CheckRunner,
  protocol?: ProtocolScenario,
): Promise<CheckRow[] | CommandResult> {
  const request = { selected, limits };
  const jobs = await openChecks(request, protocol);
  if (!jobs.ok) return inputError(jobs);
  const origin = protocol?.origin ?? null;
  const parts = await runner.run(jobs.value, origin, sharding?.shard);
  const source = origin?.file && { source: origin.file };
  if (sharding) return writeShard(sharding, { ...toCheckWork(request, parts), ...source });
  const rows = concludeChecks(
    jobs.value,
    parts.map((part) => [part]),
  );
  return rows.ok ? rows.value : inputError(rows);
}

function reportLessons(
  rows: readonly CheckRow[],
  lessons: readonly Lesson[],
  switches: ReadonlySet<string>,
  terminal: Terminal,
): CommandResult {
  const out = switches.has('json') ? toJson(rows) : formatLessonCheck(rows, lessons, terminal);
  return commandResult(out, rows.every((row) => row.ok) ? 0 : 1);
}

function reportProtocols(
  all: CheckedProtocols,
  switches: ReadonlySet<string>,
  terminal: Terminal,
): CommandResult {
  const isStrict = switches.has('strict');
  const hasSeveral = all.checked.length + all.refused.length > 1;
  const plain = all.checked.flatMap(({ protocol, rows }) =>
    hasSeveral ? rows.map((row) => ({ file: toArgument(protocol.origin), ...row })) : rows,
  );
  const rows = isStrict ? applyStrict(plain) : plain;
  const out = switches.has('json') ? toJson(rows) : formatCheck(all, isStrict, terminal);
  return commandResult(out, rows.every((row) => row.ok) ? 0 : 1);
}

/**
 * Selects the named lessons, or all lessons, with the named variant or all variants. A family name
 * selects those of its lessons that have the variant.
 */
function selectVariants(
  { names, values }: Arguments,
  lessons: readonly Lesson[],
): Result<CheckRequest['selected']> {
  const named = values.get('variant');
  if (named !== undefined && names.length === 0) {
    return err('--variant needs a lesson or a family. Run “lightcone list” to see all.');
  }
  const selected = selectLessons(names, lessons);
  if (!selected.ok) return selected;
  for (const name of names) {
    const matching = lessons.filter(isNamed(name));
    const specs =
      named === undefined ? [] : matching.map((lesson) => resolveVariant(lesson, named));
    const [first] = specs;
    if (first && !first.ok && specs.every(({ ok: isResolved }) => !isResolved)) return first;
  }
  const matching = selected.value.filter(({ variants }) =>
    variants.some(({ id }) => id === (named ?? id)),
  );
  return ok(matching.map((lesson) => ({ lesson, variant: named })));
}

/** Resolves the lesson's default run in a variant, with the same errors as other commands. */
function resolveVariant(lesson: Lesson, variant: string): Result<RunSpec> {
  const spec = parseSpec({ scenario: lesson.id, variant });
  return spec.ok ? resolveSpec(spec.value, lesson) : spec;
}
