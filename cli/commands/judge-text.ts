/** The text that `judge` prints. Names and values are untrusted, so they are made printable. */
import { countLarge } from '../../sim-core/base/text/format.ts';
import { printable } from '../../sim-core/base/text/quoted.ts';
import { TOOLS } from '../../sim-core/formats/imports/checkable.ts';
import type { ReportedOrder } from '../../sim-core/formats/imports/history/proof.ts';
import type { Failure } from '../../sim-core/formats/imports/history/verdict.ts';
import type { InputVerdict } from '../../sim-core/formats/open/judge-files.ts';
import { alignRows, indent, type Ink, type Terminal } from '../terminal/terminal.ts';

/** The result for one file, exactly as `--json` prints it. */
export interface HistoryReport extends Omit<
  InputVerdict,
  'outcome' | 'witness' | 'mayNeed' | 'notices'
> {
  readonly file: string;
  readonly milliseconds: number;
}

export function isViolation(verdict: HistoryReport['verdict']): boolean {
  return verdict.startsWith('not ');
}

export function formatText(rows: readonly HistoryReport[], { ink, width }: Terminal): string {
  const cells = rows.map((row) => [
    printable(row.file),
    formatVerdict(row, ink),
    countLarge(row.operations, 'operation'),
    row.verdicts?.length === 1
      ? `by ${NAMES[row.checker ?? 'lightcone']}`
      : `${row.milliseconds} ms`,
    row.failures?.length || row.workload || hasBoth(row) ? '' : printable(row.sentence),
  ]);
  // A sentence that does not fit beside its verdict goes below it.
  const areBelow = alignRows(cells, width).map((line) => line.includes('\n'));
  const heads = cells.map((row, index) => (areBelow[index] ? row.with(-1, '') : row));
  const lines = alignRows(heads, width).flatMap((line, index) => {
    const details = listDetails(rows[index]!, areBelow[index]!).map((row) => row.map(printable));
    return [line, ...alignRows(details, width - 2).map((text) => indent(text, 2))];
  });
  return lines.join('\n');
}

const NAMES = { ...TOOLS, lightcone: 'Lightcone' };

function hasBoth({ verdicts = [] }: HistoryReport): boolean {
  return verdicts.length > 1;
}

/** Returns a heading and a text for each line below a file's verdict. */
function listDetails(row: HistoryReport, isSentenceBelow: boolean): string[][] {
  const { property, sentence, workload, verdicts = [], failures = [], orders = [], remark } = row;
  const isListed = (text: string): boolean => failures.some((one) => one.sentence === text);
  const results = verdicts.map((one) => {
    return [
      NAMES[one.checker],
      `${one.verdict}.${isListed(one.sentence) ? '' : ` ${one.sentence}`}`,
    ];
  });
  const hasResult = isSentenceBelow || (workload && !isListed(sentence));
  return [
    ...(property ? [['property', property]] : []),
    ...(hasBoth(row) ? results : hasResult ? [['result', sentence]] : []),
    ...failures.flatMap(describeFailure),
    ...orders.map(describeOrder).filter(([, list = '']) => !sentence.includes(list)),
    ...(remark ? [['note', remark]] : []),
  ];
}

function describeOrder({ explains, process, steps }: ReportedOrder): string[] {
  const subject = { all: '', process: ` for ${process}`, read: ` for a read of ${process}` };
  return [`order${subject[explains]}`, steps.map(({ text }) => text).join(', ')];
}

function describeFailure({ line, title, sentence, witness = [], cycle = [] }: Failure): string[][] {
  const steps = witness.filter(({ name }) => name !== undefined);
  const others = [...new Set(witness.map((one) => one.line))].sort((a, b) => a - b);
  const where = steps.length === 0 && others.length > 1 ? ` See lines ${others.join(', ')}.` : '';
  return [
    [`line ${line}`, `${title ? `${title}: ` : ''}${sentence}${where}`],
    ...steps.map((one) => ['', `${one.name} (line ${one.line}): ${one.text}`]),
    ...cycle.map((edge) => ['', edge]),
  ];
}

/** Only a consistent history without warnings gets the green tick. */
function formatVerdict({ verdict, warnings }: HistoryReport, ink: Ink): string {
  if (verdict === 'unknown') return ink.unsure(`? ${verdict}`);
  if (isViolation(verdict)) return ink.bad(`✕ ${verdict}`);
  if (warnings.length > 0) return ink.unsure(`! ${verdict} (see warning)`);
  return ink.good(`✓ ${verdict}`);
}
