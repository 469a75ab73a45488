/** The choice of a check for a Jepsen history: a model of objects, or a workload. */
import { countLarge } from '../../../base/text/format.ts';
import { quoted } from '../../../base/text/quoted.ts';
import { err, ok, type Result } from '../../../base/result.ts';
import { isCausal } from '../../../checkers/consistency.ts';
import type { AnyModel } from '../../../checkers/models/all.ts';
import { findModel, readInitial } from '../../exchange/history-file.ts';
import { findStateError, isMiss } from '../../exchange/history-warnings.ts';
import type { Checkable, Guess } from '../checkable.ts';
import { NO_MODEL, type ImportOptions, type ModelChoice } from '../source.ts';
import { ERRORS, guessBetween, guessInitialEmpty, guessInitialZero } from './guesses.ts';
import { guessMeanings, guessOrder, type Reread } from './guesses.ts';
import { buildHistory, type History } from './history.ts';
import {
  chooseModel,
  findInitialZero,
  findUnwritten,
  listModels,
  toCheckerInput,
} from './models.ts';
import { isReadOfMissingKey } from './models.ts';
import { openTimeouts } from './reading.ts';
import { readAsItLooks } from './respell.ts';
import { guessSpellings, unifyInitial } from './spellings.ts';
import { describeCheck, describeHistory, explainNoModel } from './summary.ts';
import { explainNearMiss, listWorkloads, prepareWorkload, WORKLOAD_NAMES } from './workloads.ts';
import { chooseWrittenValues } from './written-values.ts';

/** A history with its checker. The events of `file` are indices in the history's drawing. */
export interface Check {
  readonly file: Checkable;
  readonly summary: string;
  readonly choice: Omit<ModelChoice, 'offered'>;
}

/** The operations belong to their processes, because a lane is only a guess at the worker. */
export function toCheckable(read: History, options: ImportOptions): Result<Checkable> {
  const assumed = readAsItLooks(read, options);
  if (!assumed.ok) return assumed;
  const history = assumed.value;
  const check = prepareCheck(history, options);
  if (!check.ok) return check;
  if (check.value) return ok(check.value.file);
  const offered = listOffered(history);
  const flags = offered.map((name) => `--model ${name}`).join(' or ');
  const advice = flags ? `Pass ${flags}.` : 'Use “open” to see it without a verdict.';
  return err(`${describeHistory(history)}. ${explainUnchecked(history, offered)} ${advice}`);
}

export function explainUnchecked(history: History, offered: readonly string[]): string {
  return explainNearMiss(chooseWrittenValues(history).history) ?? explainNoModel(history, offered);
}

/** Returns the names of the workloads and models that fit. */
export function listOffered(history: History): string[] {
  const completed = chooseWrittenValues(history).history;
  return [...listWorkloads(completed), ...listModels(completed)].map(({ name }) => name);
}

/**
 * Returns null if the history is not to be checked.
 * @param history as `readAsItLooks` returns it
 */
export function prepareCheck(history: History, options: ImportOptions): Result<Check | null> {
  const { assume = [] } = options;
  const { exact = history, spellings = null } = history.respelt ?? {};
  const opened = assume.includes('open-timeouts') ? openTimeouts(history) : history;
  const written = chooseWrittenValues(opened, assume);
  const readAgain = (other: History, changes: ImportOptions): Checkable | null => {
    const model = check.ok && check.value ? { model: check.value.choice.chosen } : {};
    const again = toCheckable(other, { ...options, ...model, ...changes });
    return again.ok ? again.value : null;
  };
  const reread: Reread = (changes) => readAgain(exact, changes);
  const unified = unifyInitial(options, spellings);
  const check: Result<Check | null> = chooseCheck(written.history, unified, reread);
  if (!check.ok || !check.value) return check;
  const { file } = check.value;
  const readBefore = (line: number): Checkable | null => {
    const { source, keySource } = exact;
    const end = source.entries.findIndex((entry) => entry.line >= line);
    const entries = end < 0 ? source.entries : source.entries.slice(0, end);
    const start = buildHistory({ ...source, entries }, 'jepsen', keySource);
    return start.ok ? readAgain(start.value, {}) : null;
  };
  const orders = guessOrder(history, options, reread);
  const isTimed = 'workload' in file && file.level === 'strict-serializable';
  const gaps = [...written.history.gaps, ...(file.doubts?.gaps ?? [])].map((gap) =>
    gap.isAboutTime && !isTimed ? { sentence: gap.sentence } : gap,
  );
  const guesses = [
    ...orders,
    ...guessSpellings(spellings, options, reread),
    ...guessMeanings(written, options, reread),
    ...(file.doubts?.guesses ?? []),
  ];
  const isSorted = assume.includes('time-order') || assume.includes('index-order');
  const doubts = { gaps, guesses, isDisordered: isSorted || orders.length > 0, readBefore };
  return ok({ ...check.value, file: { ...file, doubts } });
}

function chooseCheck(
  history: History,
  options: ImportOptions,
  reread: Reread,
): Result<Check | null> {
  const { model: name } = options;
  if (name === NO_MODEL) return ok(null);
  if (name === undefined || WORKLOAD_NAMES.includes(name)) {
    const workload = prepareWorkload(history, options, reread);
    if (!workload.ok || workload.value) return workload;
  }
  const model = name === undefined ? ok(chooseModel(history)) : findModel(name, WORKLOAD_NAMES);
  if (!model.ok) return model;
  return model.value ? prepareModel(history, model.value, options, reread) : ok(null);
}

function prepareModel(
  history: History,
  model: AnyModel,
  options: ImportOptions,
  reread: Reread,
): Result<Check> {
  const { nilMeansEmpty = true, initialByKey = {} } = options;
  const input = toCheckerInput(history, model, options);
  if (!input.ok) return input;
  const { operations, nilReads } = input.value;
  const isInitialGiven = options.initial !== undefined || Object.keys(initialByKey).length > 0;
  const isInitialAssumed = !isInitialGiven && !options.run?.startsEmpty;
  const zero = isInitialAssumed ? findInitialZero(history, model) : null;
  const common = options.initial ?? (zero ? 0 : model.initial);
  const keys = [...history.keys];
  const initial = readInitial(
    Object.fromEntries(keys.map((key) => [key, common])),
    initialByKey,
    model,
  );
  if (!initial.ok) return initial;
  const { lineOf, notices } = history;
  const states = keys.map((key) => initial.value[key] ?? null);
  const summary = [
    `${describeHistory(history)}, ${describeCheck(model, states)}.`,
    ...(zero
      ? [`The initial 0 is a guess: line ${lineOf(zero.ended)} observes 0 before any write of it.`]
      : []),
    ...(nilReads.length === 0 ? [] : [describeNilReads(nilReads.length, nilMeansEmpty, options)]),
  ].join(' ');
  const file = {
    model: { ...model, keyNoun: 'key' },
    initial: initial.value,
    operations,
    notices,
    origin: { summary, operations: history.operations.length, lineOf },
  };
  const unwritten = isInitialAssumed && !zero ? findUnwritten(history, model) : new Map();
  const guesses: Guess[] = [
    ...(zero ? [guessInitialZero(reread)] : []),
    ...guessInitialEmpty(unwritten, history, reread),
    ...guessErrors(history, model, options, reread),
  ];
  const choice = {
    chosen: model.name,
    initial: common,
    initialByKey: initial.value,
    ...(zero && { isInitialGuessed: true }),
  };
  return ok({
    file: { ...file, doubts: { gaps: [], guesses } },
    summary,
    choice: nilReads.length === 0 ? choice : { ...choice, nilMeansEmpty },
  });
}

/** Jepsen ignores why a call failed, but an error such as `:empty` looks like a result. */
function guessErrors(
  { operations, lineOf }: History,
  model: AnyModel,
  options: ImportOptions,
  reread: Reread,
): Guess[] {
  const failed = operations.find((one) => {
    if (one.outcome !== 'fail' || isReadOfMissingKey(one)) return false;
    // Causal consistency is defined only for reads and writes.
    return (
      isMiss(model, one) || (!isCausal(options.consistency) && findStateError(model, one) !== null)
    );
  });
  if (!failed) return [];
  const { ended, name, wholeError } = failed;
  const detail = `On line ${lineOf(ended)}, ${name} failed with ${quoted(wholeError)}.`;
  return guessBetween({ ...ERRORS, detail }, options, reread);
}

function describeNilReads(reads: number, meansEmpty: boolean, { run }: ImportOptions): string {
  if (!meansEmpty) return `The check ignores ${countLarge(reads, 'read')} of nil.`;
  return run?.startsEmpty
    ? 'A read of nil or of a missing key means empty, whereas Maelstrom ignores it.'
    : 'A read of nil means empty.';
}
