/** Text output of `lightcone check` for lessons. */
import { count } from '../../../sim-core/base/text/format.ts';
import type { CheckRow } from '../../../sim-core/lesson/check-row.ts';
import type { Coverage } from '../../../sim-core/lesson/coverage.ts';
import type { Lesson } from '../../../sim-core/lesson/lesson.ts';
import { describeVerdict } from '../../terminal/describe-verdict.ts';
import { alignRows, indent, type Ink, type Terminal } from '../../terminal/terminal.ts';
import { formatChoiceTable } from './choice-table.ts';
import { describeCoverageLimits } from '../../../sim-core/lesson/words/describe-budgets.ts';

/**
 * Formats one section per variant, with a row per claim and a note on coverage. All sections use
 * the same column widths. Claims that were not exercised share one row. Outcome tables come last.
 */
export function formatLessonCheck(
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
