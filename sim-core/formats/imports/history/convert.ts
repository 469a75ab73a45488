/** Conversion of a parsed history to a draft with verdicts, or to the input of a checker. */
import { err, ok, type Result } from '../../../base/result.ts';
import type { AnyModel } from '../../../checkers/models/all.ts';
import { findModel, readInitial, type HistoryFile } from '../../exchange/history-file.ts';
import { countLarge } from '../count-large.ts';
import { NO_MODEL } from '../source.ts';
import type { Conversion, ImportOptions, ModelChoice, ReportProgress } from '../source.ts';
import type { History } from './history.ts';
import { judgeKeys, toVerdicts } from './judge.ts';
import { chooseModel, findInitialZero, listModels, toCheckerInput } from './models.ts';
import { describeCheck, describeHistory, explainNoModel } from './summary.ts';

export function convertHistory(
  history: History,
  options: ImportOptions,
  report: ReportProgress,
): Result<Conversion> {
  const offered = listModels(history);
  const model = resolveModel(history, options, offered);
  if (!model.ok) return model;
  const check = model.value ? prepareCheck(history, model.value, options) : ok(null);
  if (!check.ok) return check;
  return ok(buildConversion(history, { offered, check: check.value }, options, report));
}

/** The operations belong to their processes, because a lane is only a guess at the worker. */
export function toHistoryFile(history: History, options: ImportOptions): Result<HistoryFile> {
  const offered = listModels(history);
  const model = resolveModel(history, options, offered);
  if (!model.ok) return model;
  if (model.value) {
    const check = prepareCheck(history, model.value, options);
    return check.ok ? ok(check.value.file) : check;
  }
  const flags = offered.map(({ name }) => `--model ${name}`).join(' or ');
  const advice = flags ? `Pass ${flags}.` : 'Use “open” to see it without a verdict.';
  return err(`${describeHistory(history)}. ${explainNoModel(history, offered)} ${advice}`);
}

/** A history with a model. The events of `file` are indices in the history's `events`. */
export interface Check {
  readonly file: HistoryFile;
  readonly summary: string;
  /** Notices in addition to the history's. */
  readonly notices: readonly string[];
  readonly choice: Pick<ModelChoice, 'initial' | 'nilMeansEmpty'>;
}

/** Draws a history, and judges it if it has a check. */
export function buildConversion(
  history: History,
  { offered, check }: { readonly offered: readonly AnyModel[]; readonly check: Check | null },
  options: ImportOptions,
  report: ReportProgress,
): Conversion {
  const { nodes, events, isLogical, notices } = history;
  const drawn = { content: 'history', nodes, events, isLogical, notices } as const;
  const names = offered.map(({ name }) => name);
  if (!check) {
    const reason = options.model === NO_MODEL ? '' : ` ${explainNoModel(history, offered)}`;
    return {
      draft: { ...drawn, summary: `${describeHistory(history)}.${reason}`, verdicts: [] },
      choices: { model: { chosen: NO_MODEL, offered: names } },
    };
  }
  const { file, summary, choice } = check;
  const operations = file.operations.map((one) => ({
    ...one,
    node: events[one.begun]?.node ?? '',
  }));
  const verdicts = toVerdicts(file.model, judgeKeys({ ...file, operations }, options, report));
  return {
    draft: { ...drawn, summary, verdicts, notices: [...notices, ...check.notices] },
    choices: {
      model: { ...choice, chosen: file.model.name, offered: names, initialByKey: file.initial },
    },
  };
}

/** Returns null if the history is not to be checked. */
function resolveModel(
  history: History,
  { model }: ImportOptions,
  offered: readonly AnyModel[],
): Result<AnyModel | null> {
  if (model === undefined) return ok(chooseModel(history, offered));
  return model === NO_MODEL ? ok(null) : findModel(model);
}

function prepareCheck(history: History, model: AnyModel, options: ImportOptions): Result<Check> {
  const { nilMeansEmpty = false, initialByKey = {} } = options;
  const input = toCheckerInput(history, model, nilMeansEmpty);
  if (!input.ok) return input;
  const { operations, nilReads } = input.value;
  const isInitialAssumed = options.initial === undefined && Object.keys(initialByKey).length === 0;
  const zero = isInitialAssumed ? findInitialZero(history, model) : null;
  const { initial: common = zero ? 0 : model.initial } = options;
  const keys = [...new Set(history.operations.map(({ key }) => key))];
  const initial = readInitial(
    Object.fromEntries(keys.map((key) => [key, common])),
    initialByKey,
    model,
  );
  if (!initial.ok) return initial;
  const lineOf = (event: number): number => history.events[event]?.line ?? 0;
  const states = keys.map((key) => initial.value[key] ?? null);
  const summary = [
    `${describeHistory(history)}, ${describeCheck(model, states)}.`,
    ...(zero
      ? [`The initial 0 is a guess: line ${lineOf(zero.ended)} observes 0 before any write of it.`]
      : []),
    ...(nilReads === 0 ? [] : [describeNilReads(nilReads, nilMeansEmpty)]),
  ].join(' ');
  return ok({
    file: {
      model: { ...model, keyNoun: 'key' },
      initial: initial.value,
      operations,
      notices: history.notices,
      origin: { summary, operations: history.operations.length, isInitialAssumed, lineOf },
    },
    summary,
    notices: [],
    choice: { initial: common, ...(nilReads === 0 ? {} : { nilMeansEmpty }) },
  });
}

function describeNilReads(reads: number, meansEmpty: boolean): string {
  return meansEmpty
    ? 'A read of nil means empty.'
    : `The check ignores ${countLarge(reads, 'read')} of nil.`;
}
