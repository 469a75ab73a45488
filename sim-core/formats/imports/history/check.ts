/** The choice of a check for a Jepsen history: a model of objects, or a workload. */
import { countLarge } from '../../../base/format.ts';
import { err, ok, type Result } from '../../../base/result.ts';
import type { AnyModel } from '../../../checkers/models/all.ts';
import { findModel, readInitial } from '../../exchange/history-file.ts';
import type { Checkable, Guess } from '../checkable.ts';
import { NO_MODEL, type ImportOptions, type ModelChoice } from '../source.ts';
import { guessEmptyReads, guessInitialZero, listGuesses } from './guesses.ts';
import type { History } from './history.ts';
import { chooseModel, findInitialZero, listModels, toCheckerInput } from './models.ts';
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
export function toCheckable(history: History, options: ImportOptions): Result<Checkable> {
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

/** Returns null if the history is not to be checked. */
export function prepareCheck(history: History, options: ImportOptions): Result<Check | null> {
  const written = chooseWrittenValues(history);
  const check = chooseCheck(written.history, options);
  if (!check.ok || !check.value) return check;
  const { file, choice } = check.value;
  const reread = (other: History): Checkable | null => {
    const again = chooseCheck(other, { ...options, model: choice.chosen });
    return (again.ok && again.value?.file) || null;
  };
  const guesses = [...listGuesses(written, reread), ...(file.doubts?.guesses ?? [])];
  const warnings = [...written.history.warnings, ...(file.doubts?.warnings ?? [])];
  return ok({ ...check.value, file: { ...file, doubts: { warnings, guesses } } });
}

function chooseCheck(history: History, options: ImportOptions): Result<Check | null> {
  const { model: name } = options;
  if (name === NO_MODEL) return ok(null);
  if (name === undefined || WORKLOAD_NAMES.includes(name)) {
    const workload = prepareWorkload(history, options);
    if (!workload.ok || workload.value) return workload;
  }
  const model = name === undefined ? ok(chooseModel(history)) : findModel(name, WORKLOAD_NAMES);
  if (!model.ok) return model;
  return model.value ? prepareModel(history, model.value, options) : ok(null);
}

function prepareModel(history: History, model: AnyModel, options: ImportOptions): Result<Check> {
  const { nilMeansEmpty = options.run?.startsEmpty ?? false, initialByKey = {} } = options;
  const input = toCheckerInput(history, model, nilMeansEmpty);
  if (!input.ok) return input;
  const { operations, nilReads } = input.value;
  const isInitialGiven = options.initial !== undefined || Object.keys(initialByKey).length > 0;
  const isInitialAssumed = !isInitialGiven && !options.run?.startsEmpty;
  const zero = isInitialAssumed ? findInitialZero(history, model) : null;
  const { initial: common = zero ? 0 : model.initial } = options;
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
    origin: { summary, operations: history.operations.length, isInitialAssumed, lineOf },
  };
  const guesses: Guess[] = [
    ...(zero ? [guessInitialZero(file)] : []),
    ...(nilMeansEmpty ? [] : guessEmptyReads(history, file, nilReads)),
  ];
  const choice = { chosen: model.name, initial: common, initialByKey: initial.value };
  return ok({
    file: { ...file, doubts: { warnings: [], guesses } },
    summary,
    choice: nilReads.length === 0 ? choice : { ...choice, nilMeansEmpty },
  });
}

function describeNilReads(reads: number, meansEmpty: boolean, { run }: ImportOptions): string {
  if (!meansEmpty) return `The check ignores ${countLarge(reads, 'read')} of nil.`;
  return run?.startsEmpty
    ? 'A read of nil or of a missing key means empty, whereas Maelstrom ignores it.'
    : 'A read of nil means empty.';
}
