/** Workloads in a Jepsen history: their recognition, and the input of their checkers. */
import type { Json } from '../../../base/json.ts';
import { shorten } from '../../../conventions/packed.ts';
import { quoted } from '../../../base/text/quoted.ts';
import { err, ok, withLine, type Result } from '../../../base/result.ts';
import type { Assumption } from '../../../checkers/claims/assumptions.ts';
import { isList } from '../../../checkers/models/model.ts';
import { createModelWorkload } from '../../../checkers/transactions/elle-models.ts';
import { chooseLevel, DEFAULT_LEVEL, LEVELS } from '../../../checkers/transactions/levels.ts';
import { listApproximated, splitModels } from '../../../checkers/transactions/levels.ts';
import { createTransactionWorkload } from '../../../checkers/transactions/workload.ts';
import { WORKLOADS } from '../../../checkers/all-workloads.ts';
import type { Workload } from '../../../checkers/workloads/workload.ts';
import type { Gap } from '../checkable.ts';
import { toText } from '../edn/atoms.ts';
import type { ImportOptions, RunSettings } from '../source.ts';
import type { Check } from './check.ts';
import { guessInitialEmpty, type Reread } from './guesses.ts';
import type { History, Operation } from './history.ts';
import { format } from './labels.ts';
import { describeHistory } from './summary.ts';

const TRANSACTIONS = createTransactionWorkload(DEFAULT_LEVEL);
const ALL = [TRANSACTIONS, ...WORKLOADS];

export const WORKLOAD_NAMES: readonly string[] = ALL.map(({ name }) => name);

export function listWorkloads(history: History): Workload[] {
  const operations = renameFinalReads(history.operations);
  return ALL.filter((workload) => {
    return !findMisfit(workload, operations) && operations.some((one) => workload.fits(one));
  });
}

/** Some tests give their final reads a function of their own. */
function renameFinalReads(operations: readonly Operation[]): readonly Operation[] {
  const isFinal = ({ name }: Operation): boolean => name === 'final-read';
  if (!operations.some(isFinal)) return operations;
  return operations.map((one) =>
    isFinal(one) ? { ...one, name: 'read', details: { ...one.details, 'final?': true } } : one,
  );
}

/** An operation that failed or that has no value, such as `:init`, can be left out. */
function findMisfit(workload: Workload, operations: readonly Operation[]): Operation | undefined {
  return operations.find((one) => {
    return one.outcome !== 'fail' && (one.input ?? one.value) !== null && !workload.fits(one);
  });
}

function describeMisfit({ name }: Workload, misfit: Operation): string {
  const call = `${quoted(misfit.name)} of ${shorten(format(misfit.value ?? misfit.input), 40)}`;
  return `the model ${name} does not allow this ${call}`;
}

/** Names the operation that prevents a workload's check, if at least half of the others fit. */
export function explainNearMiss({ operations, lineOf }: History): string | null {
  for (const workload of ALL) {
    const fitting = operations.filter((one) => workload.fits(one));
    const misfit = findMisfit(workload, operations);
    if (!misfit || 2 * fitting.length < operations.length || !workload.isRecognised(operations))
      continue;
    const line = lineOf(misfit.begun);
    return `It is not checked, because of line ${line}: ${describeMisfit(workload, misfit)}.`;
  }
  return null;
}

/** Returns null if the options name no workload, and none recognises the history. */
export function prepareWorkload(
  history: History,
  options: ImportOptions,
  reread: Reread,
): Result<Check | null> {
  const all = renameFinalReads(history.operations);
  const select = (workload: Workload) => all.filter((one) => workload.fits(one));
  const found =
    ALL.find(({ name }) => name === options.model) ??
    listWorkloads(history).find((workload) => workload.isRecognised(select(workload)));
  if (!found) return ok(null);
  const misfit = findMisfit(found, all);
  if (misfit) {
    const problem = `${describeMisfit(found, misfit)}. Choose another model.`;
    return err(withLine(history.lineOf(misfit.begun), problem));
  }
  const { consistency, run, budget } = options;
  const models = consistency === undefined ? (run?.models ?? []) : splitModels(consistency);
  const level = found === TRANSACTIONS ? chooseLevel(models) : null;
  const { lacksProcesses } = history.source;
  const workload = level ? createModelWorkload(models, { budget, lacksProcesses }) : found;
  const isLogged = level && consistency === undefined && models.length > 0;
  const summary =
    `${describeHistory(history)}, checked as ${workload.noun}.` +
    (isLogged ? ' The level is taken from jepsen.log.' : '');
  const { lineOf, notices, keySource, keys } = history;
  // As in Elle, only the steps of a transaction have keys, unless its value is `[key steps]`.
  const isOneDatabase = level && keySource === 'field' && keys.size > 1;
  const selected = level ? addServers(select(found), run) : select(found);
  const operations = isOneDatabase ? selected.map((one) => ({ ...one, key: '' })) : selected;
  const origin = { summary, operations: all.length, lineOf };
  const chosen = listApproximated(models).length > 0 ? models.join() : level;
  const initial = options.initialByKey ?? options.initial;
  const isInitialAssumed = initial === undefined && !run?.startsEmpty;
  const preloaded = isInitialAssumed ? findPreloaded(all) : new Map();
  const guesses = guessInitialEmpty(preloaded, history, reread, true);
  return ok({
    file: {
      workload,
      level,
      initial,
      assume: listAssumed(options),
      operations,
      notices,
      origin,
      doubts: { gaps: findSkipped(found, all, lineOf), guesses },
    },
    summary,
    choice: {
      chosen: workload.name,
      ...(level &&
        chosen && { consistency: { chosen, offered: [...new Set([...LEVELS, chosen])] } }),
      ...(found.takesInitial && { takesInitial: true }),
      ...(options.initial !== undefined && { initial: options.initial }),
    },
  });
}

/** Returns a read of a set or a counter that finds something before the first add has begun. */
function findPreloaded(operations: readonly Operation[]): Map<Operation, Json> {
  const add = operations.find(({ name }) => name === 'add' || name === 'broadcast');
  const read = operations.find(({ name, outcome }) => name === 'read' && outcome === 'ok');
  if (!add || !read || add.begun < read.ended) return new Map();
  const isEmpty = isList(read.value) ? read.value.length === 0 : !read.value;
  return new Map(isEmpty ? [] : [[read, read.value]]);
}

/** A Maelstrom test ends with final reads, and its counters converge only then. */
function listAssumed({ assume = [], model, run }: ImportOptions): readonly Assumption[] {
  if (run?.startsEmpty) return [...assume, 'final-reads', 'stale-reads'];
  return model === 'pn-counter' ? [...assume, 'stale-reads'] : assume;
}

/** A read without a result says nothing, but any other operation may have had an effect. */
function findSkipped(
  workload: Workload,
  operations: readonly Operation[],
  lineOf: History['lineOf'],
): Gap[] {
  const skipped = operations.find((one) => {
    return (
      (one.outcome === 'ok' || (one.outcome === 'info' && one.name !== 'read')) &&
      !workload.fits(one)
    );
  });
  if (!skipped) return [];
  const line = lineOf(skipped.begun);
  const example = `${quoted(skipped.name)} on line ${line}`;
  const sentence = `Operations without a value were not checked, such as ${example}.`;
  return [{ sentence, undermines: 'both', line }];
}

/** Adds the node that each operation called, if its `:node` or the run's settings show it. */
function addServers(operations: Operation[], run: RunSettings | undefined): Operation[] {
  const clients = run?.clients;
  return operations.map((one) => {
    const { node = null } = one.details;
    if (node !== null) return { ...one, server: toText(node) };
    if (!clients || !/^\d+$/.test(one.process)) return one;
    return { ...one, server: `${(Number(one.process) % clients.concurrency) % clients.nodes}` };
  });
}
