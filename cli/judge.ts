/**
 * `lightcone judge files…`: checks histories for linearizability against a model. All files are
 * parsed first, so one invalid file means that no history is checked.
 */
import { ok, wrong, type Result } from '../sim-core/base/result.ts';
import { printable } from '../sim-core/base/quoted.ts';
import type { Judgement } from '../sim-core/checkers/claim.ts';
import { judgeHistory } from '../sim-core/checkers/linearizable.ts';
import { USUAL_BUDGET } from '../sim-core/checkers/search/problem.ts';
import { count } from '../sim-core/base/numbers-in-words.ts';
import {
  findModel,
  parseHistory,
  parseInitial,
  type HistoryFile,
  type HistoryOptions,
} from '../sim-core/exchange/history-file.ts';
import { reviewHistory } from '../sim-core/exchange/history-warnings.ts';
import { json, refusal, type Answer, type Exit } from './answer.ts';
import { countOf, readArguments, type Arguments } from './arguments.ts';
import { readInput, STANDARD_INPUT, type Input } from './input.ts';
import { table, type Ink, type Terminal } from './terminal.ts';
import { filesMeant } from './wildcard.ts';

const MOST_STEPS = 1_000_000_000;

/** The result for one file, exactly as `--json` prints it. */
interface Row {
  readonly file: string;
  readonly verdict: 'linearizable' | 'not linearizable' | 'unknown';
  readonly operations: number;
  readonly milliseconds: number;
  readonly sentence: string;
  /** False if no operation has a result that the model could reject. */
  readonly exercised: boolean;
  readonly warnings: readonly string[];
}

/** @param clock returns milliseconds since an arbitrary origin */
export async function judge(
  args: readonly string[],
  standard: Input,
  terminal: Terminal,
  clock: () => number,
): Promise<Answer> {
  const read = readArguments(args, {
    switches: ['json', 'strict'],
    values: ['model', 'initial', 'budget'],
  });
  if (!read.ok) return refusal(read.error);
  const { names, switches } = read.value;
  const budget = countOf(read.value, 'budget', MOST_STEPS, USUAL_BUDGET);
  if (!budget.ok) return refusal(budget.error);
  const besides = besidesOf(read.value);
  if (!besides.ok) return refusal(besides.error);
  const missing = problemWithNames(names);
  if (missing !== null) return refusal(missing);
  const files = expandWildcards(names);
  if (!files.ok) return refusal(files.error);
  const histories = await readAll(files.value, standard, besides.value);
  if (!histories.ok) return refusal(histories.error);
  const rows = histories.value.map(({ file, history }, done) => {
    terminal.progress(`${done} of ${files.value.length} histories`);
    return rowOf(file, history, { budget: budget.value, clock });
  });
  terminal.progress('');
  const out = switches.has('json') ? json(rows) : asText(rows, terminal);
  const ignored = histories.value.flatMap(({ file, history }) =>
    history.notices.map((notice) => `In ${placeOf(file)}: ${notice}`),
  );
  const warned = rows.flatMap(({ file, warnings }) =>
    warnings.map((warning) => `Warning for ${placeOf(file)}: ${warning}`),
  );
  return { out, errors: [...ignored, ...warned], exit: exitOf(rows, switches.has('strict')) };
}

function besidesOf({ values }: Arguments): Result<HistoryOptions> {
  const named = values.get('model');
  const model = named === undefined ? null : findModel(named);
  if (model && !model.ok) return model;
  const written = values.get('initial');
  const initial = written === undefined ? null : parseInitial(written);
  if (initial && !initial.ok) return wrong(`In --initial: ${initial.error}`);
  return ok({
    ...(model ? { model: model.value } : {}),
    ...(initial ? { initial: initial.value } : {}),
  });
}

function problemWithNames(names: readonly string[]): string | null {
  if (names.length === 0) return 'Name the history files to check, or - for standard input.';
  return names.filter((name) => name === STANDARD_INPUT).length > 1
    ? '- is given twice, but standard input can be read only once.'
    : null;
}

/** Windows shells pass `*.json` on unexpanded. */
function expandWildcards(names: readonly string[]): Result<readonly string[]> {
  const matches = names.map((name) => filesMeant(name));
  const unmatched = names.find((_, index) => matches[index]?.length === 0);
  return unmatched === undefined
    ? ok(matches.flat())
    : wrong(`No file matches ${printable(unmatched)}.`);
}

interface Read {
  readonly file: string;
  readonly history: HistoryFile;
}

async function readAll(
  files: readonly string[],
  standard: Input,
  besides: HistoryOptions,
): Promise<Result<readonly Read[]>> {
  const histories: Read[] = [];
  for (const file of files) {
    const text = await readInput(file, standard);
    const history = text.ok ? parseHistory(text.value, besides) : text;
    if (!history.ok) return wrong(`In ${placeOf(file)}: ${history.error}`);
    histories.push({ file, history: history.value });
  }
  return ok(histories);
}

function placeOf(file: string): string {
  return file === STANDARD_INPUT ? 'standard input' : printable(file);
}

interface Means {
  readonly budget: number;
  readonly clock: () => number;
}

function rowOf(file: string, history: HistoryFile, { budget, clock }: Means): Row {
  const { model, initial, operations } = history;
  const began = clock();
  const judged = judgeHistory(model, operations, { initial, budget });
  const { outcome, mayNeed = Infinity } = judged;
  // Rounds the suggested budget to one significant digit, such as 200000000.
  const more = Math.min(MOST_STEPS, Number(mayNeed.toPrecision(1)));
  const isWorthIt = mayNeed !== Infinity && budget < more;
  const sentence = `${judged.sentence}${isWorthIt ? ` Try --budget ${more}.` : ''}`;
  const milliseconds = Math.round((clock() - began) * 10) / 10;
  const verdict = VERDICTS[outcome];
  const review = reviewHistory(history, outcome);
  return { file, verdict, operations: operations.length, milliseconds, sentence, ...review };
}

const VERDICTS: Readonly<Record<Judgement['outcome'], Row['verdict']>> = {
  holds: 'linearizable',
  violated: 'not linearizable',
  unknown: 'unknown',
};

/** A violation takes precedence over an unknown result. */
function exitOf(rows: readonly Row[], isStrict: boolean): Exit {
  if (rows.some(({ verdict }) => verdict === 'not linearizable')) return 1;
  if (isStrict && rows.some(({ warnings }) => warnings.length > 0)) return 2;
  return rows.some(({ verdict }) => verdict === 'unknown') ? 2 : 0;
}

/** Names and values are untrusted, so control characters are replaced. */
function asText(rows: readonly Row[], { ink, width }: Terminal): string {
  const cells = rows.map((row) => [
    printable(row.file),
    marked(row, ink),
    count(row.operations, 'operation'),
    `${row.milliseconds} ms`,
    printable(row.sentence),
  ]);
  return table(cells, width);
}

/** Only a linearizable history without warnings gets the green tick. */
function marked({ verdict, exercised, warnings }: Row, ink: Ink): string {
  if (verdict === 'linearizable' && warnings.length > 0) {
    return ink.unsure(`! ${verdict} (${exercised ? 'see warning' : 'not exercised'})`);
  }
  const marks = { linearizable: ink.good, 'not linearizable': ink.bad, unknown: ink.unsure };
  const signs = { linearizable: '✓', 'not linearizable': '✕', unknown: '?' };
  return marks[verdict](`${signs[verdict]} ${verdict}`);
}
