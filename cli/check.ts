/** `lightcone check [ids…] [--variant v]`: checks each claim's expectation over many seeds. */
import { assert } from '../sim-core/base/assert.ts';
import { ok, wrong, type Result } from '../sim-core/base/result.ts';
import { lessonRows, lotsOf } from '../sim-core/explore/lesson-rows.ts';
import type { CheckRow } from '../sim-core/run/check-row.ts';
import { NO_RUNS, type Tally } from '../sim-core/explore/tally.ts';
import { sumOf, writtenTally, type WrittenTally } from '../sim-core/explore/written-tally.ts';
import { footingLimits, type Footing } from '../sim-core/run/footing.ts';
import { CHECKED_SEEDS, withFootings } from '../sim-core/run/footings.ts';
import type { Lesson } from '../sim-core/run/lesson.ts';
import { resolveSpec } from '../sim-core/run/resolve.ts';
import { isNamed, namedLessons } from '../sim-core/run/named-lessons.ts';
import { parseSpec } from '../sim-core/run/schema.ts';
import type { RunSpec } from '../sim-core/run/spec.ts';
import { answer, json, refusal, type Answer } from './answer.ts';
import { countOf, readArguments, type Arguments } from './arguments.ts';
import { choiceTable } from './choice-table.ts';
import { jobsOf, tallyJobs, type ScenarioLot } from './cores.ts';
import { describeVerdict } from './describe-verdict.ts';
import { scenariosLike } from './library.ts';
import { isOwn, LESSONS_CHANGED, SHARD_OPTIONS, shardAnswer, shardingOf } from './shard-file.ts';
import { unknownWords, type Work } from './shard-file.ts';
import { aligned, indented, type Ink, type Terminal } from './terminal.ts';

const MOST_SEEDS = 1_000_000;
const MOST_CORES = 256;

/** @param availableCores the default for --cores */
export async function check(
  args: readonly string[],
  lessons: readonly Lesson[],
  terminal: Terminal,
  granted: number,
): Promise<Answer> {
  const values = ['variant', 'seeds', 'cores', ...SHARD_OPTIONS];
  const read = readArguments(args, { switches: ['json'], values });
  if (!read.ok) return refusal(read.error);
  const chosen = chosenOf(read.value, lessons);
  if (!chosen.ok) return refusal(chosen.error);
  const seeds = countOf(read.value, 'seeds', MOST_SEEDS, CHECKED_SEEDS);
  if (!seeds.ok) return refusal(seeds.error);
  const cores = countOf(read.value, 'cores', MOST_CORES, Math.min(granted, MOST_CORES));
  if (!cores.ok) return refusal(cores.error);
  const sharding = shardingOf(read.value);
  if (!sharding.ok) return refusal(sharding.error);
  const lots = lotsIn(chosen.value);
  const shard = sharding.value?.shard ?? { part: 1, of: 1 };
  const jobs = jobsOf(lots, seeds.value).filter((_, place) => isOwn(shard, place));
  const done = await tallyJobs(jobs, cores.value, (runs, of) =>
    terminal.progress(`${runs} of ${of} runs`),
  );
  terminal.progress('');
  const tallies = lots.map((_, place) => done[place] ?? NO_RUNS);
  if (sharding.value === null) {
    return answerOf(
      await rowsOf(chosen.value, tallies),
      read.value.switches.has('json'),
      lessons,
      terminal,
    );
  }
  const asked = { lessons: lots, seeds: seeds.value };
  const work: CheckWork = { command: 'check', asked, found: tallies.map(writtenTally) };
  return shardAnswer(sharding.value, work);
}

/** A shard reports one tally per batch, covering the seeds that were assigned to it. */
export type CheckWork = Work<
  { readonly lessons: readonly ScenarioLot[]; readonly seeds: number },
  readonly WrittenTally[]
>;

/** Merges the results of all shards into the result that a single machine would print. */
export async function mergedCheck(
  { asked, found }: { asked: CheckWork['asked']; found: readonly CheckWork['found'][] },
  isJson: boolean,
  lessons: readonly Lesson[],
  terminal: Terminal,
): Promise<Answer> {
  const chosen: Chosen[] = [];
  for (const id of new Set(asked.lessons.map(({ scenario }) => scenario))) {
    const lesson = lessons.find((one) => one.id === id);
    if (!lesson) return refusal(unknownWords(id));
    const own = asked.lessons.filter(({ scenario }) => scenario === id);
    const variants = lesson.variants.map((variant) => variant.id);
    chosen.push({ lesson, variants: variants.filter((one) => own.some(isOf(one))) });
  }
  if (JSON.stringify(lotsIn(chosen)) !== JSON.stringify(asked.lessons)) {
    return refusal(LESSONS_CHANGED);
  }
  const tallies = asked.lessons.map((_, place) => sumOf(found.flatMap((one) => one[place] ?? [])));
  return answerOf(await rowsOf(chosen, tallies), isJson, lessons, terminal);
}

function isOf(variant: string): (lot: ScenarioLot) => boolean {
  return (lot) => lot.variant === variant;
}

function lotsIn(chosen: readonly Chosen[]): readonly ScenarioLot[] {
  return chosen.flatMap(({ lesson, variants }) => {
    return lotsOf(lesson, variants).map((lot) => ({ scenario: lesson.id, ...lot }));
  });
}

/** @param tallies one per batch, in the same order */
async function rowsOf(
  chosen: readonly Chosen[],
  tallies: readonly Tally[],
): Promise<readonly CheckRow[]> {
  const lots = lotsIn(chosen).map((lot, place) => ({ ...lot, tally: tallies[place] ?? NO_RUNS }));
  const each = chosen.map(async ({ lesson: { id } }) => {
    const scenario = (await scenariosLike(id)).find(({ lesson }) => lesson.id === id);
    assert(scenario !== undefined, 'every checked lesson has a scenario');
    const own = lots.filter((lot) => lot.scenario === id);
    return withFootings(lessonRows(scenario.lesson, own), scenario);
  });
  return (await Promise.all(each)).flat();
}

function answerOf(
  rows: readonly CheckRow[],
  isJson: boolean,
  lessons: readonly Lesson[],
  terminal: Terminal,
): Answer {
  const out = isJson ? json(rows) : asText(rows, lessons, terminal);
  return answer(out, rows.every(({ ok }) => ok) ? 0 : 1);
}

interface Chosen {
  readonly lesson: Lesson;
  readonly variants: readonly string[];
}

/**
 * Selects the named lessons, or all lessons, with the named variant or all variants. A family name
 * selects those of its lessons that have the variant.
 */
function chosenOf(
  { names, values }: Arguments,
  lessons: readonly Lesson[],
): Result<readonly Chosen[]> {
  const named = values.get('variant');
  if (named !== undefined && names.length === 0) {
    return wrong('--variant needs a lesson or a family. Run “lightcone list” to see all.');
  }
  const chosen = namedLessons(names, lessons);
  if (!chosen.ok) return chosen;
  for (const name of names) {
    const meant = lessons.filter(isNamed(name));
    const specs = named === undefined ? [] : meant.map((lesson) => specOf(lesson, named));
    const [first] = specs;
    if (first && !first.ok && specs.every(({ ok: isRight }) => !isRight)) return first;
  }
  return ok(
    chosen.value.map((lesson) => {
      const variants = lesson.variants.map(({ id }) => id);
      return {
        lesson,
        variants: variants.filter((variant) => named === undefined || variant === named),
      };
    }),
  );
}

/** Resolves the lesson's default run in a variant, with the same errors as other commands. */
function specOf(lesson: Lesson, variant: string): Result<RunSpec> {
  const spec = parseSpec({ scenario: lesson.id, variant });
  return spec.ok ? resolveSpec(spec.value, lesson) : spec;
}

/**
 * Formats one section per variant, with a row per claim and a note on coverage. All sections use
 * the same column widths. Claims that were not exercised share one row. Outcome tables come last.
 */
function asText(rows: readonly CheckRow[], lessons: readonly Lesson[], terminal: Terminal): string {
  const { ink, width } = terminal;
  const headings = [...new Set(rows.map(headingOf))];
  const cells = headings.flatMap((heading) => {
    const own = rows.filter((row) => headingOf(row) === heading);
    const told = own.filter((row) => !isUntested(row));
    const others = own.filter(isUntested).map(({ claim }) => claim);
    return [
      ...told.map((row) => [heading, mark(row, ink), row.claim, describeRow(row, lessons)]),
      ...(others.length > 0 ? [[heading, ink.unsure('–'), NOT_EXERCISED, others.join(', ')]] : []),
    ];
  });
  const texts = aligned(
    cells.map(([, ...row]) => row),
    width - 2,
  );
  const sections = headings.map((heading) => {
    const own = texts.filter((_, place) => cells[place]?.[0] === heading);
    const exercised = rows.filter((row) => headingOf(row) === heading && !isUntested(row));
    const limits = [...limitsOf(exercised), ...describeRecord(exercised)];
    const notes = limits.flatMap((text) => aligned([[' ', text]], width - 2));
    return [heading, ...[...own, ...notes].map((text) => indented(text, 2))].join('\n');
  });
  const tables = lessons.map((lesson) => choiceTable(lesson, rows, terminal)).filter(Boolean);
  return [...sections, ...tables, summary(rows, ink)].join('\n\n');
}

const NOT_EXERCISED = 'not exercised';

/** Starts with the verdict if the claim held, and adds the result of this command's seeds. */
function describeRow(row: CheckRow, lessons: readonly Lesson[]): string {
  const { claims = [] } = lessons.find(({ id }) => id === row.scenario) ?? {};
  const kind = claims.find(({ name }) => name === row.claim)?.kind;
  if (!row.ok || row.expect !== 'holds' || kind === undefined) return row.sentence;
  const coverage = row.footing ?? { on: 'seeds', seeds: row.runs, why: '' };
  const verdict = describeVerdict(kind, coverage);
  const saysAll = coverage.on === 'seeds' && row.tested === row.runs && row.unknown === 0;
  return saysAll ? verdict : `${verdict}. ${row.sentence}`;
}

/** A stored result is never shown without this note, because `check` only runs seeds. */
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
function limitsOf(rows: readonly CheckRow[]): string[] {
  const notes = new Map<string, { readonly footing: Footing; readonly claims: string[] }>();
  for (const { claim, footing } of rows) {
    if (!footing) continue;
    const note = notes.get(footingLimits(footing)) ?? { footing, claims: [] };
    notes.set(footingLimits(footing), note);
    note.claims.push(claim);
  }
  return [...notes].map(([limits, { footing, claims }]) => {
    if (footing.on !== 'seeds') return `Model checking used the minimal model. ${limits}`;
    return `Sampled only${notes.size > 1 ? ` (${claims.join(', ')})` : ''}. ${limits}`;
  });
}

function headingOf({ scenario, variant }: CheckRow): string {
  return `${scenario}, ${variant}`;
}

/** True if no run exercised the claim. A claim that fails its variant keeps its own row. */
function isUntested({ ok, tested }: CheckRow): boolean {
  return ok && tested === 0;
}

function mark({ ok }: CheckRow, ink: Ink): string {
  return ok ? ink.good('✓') : ink.bad('✕');
}

function summary(rows: readonly CheckRow[], ink: Ink): string {
  const failed = rows.filter(({ ok }) => !ok).length;
  const untested = rows.filter(isUntested).length;
  if (failed > 0) return ink.bad(`${failed} of ${rows.length} expectations are not met.`);
  if (untested === 0) return ink.good(`All ${rows.length} expectations are met.`);
  const met = `${rows.length - untested} of ${rows.length} expectations are met`;
  return ink.unsure(`${met}; the others were not exercised.`);
}
