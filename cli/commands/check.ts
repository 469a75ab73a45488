/** `lightcone check [ids…] [--variant v]`: checks each claim's expectation over many seeds. */
import { assert } from '../../sim-core/base/assert.ts';
import { count } from '../../sim-core/base/format.ts';
import { ok, err, type Result } from '../../sim-core/base/result.ts';
import { lessonRows, listBatches } from '../../sim-core/explore/lesson-rows.ts';
import type { CheckRow } from '../../sim-core/lesson/check-row.ts';
import { NO_RUNS, type Tally } from '../../sim-core/explore/tally.ts';
import {
  sumTallies,
  serializeTally,
  type SerializedTally,
} from '../../sim-core/explore/serialized-tally.ts';
import { describeCoverageLimits, type Coverage } from '../../sim-core/lesson/coverage.ts';
import { DEFAULT_CHECK_SEEDS, withCoverage } from '../../sim-core/run/claim-coverage.ts';
import type { Lesson } from '../../sim-core/lesson/lesson.ts';
import { resolveSpec } from '../../sim-core/lesson/resolve.ts';
import { isNamed, selectLessons } from '../../sim-core/lesson/select-lessons.ts';
import { parseSpec } from '../../sim-core/spec/schema.ts';
import type { RunSpec } from '../../sim-core/spec/spec.ts';
import { commandResult, toJson, inputError, type CommandResult } from '../command-result.ts';
import { readCount, readArguments, type Arguments } from '../arguments.ts';
import { formatChoiceTable } from './check/choice-table.ts';
import { MAX_CORES, splitIntoJobs, tallyJobs, type ScenarioBatch } from '../worker-pool.ts';
import { describeVerdict } from '../describe-verdict.ts';
import { loadMatchingScenarios } from '../library.ts';
import {
  isInShard,
  LESSONS_CHANGED,
  SHARD_OPTIONS,
  writeShard,
  parseSharding,
} from '../shard-file.ts';
import { describeUnknownLesson, type Sharding, type ShardWork } from '../shard-file.ts';
import { alignRows, indent, type Ink, type Terminal } from '../terminal.ts';

const MAX_SEEDS = 1_000_000;

export const CHECK_OPTIONS = ['variant', 'seeds', 'cores', ...SHARD_OPTIONS] as const;

/** @param availableCores the default for --cores */
export async function check(
  args: readonly string[],
  lessons: readonly Lesson[],
  terminal: Terminal,
  availableCores: number,
): Promise<CommandResult> {
  const read = readArguments(args, { switches: ['json'], values: CHECK_OPTIONS });
  if (!read.ok) return inputError(read.error);
  const selected = selectVariants(read.value, lessons);
  if (!selected.ok) return inputError(selected.error);
  const options = readCheckOptions(read.value, availableCores);
  if (!options.ok) return inputError(options.error);
  const { seeds, cores, sharding } = options.value;
  const batches = listScenarioBatches(selected.value);
  const shard = sharding?.shard ?? { part: 1, of: 1 };
  const jobs = splitIntoJobs(batches, seeds).filter((_, index) => isInShard(shard, index));
  const done = await tallyJobs(jobs, cores, (runs, of) =>
    terminal.progress(`${runs} of ${of} runs`),
  );
  terminal.progress('');
  const tallies = batches.map((_, index) => done[index] ?? NO_RUNS);
  if (sharding === null) {
    return toResult(
      await buildRows(selected.value, tallies),
      read.value.switches.has('json'),
      lessons,
      terminal,
    );
  }
  const request = { lessons: batches, seeds };
  const work: CheckWork = { command: 'check', asked: request, found: tallies.map(serializeTally) };
  return writeShard(sharding, work);
}

export function readCheckOptions(
  read: Arguments,
  availableCores: number,
): Result<{ seeds: number; cores: number; sharding: Sharding | null }> {
  const seeds = readCount(read, 'seeds', MAX_SEEDS, DEFAULT_CHECK_SEEDS);
  if (!seeds.ok) return seeds;
  const cores = readCount(read, 'cores', MAX_CORES, Math.min(availableCores, MAX_CORES));
  if (!cores.ok) return cores;
  const sharding = parseSharding(read);
  if (!sharding.ok) return sharding;
  return ok({ seeds: seeds.value, cores: cores.value, sharding: sharding.value });
}

/** A shard reports one tally per batch, covering the seeds that were assigned to it. */
export type CheckWork = ShardWork<
  { readonly lessons: readonly ScenarioBatch[]; readonly seeds: number },
  readonly SerializedTally[]
>;

/** Merges the results of all shards into the result that a single machine would print. */
export async function mergeCheck(
  { asked: request, found }: { asked: CheckWork['asked']; found: readonly CheckWork['found'][] },
  isJson: boolean,
  lessons: readonly Lesson[],
  terminal: Terminal,
): Promise<CommandResult> {
  const selected: SelectedLesson[] = [];
  for (const id of new Set(request.lessons.map(({ scenario }) => scenario))) {
    const lesson = lessons.find((one) => one.id === id);
    if (!lesson) return inputError(describeUnknownLesson(id));
    const own = request.lessons.filter(({ scenario }) => scenario === id);
    const variants = lesson.variants.map((variant) => variant.id);
    selected.push({ lesson, variants: variants.filter((one) => own.some(hasVariant(one))) });
  }
  if (JSON.stringify(listScenarioBatches(selected)) !== JSON.stringify(request.lessons)) {
    return inputError(LESSONS_CHANGED);
  }
  const tallies = request.lessons.map((_, index) =>
    sumTallies(found.flatMap((one) => one[index] ?? [])),
  );
  return toResult(await buildRows(selected, tallies), isJson, lessons, terminal);
}

function hasVariant(variant: string): (batch: ScenarioBatch) => boolean {
  return (batch) => batch.variant === variant;
}

function listScenarioBatches(selected: readonly SelectedLesson[]): readonly ScenarioBatch[] {
  return selected.flatMap(({ lesson, variants }) => {
    return listBatches(lesson, variants).map((batch) => ({ scenario: lesson.id, ...batch }));
  });
}

/** @param tallies one per batch, in the same order */
async function buildRows(
  selected: readonly SelectedLesson[],
  tallies: readonly Tally[],
): Promise<readonly CheckRow[]> {
  const batches = listScenarioBatches(selected).map((batch, index) => ({
    ...batch,
    tally: tallies[index] ?? NO_RUNS,
  }));
  const rowsByLesson = selected.map(async ({ lesson: { id } }) => {
    const scenario = (await loadMatchingScenarios(id)).find(({ lesson }) => lesson.id === id);
    assert(scenario !== undefined, 'every checked lesson has a scenario');
    const own = batches.filter((batch) => batch.scenario === id);
    return withCoverage(lessonRows(scenario, own), scenario);
  });
  return (await Promise.all(rowsByLesson)).flat();
}

function toResult(
  rows: readonly CheckRow[],
  isJson: boolean,
  lessons: readonly Lesson[],
  terminal: Terminal,
): CommandResult {
  const out = isJson ? toJson(rows) : formatText(rows, lessons, terminal);
  return commandResult(out, rows.every(({ ok }) => ok) ? 0 : 1);
}

interface SelectedLesson {
  readonly lesson: Lesson;
  readonly variants: readonly string[];
}

/**
 * Selects the named lessons, or all lessons, with the named variant or all variants. A family name
 * selects those of its lessons that have the variant.
 */
export function selectVariants(
  { names, values }: Arguments,
  lessons: readonly Lesson[],
): Result<readonly SelectedLesson[]> {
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
  return ok(
    selected.value.map((lesson) => {
      const variants = lesson.variants.map(({ id }) => id);
      return {
        lesson,
        variants: variants.filter((variant) => named === undefined || variant === named),
      };
    }),
  );
}

/** Resolves the lesson's default run in a variant, with the same errors as other commands. */
function resolveVariant(lesson: Lesson, variant: string): Result<RunSpec> {
  const spec = parseSpec({ scenario: lesson.id, variant });
  return spec.ok ? resolveSpec(spec.value, lesson) : spec;
}

/**
 * Formats one section per variant, with a row per claim and a note on coverage. All sections use
 * the same column widths. Claims that were not exercised share one row. Outcome tables come last.
 */
function formatText(
  rows: readonly CheckRow[],
  lessons: readonly Lesson[],
  terminal: Terminal,
): string {
  const { ink, width } = terminal;
  const headings = [...new Set(rows.map(formatHeading))];
  const cells = headings.flatMap((heading) => {
    const own = rows.filter((row) => formatHeading(row) === heading);
    const exercisedRows = own.filter((row) => !isUntested(row));
    const others = own.filter(isUntested).map(({ claim }) => claim);
    return [
      ...exercisedRows.map((row) => [
        heading,
        formatMark(row, ink),
        row.claim,
        describeRow(row, lessons),
      ]),
      ...(others.length > 0 ? [[heading, ink.unsure('–'), NOT_EXERCISED, others.join(', ')]] : []),
    ];
  });
  const texts = alignRows(
    cells.map(([, ...row]) => row),
    width - 2,
  );
  const sections = headings.map((heading) => {
    const own = texts.filter((_, index) => cells[index]?.[0] === heading);
    const exercised = rows.filter((row) => formatHeading(row) === heading && !isUntested(row));
    const limits = [...describeLimits(exercised), ...describeRecord(exercised)];
    const notes = limits.flatMap((text) => alignRows([[' ', text]], width - 2));
    return [heading, ...[...own, ...notes].map((text) => indent(text, 2))].join('\n');
  });
  const tables = lessons.map((lesson) => formatChoiceTable(lesson, rows, terminal)).filter(Boolean);
  const warnings = rows.filter((row) => row.ok && row.rateWarning).length;
  const hint = warnings > 0 ? `\nSee ${count(warnings, 'warning')} above.` : '';
  return [...sections, ...tables, summarise(rows, ink) + hint].join('\n\n');
}

const NOT_EXERCISED = 'not exercised';

/** Starts with the verdict if the claim held, and adds the result of this command's seeds. */
function describeRow(row: CheckRow, lessons: readonly Lesson[]): string {
  const { claims = [] } = lessons.find(({ id }) => id === row.scenario) ?? {};
  const kind = claims.find(({ name }) => name === row.claim)?.kind;
  if (!row.ok || row.expect !== 'holds' || kind === undefined) return row.sentence;
  const coverage = row.footing ?? { on: 'seeds', seeds: row.runs, why: '' };
  const verdict = describeVerdict(kind, coverage);
  const isVerdictComplete = coverage.on === 'seeds' && row.tested === row.runs && row.unknown === 0;
  return isVerdictComplete ? verdict : `${verdict}. ${row.sentence}`;
}

/**
 * Returns a note if any row shows a stored model-checking result. `check` itself only runs seeds.
 */
function describeRecord(rows: readonly CheckRow[]): string[] {
  const row = rows.find(({ footing }) => footing !== undefined && footing.on !== 'seeds');
  if (!row) return [];
  return [
    'Stored: only the seeds ran now. The model-checking results come from an earlier search, ' +
      'and the code may have changed since.',
    `Model-check the current code: lightcone explore ${row.scenario} --variant ${row.variant}`,
    `Update the stored results in a checkout: npm run update -- ${row.scenario}`,
  ];
}

/** Lists the limits of each kind of coverage once, however many claims of the variant share it. */
function describeLimits(rows: readonly CheckRow[]): string[] {
  const notes = new Map<string, { readonly footing: Coverage; readonly claims: string[] }>();
  for (const { claim, footing } of rows) {
    if (!footing) continue;
    const note = notes.get(describeCoverageLimits(footing)) ?? { footing, claims: [] };
    notes.set(describeCoverageLimits(footing), note);
    note.claims.push(claim);
  }
  return [...notes].map(([limits, { footing, claims }]) => {
    if (footing.on !== 'seeds') return `Model checking used the minimal model. ${limits}`;
    return `Sampled only${notes.size > 1 ? ` (${claims.join(', ')})` : ''}. ${limits}`;
  });
}

function formatHeading({ scenario, variant }: CheckRow): string {
  return `${scenario}, ${variant}`;
}

/** True if no run exercised the claim. A claim that fails its variant keeps its own row. */
function isUntested({ ok, tested }: CheckRow): boolean {
  return ok && tested === 0;
}

function formatMark({ ok, rateWarning }: CheckRow, ink: Ink): string {
  if (!ok) return ink.bad('✕');
  return rateWarning ? ink.unsure('!') : ink.good('✓');
}

function summarise(rows: readonly CheckRow[], ink: Ink): string {
  const failed = rows.filter(({ ok }) => !ok).length;
  const untested = rows.filter(isUntested).length;
  if (failed > 0) return ink.bad(`${failed} of ${rows.length} expectations are not met.`);
  if (untested === 0) return ink.good(`All ${rows.length} expectations are met.`);
  const met = `${rows.length - untested} of ${rows.length} expectations are met`;
  return ink.unsure(`${met}; the others were not exercised.`);
}
